package wavetank.sim.cli.output;

import com.google.common.primitives.Longs;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.ShellWords;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.scenario.file.ScenarioReader;

/**
 * The inputs of a run. A recording consists of these inputs as a header line, followed by the run's {@code --json}
 * events, and is self-contained.
 *
 * @param file the scenario's file name
 * @param text the scenario's source text
 * @param checkInvariants whether invariants are checked
 * @param until the stop time in virtual µs from the start of the timeline, if any
 */
public record RunInputs(
        String file, String text, long seed, CliStyle style, boolean checkInvariants, OptionalLong until) {
    private static final String TYPE = "run";
    private static final JsonFactory FACTORY = new JsonFactory();

    /** Returns the first line of the run's trace. */
    public String traceHeader() {
        return "# " + file + " seed " + seed + "\n";
    }

    /** Returns the command line that reproduces the run. */
    String reproduceCommand() {
        return "./wavetank run " + ShellWords.quote(file) + " --seed " + seed + (checkInvariants ? "" : " --checks off")
                + (until.isPresent() ? " --until " + DurationFormat.format(until.getAsLong()) : "");
    }

    /** Writes the header and returns the output that records the events. Lines are passed without terminators. */
    RunOutput startRecording(Scenario scenario, Consumer<String> lines) {
        lines.accept(header());
        return new JsonRunOutput(scenario, style, line -> lines.accept(line.stripTrailing()));
    }

    private String header() {
        String header = JsonLine.format(line -> {
            line.writeStringProperty("type", TYPE);
            line.writeStringProperty("file", file);
            line.writeNumberProperty("seed", seed);
            line.writeStringProperty("style", style.optionName());
            line.writeBooleanProperty("checks", checkInvariants);
            if (until.isPresent()) {
                line.writeNumberProperty("until_us", until.getAsLong());
            }
            line.writeStringProperty("scenario", text);
        });
        return header.stripTrailing();
    }

    /** Returns whether the line is a recording header. */
    public static boolean isHeader(String line) {
        return line.startsWith("{\"type\":\"" + TYPE + "\",");
    }

    /**
     * Parses a recording header.
     *
     * @throws UsageException if the header is corrupt
     */
    public static RunInputs parse(String line) {
        Map<String, String> fields = parseFields(line);
        return new RunInputs(
                field(fields, "file"),
                field(fields, "scenario"),
                longField(fields, "seed"),
                CliStyle.forName(field(fields, "style")).orElseThrow(() -> corruptRecordingError("style")),
                field(fields, "checks").equals("true"),
                fields.containsKey("until_us") ? OptionalLong.of(longField(fields, "until_us")) : OptionalLong.empty());
    }

    private static Map<String, String> parseFields(String line) {
        Map<String, String> fields = new TreeMap<>();
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), line)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue()) {
                    fields.put(parser.currentName(), parser.getString());
                }
            }
        } catch (JacksonException e) {
            throw new UsageException("the recording is corrupt: " + JsonException.reason(e));
        }
        return fields;
    }

    private static String field(Map<String, String> fields, String name) {
        String value = fields.get(name);
        if (value == null) {
            throw corruptRecordingError(name);
        }
        return value;
    }

    private static long longField(Map<String, String> fields, String name) {
        return Optional.ofNullable(Longs.tryParse(field(fields, name))).orElseThrow(() -> corruptRecordingError(name));
    }

    private static UsageException corruptRecordingError(String field) {
        return new UsageException("the recording is corrupt: missing or invalid '" + field + "' in its header");
    }

    public Scenario scenario() {
        return ScenarioReader.read(file, text);
    }

    /**
     * Repeats the run. {@code lines} receives the new recording, and {@code trace} receives newline-terminated trace
     * lines.
     */
    public void replay(Consumer<String> lines, Optional<Consumer<String>> trace) {
        Scenario scenario = scenario();
        ScenarioRun run = new ScenarioRun(scenario, seed, style, startRecording(scenario, lines), checkInvariants);
        trace.ifPresent(run::trace);
        run.run(until);
    }
}
