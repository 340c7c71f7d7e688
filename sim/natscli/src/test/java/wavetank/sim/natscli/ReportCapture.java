package wavetank.sim.natscli;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Payload;
import wavetank.sim.json.ResponseReader;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.ColorScheme;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TableFormat;
import wavetank.sim.testdata.GoldenFiles;

/**
 * A recording of one real CLI command for the renderer tests: its invocation, the responses and its output.
 *
 * @param name resource path of its files, without the extension
 */
record ReportCapture(String name, ReportContext context, List<String> arguments) {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Map<String, List<ApiResponse>> RESPONSES = new ConcurrentHashMap<>();

    /** Returns the captures of the real CLI against real servers. */
    static List<ReportCapture> all() {
        return read("reports/captures.tsv", "oracle/");
    }

    /** Returns the captures of natscli v0.4.0 against synthetic responses. */
    static List<ReportCapture> synthetic() {
        return read("reports/observed.tsv", "reports/observed/");
    }

    private static List<ReportCapture> read(String index, String directory) {
        List<ReportCapture> captures = new ArrayList<>();
        for (String line : GoldenFiles.read(index).lines().toList()) {
            if (!line.startsWith("#")) {
                List<String> fields = List.of(line.split("\t", -1));
                captures.add(new ReportCapture(
                        directory + fields.get(0),
                        context(fields),
                        List.of(fields.get(3).split(" ", -1))));
            }
        }
        return captures;
    }

    /** Builds the context from the style and width fields, and the optional color scheme and format fields. */
    private static ReportContext context(List<String> fields) {
        ReportContext context = ReportContext.of(CliStyle.forName(fields.get(1)).orElseThrow());
        int columns = Integer.parseInt(fields.get(2));
        if (columns > 0) {
            context = context.onTerminal(columns, true);
        }
        if (fields.size() > 4) {
            TableFormat format = fields.get(5).equals("llm") ? TableFormat.LLM : TableFormat.forName(fields.get(5));
            context = context.with(ColorScheme.forName(fields.get(4)).orElseThrow())
                    .with(format);
        }
        return context;
    }

    CliStyle style() {
        return context.style();
    }

    /** Returns the output, without a leading prompt line. */
    String output() {
        String text = GoldenFiles.read(name + ".txt");
        return text.startsWith("? ") ? text.substring(text.indexOf('\n') + 1) : text;
    }

    String command() {
        return arguments.get(0) + " " + arguments.get(1);
    }

    boolean hasFlag(String flag) {
        return arguments.contains(flag);
    }

    /** Returns the value that follows a flag, or an empty string. */
    String flagValue(String flag) {
        int index = arguments.indexOf(flag);
        return index < 0 ? "" : arguments.get(index + 1);
    }

    /** Returns the responses of a type, in arrival order. */
    <T extends ApiResponse> List<T> responses(Class<T> type) {
        return RESPONSES.computeIfAbsent(name, file -> decodeResponses()).stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private List<ApiResponse> decodeResponses() {
        List<ApiResponse> responses = new ArrayList<>();
        for (JsonNode exchange : JSON.readTree(GoldenFiles.read(name + ".json"))) {
            for (JsonNode response : exchange.path("responses")) {
                JsonNode body = response.has("_payload") ? response.get("_payload") : response;
                byte[] bytes = body.toString().getBytes(StandardCharsets.UTF_8);
                responses.add(ResponseReader.read(Payload.of(bytes)));
            }
        }
        return responses;
    }

    @Override
    public String toString() {
        return name + " (" + style().optionName() + ": " + String.join(" ", arguments) + ")";
    }
}
