package wavetank.sim.run.captured;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.command.CommandResult;
import wavetank.sim.testdata.GoldenFiles;

/**
 * Replays CLI sessions captured from real servers against simulated servers. Each command runs at its captured time,
 * and its output is compared except for times, IDs and request counters.
 *
 * <p>Each session is a file in the test resource directory {@code run/session}. A line is a time in seconds followed by
 * a fault, such as {@code ! kill SERVER}, or by {@code $ CAPTURE : COMMAND}, where {@code CAPTURE} names the file with
 * the expected output. With {@code ~} instead of {@code $}, the output is not compared. A command that prompts is
 * followed by {@code < ANSWERS}. Each seed was chosen so that the simulator picks the same replacement peers and
 * leaders as in the capture.
 */
final class CapturedCliSessionTest {
    /** Delay between cluster startup and the first command. */
    private static final long START_DELAY_MICROS = SECOND;

    private static final Pattern STEP =
            Pattern.compile("([\\d.]+) (?:! (\\w+) (\\S+)|([$~]) (\\S+) : (.*?)(?: < (.*))?)");

    private static final String META_GROUP_SCENARIO =
            """
            scenario: five servers, three streams
            clusters: [{name: C1, servers: 5}]
            meta leader: n5-c1
            streams:
              - {name: ORDERS, subjects: [ORDERS.*], replicas: 3, placed on: [n2-c1, n3-c1, n4-c1], leader: n2-c1, messages: 500 x 1024B, consumers: [{name: NEW, leader: n2-c1}]}
              - {name: ORDERS_5, subjects: [ORDERS5.*], replicas: 5, leader: n5-c1, messages: 500 x 1024B}
              - {name: ORDERS_1, subjects: [ORDERS1.*], replicas: 1, messages: 500 x 1024B}
            """;

    private static final String STOPPED_FOLLOWER_SCENARIO =
            """
            scenario: five servers, two streams
            clusters: [{name: C1, servers: 5}]
            meta leader: n5-c1
            streams:
              - {name: ORDERS, subjects: [ORDERS.*], replicas: 3, placed on: [n1-c1, n2-c1, n5-c1], leader: n2-c1, messages: 500 x 1024B, consumers: [{name: NEW, leader: n2-c1}, {name: ONE, replicas: 1}]}
              - {name: ORDERS_5, subjects: [ORDERS5.*], replicas: 5, leader: n2-c1, messages: 500 x 1024B}
            """;

    private static final String PAUSED_LEADER_SCENARIO =
            """
            scenario: five servers, one stream
            clusters: [{name: C1, servers: 5}]
            meta leader: n1-c1
            streams:
              - {name: ORDERS, subjects: [ORDERS.*], replicas: 3, placed on: [n2-c1, n3-c1, n4-c1], leader: n4-c1, messages: 100 x 1024B, consumers: [{name: NEW}]}
            """;

    private static final String MEMORY_AND_SINGLE_REPLICA_SCENARIO =
            """
            scenario: three servers, a memory stream and a single-replica stream
            clusters: [{name: C1, servers: 3}]
            meta leader: n3-c1
            streams:
              - {name: SOLO, subjects: [SOLO.*], replicas: 1, placed on: [n1-c1], consumers: [{name: NEW}]}
              - {name: MEM, subjects: [MEM.*], replicas: 3, storage: memory, leader: n1-c1, consumers: [{name: NEW, leader: n3-c1}]}
            """;

    private static final String LEADER_WITHOUT_QUORUM_SCENARIO =
            """
            scenario: three servers
            clusters: [{name: C1, servers: 3}]
            meta leader: n1-c1
            streams:
              - {name: ORDERS, subjects: [ORDERS.*], replicas: 3, allow_direct: true, messages: 100 x 1024B, leader: n3-c1, consumers: [{name: NEW}]}
            """;

    @Test
    void metaPeerRemovalMatchesCapture() {
        assertThat(differences(META_GROUP_SCENARIO, "04-meta-group", 1)).isEmpty();
    }

    @Test
    void leaderWithoutQuorumKeepsServingBriefly() {
        assertThat(differences(LEADER_WITHOUT_QUORUM_SCENARIO, "09-leader-keeps-running-without-quorum", 1))
                .isEmpty();
    }

    @Test
    void removingAndRestartingStoppedPeerMatchesCapture() {
        assertThat(differences(STOPPED_FOLLOWER_SCENARIO, "08-offline-after-graceful-stop", 46))
                .isEmpty();
    }

    @Test
    void invalidInputAndPausedMetaLeaderMatchCapture() {
        assertThat(differences(PAUSED_LEADER_SCENARIO, "14-more-errors-and-pause", 4))
                .isEmpty();
    }

    @Test
    void singleReplicaAndMemoryStreamsMatchCapture() {
        assertThat(differences(MEMORY_AND_SINGLE_REPLICA_SCENARIO, "13-misc", 1))
                .isEmpty();
    }

    private static List<String> differences(String scenario, String sessionName, long seed) {
        ClusterFixture fixture = ClusterFixture.start(scenario, seed);
        long start = fixture.now() + START_DELAY_MICROS;
        List<String> differences = new ArrayList<>();
        for (String line :
                RunResources.resource("session/" + sessionName + ".txt").lines().toList()) {
            Matcher step = STEP.matcher(line);
            if (line.startsWith("#")) {
                continue;
            }
            assertThat(step.matches()).as(line).isTrue();
            long at = start + Math.round(Double.parseDouble(step.group(1)) * SECOND);
            fixture.advance(Math.max(0, at - fixture.now()));
            if (step.group(2) != null) {
                SessionActions.apply(fixture, step.group(2), fixture.server(step.group(3)));
            } else {
                runCommand(fixture, sessionName, step, differences);
            }
        }
        return differences;
    }

    private static void runCommand(ClusterFixture fixture, String sessionName, Matcher step, List<String> differences) {
        String[] answers = step.group(7) == null ? new String[0] : step.group(7).split(" ", -1);
        CommandResult result = fixture.nats(step.group(6), answers);
        if (step.group(4).equals("~")) {
            return;
        }
        String capture = sessionName + "/" + step.group(5);
        List<String> expected = OutputMasks.maskTimesAndIds(readCapturedOutput(capture));
        List<String> actual = OutputMasks.maskTimesAndIds(result.text());
        if (!expected.equals(actual)) {
            differences.add(capture + " at " + step.group(1) + " s: expected\n" + String.join("\n", expected)
                    + "\nactual\n" + String.join("\n", actual));
        }
    }

    private static String readCapturedOutput(String name) {
        String sharedPath = "oracle/" + name + ".txt";
        return GoldenFiles.read(GoldenFiles.exists(sharedPath) ? sharedPath : "natscli/" + sharedPath);
    }
}
