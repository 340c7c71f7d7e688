package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replays message traces recorded from real servers ({@link WireTranscriptRecorder}, with the servers of
 * {@code sim/conformance/natscli/capture}). The order of the trace events, and of the recipients within an event, varies
 * on real servers and is ignored.
 */
final class MessageTraceTest {
    private static final Pattern HOP = Pattern.compile("\"name\":\"([^\"]*)\",\"hop\":\"([\\d.]+)\"");

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {"plain.txt C1:3 1", "streams.txt C1:3 1", "rejections.txt C1:3 1", "gateways.txt C1:2,C2:2 12"})
    void traceEventsMatchRealServers(String fileName, String topology, long seed)
            throws IOException, URISyntaxException {
        Path file = Path.of(Objects.requireNonNull(MessageTraceTest.class.getResource("/serve/traces/" + fileName))
                .toURI());
        List<String> recorded = Files.readAllLines(file);
        assertThat(normalize(WireTranscript.run(
                        recorded, new SimulatedTranscriptTransport(ProtocolHarness.withZoneTags(topology, seed)))))
                .isEqualTo(normalize(recorded));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void traceOnlyMessageIsNotStored(int replicas) {
        List<String> received = WireTranscript.run(
                List.of(
                        "a api $JS.API.STREAM.CREATE.S {\"name\":\"S\",\"subjects\":[\"s\"],\"num_replicas\":"
                                + replicas + "}",
                        "a req only s [Nats-Trace-Dest: t|Nats-Trace-Only: true] x",
                        "a req stored s [Nats-Trace-Dest: t] x"),
                new SimulatedTranscriptTransport(ProtocolHarness.of("C1:3", 1)));
        assertThat(received)
                .filteredOn(line -> line.startsWith("  "))
                .containsExactly("  api ok", "  stored {\"stream\":\"S\",\"seq\":1}");
    }

    /**
     * Sorts the messages received after each action. Step-down responses are dropped, because the preferred server may
     * already be the leader.
     */
    private static List<String> normalize(List<String> transcript) {
        List<String> normalized = new ArrayList<>();
        List<String> received = new ArrayList<>();
        for (String line : transcript) {
            if (!line.startsWith("  ")) {
                normalized.addAll(sorted(received));
                received.clear();
                normalized.add(line);
            } else if (!normalized.get(normalized.size() - 1).contains("LEADER.STEPDOWN")) {
                received.add(line);
            }
        }
        normalized.addAll(sorted(received));
        return normalized;
    }

    private static List<String> sorted(List<String> received) {
        return withNamedHops(String.join("\n", received))
                .lines()
                .map(MessageTraceTest::withSortedEvents)
                .sorted()
                .toList();
    }

    /** Replaces hop ids, which are assigned in random order, with the names of their target servers. */
    private static String withNamedHops(String received) {
        String named = received;
        Matcher hop = HOP.matcher(received);
        while (hop.find()) {
            String hopIdRegex =
                    "(Nats-Trace-Hop(?:: |\":\\[\")|\"hop\":\")" + Pattern.quote(hop.group(2)) + "(?=[\"|\\]])";
            named = named.replaceAll(hopIdRegex, "$1to " + hop.group(1));
        }
        return named;
    }

    private static String withSortedEvents(String line) {
        int eventsStart = line.indexOf("{\"type\":\"in\"");
        if (eventsStart < 0) {
            return line;
        }
        String[] sorted =
                line.substring(eventsStart, line.length() - "]}".length()).split(",(?=\\{\"type\")");
        Arrays.sort(sorted);
        return line.substring(0, eventsStart) + String.join(",", sorted);
    }
}
