package wavetank.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests of the Perfetto trace that {@code run --out} writes. */
final class PerfettoTraceTest {
    private static final String KILL_SCENARIO =
            """
            scenario: The leader is killed
            servers: 3
            streams:
              - {name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}
              - {name: ALONE, replicas: 1, leader: n2}
            timeline:
              - {at: 1s, kill: n1, for: 9s}
              - {at: 11s, pause: n3, for: 1s}
            run for: 14s
            """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private String trace(String scenario) throws IOException {
        Path file = Files.writeString(directory.resolve("kill.yaml"), scenario);
        Path out = directory.resolve("out");
        assertThat(CliResult.run("run", file.toString(), "--out", out.toString())
                        .status())
                .isZero();
        assertThat(out.resolve("latest").toRealPath())
                .isEqualTo(out.resolve("kill-1").toRealPath());
        return Files.readString(out.resolve("latest/trace.json")).replace(directory.toString(), "DIRECTORY");
    }

    private static List<JsonNode> events(String trace, String phase) {
        List<JsonNode> events = new ArrayList<>();
        for (JsonNode event : JsonMapper.shared().readTree(trace).get("traceEvents")) {
            if (event.get("ph").asString().equals(phase)) {
                events.add(event);
            }
        }
        return events;
    }

    private static SortedMap<String, List<JsonNode>> slicesByTrack(String trace) {
        SortedMap<String, List<JsonNode>> tracks = new TreeMap<>();
        for (JsonNode event : events(trace, "X")) {
            tracks.computeIfAbsent(event.get("pid") + "/" + event.get("tid"), t -> new ArrayList<>())
                    .add(event);
        }
        return tracks;
    }

    private static long end(JsonNode slice) {
        return slice.get("ts").asLong() + slice.get("dur").asLong();
    }

    @Test
    void showsRolesFaultsElectionsAndVotes() throws IOException {
        String trace = trace(KILL_SCENARIO);
        CliGoldenFiles.compare("trace.json", trace);
        assertThat(trace(KILL_SCENARIO)).isEqualTo(trace);
    }

    /** Perfetto drops overlapping slices, and flow events that do not lie within a slice. */
    @Test
    void slicesDoNotOverlapAndFlowEventsLieWithinSlices() throws IOException {
        String trace = trace(KILL_SCENARIO
                .replace("timeline:", "nemesis: {faults: [kill, partition, pause], every: 2s}\ntimeline:")
                .replace("14s", "4m"));
        SortedMap<String, List<JsonNode>> tracks = slicesByTrack(trace);
        assertThat(tracks).hasSizeGreaterThan(8);
        for (List<JsonNode> track : tracks.values()) {
            track.sort(Comparator.comparingLong(slice -> slice.get("ts").asLong()));
            for (int i = 1; i < track.size(); i++) {
                assertThat(track.get(i).get("ts").asLong()).isGreaterThanOrEqualTo(end(track.get(i - 1)));
            }
        }
        List<JsonNode> flowEvents = events(trace, "s");
        flowEvents.addAll(events(trace, "f"));
        assertThat(flowEvents).hasSizeGreaterThan(10).allSatisfy(flowEvent -> {
            long at = flowEvent.get("ts").asLong();
            assertThat(tracks.get(flowEvent.get("pid") + "/" + flowEvent.get("tid")))
                    .anyMatch(slice -> slice.get("ts").asLong() <= at && at <= end(slice));
        });
    }

    @Test
    void largeClusterShowsTheGroupsWithMostLeaderChanges() throws IOException {
        StringBuilder manyStreams = new StringBuilder("scenario: Many streams\nservers: 3\nstreams:\n");
        for (int i = 100; i < 160; i++) {
            manyStreams
                    .append("  - {name: S")
                    .append(i)
                    .append(", replicas: 3, leader: n")
                    .append(i == 159 ? 1 : 2)
                    .append("}\n");
        }
        String trace = trace(manyStreams + "timeline: [{at: 1s, kill: n1}]\nrun for: 12s\n");
        assertThat(events(trace, "M").stream()
                        .filter(event -> event.get("name").asString().equals("thread_name"))
                        .map(event -> event.get("args").get("name").asString())
                        .distinct())
                .hasSize(40 + 3)
                .contains("S159")
                .doesNotContain("S158");
    }
}
