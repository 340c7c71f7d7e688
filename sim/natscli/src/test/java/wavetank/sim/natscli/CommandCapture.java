package wavetank.sim.natscli;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.testdata.GoldenFiles;

/**
 * A recording of one real CLI command: its invocation, its exchanges with the servers and its output.
 *
 * @param columns terminal width; 0 if it had no terminal
 * @param keys input typed at each prompt, {@code ^C} for an interrupt; null if it had no terminal
 * @param input stdin, if it had no terminal
 */
public record CommandCapture(
        String name,
        CliStyle style,
        int exit,
        int columns,
        @Nullable List<String> keys,
        String input,
        boolean useSystemAccount,
        List<String> args) {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int FIXED_FIELDS = 6;

    public static List<CommandCapture> all() {
        List<CommandCapture> captures = new ArrayList<>();
        for (String line : GoldenFiles.read("natscli/captures.tsv").lines().toList()) {
            if (!line.startsWith("#")) {
                captures.add(parse(line.split("\t", -1)));
            }
        }
        return captures;
    }

    private static CommandCapture parse(String[] fields) {
        String inputSpec = fields[4];
        return new CommandCapture(
                fields[0],
                CliStyle.forName(fields[1]).orElseThrow(),
                Integer.parseInt(fields[2]),
                Integer.parseInt(fields[3]),
                inputSpec.startsWith("keys:")
                        ? List.of(inputSpec.substring("keys:".length()).split(",", -1))
                        : null,
                inputSpec.startsWith("in:")
                        ? inputSpec.substring("in:".length()).replace("\\n", "\n")
                        : "",
                fields[5].equals("system"),
                Arrays.asList(fields).subList(FIXED_FIELDS, fields.length));
    }

    /** Returns the interleaved stdout and stderr. */
    public String output() {
        return GoldenFiles.read(path(".txt"));
    }

    /** Returns the requests and their responses in order; empty if the command sent none. */
    List<JsonNode> exchanges() {
        List<JsonNode> exchanges = new ArrayList<>();
        if (GoldenFiles.exists(path(".json"))) {
            for (JsonNode exchange : JSON.readTree(GoldenFiles.read(path(".json")))) {
                if (exchange.has("subject")) {
                    exchanges.add(exchange);
                }
            }
        }
        return exchanges;
    }

    /** Returns the start time of the command, or a fixed default for captures that do not depend on it. */
    public Instant startTime() {
        if (GoldenFiles.exists(path(".json"))) {
            for (JsonNode exchange : JSON.readTree(GoldenFiles.read(path(".json")))) {
                if (exchange.has("began")) {
                    return OffsetDateTime.parse(exchange.path("began").asString())
                            .toInstant();
                }
            }
        }
        return Instant.parse("2026-11-23T06:48:00Z");
    }

    /** Returns the messages that were not matched to a request, such as pulled messages. */
    List<JsonNode> unsolicited() {
        List<JsonNode> messages = new ArrayList<>();
        if (GoldenFiles.exists(path(".json"))) {
            for (JsonNode exchange : JSON.readTree(GoldenFiles.read(path(".json")))) {
                exchange.path("unsolicited").forEach(messages::add);
            }
        }
        return messages;
    }

    private String path(String suffix) {
        String shared = "oracle/" + name + suffix;
        return GoldenFiles.exists(shared) ? shared : "natscli/" + shared;
    }

    @Override
    public String toString() {
        return name + " (" + style.optionName() + ": nats " + String.join(" ", args) + ")";
    }
}
