package wavetank.sim.run.captured;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.command.CommandResult;

/**
 * Checks that failing CLI commands print the same errors as against a real cluster.
 *
 * <p>Each captured session is a file in the test resource directory {@code run/error-sessions}. It consists of blocks:
 * {@code $ command} followed by {@code = exit status} and an {@link OutputPattern} of the output, or one of
 * {@code ! kill servers}, {@code ! start server} and {@code ! wait seconds}.
 */
final class CapturedErrorSessionTest {
    /**
     * Several servers respond to one purge request. With this seed, the error response arrives first, as in the
     * capture.
     */
    private static final long SEED = 3;

    private static final String THREE_SERVERS =
            """
            scenario: three servers
            clusters: [{name: C1, servers: 3}]
            meta leader: n2-c1
            streams:
              - {name: ORDERS, subjects: [ORDERS.*], replicas: 3, messages: 100 x 1024B, leader: n3-c1, consumers: [{name: NEW, leader: n3-c1}]}
              - {name: SINGLE, subjects: [SINGLE.*], replicas: 1}
            """;

    private static final String FIVE_SERVERS =
            """
            scenario: five servers
            clusters: [{name: C1, servers: 5}]
            meta leader: n4-c1
            streams:
              - {name: ORDERS, subjects: [ORDERS.*], replicas: 3, placed on: [n2-c1, n3-c1, n5-c1], messages: 100 x 1024B, leader: n2-c1, consumers: [{name: NEW, leader: n2-c1}]}
            """;

    private static final Pattern BLOCK = Pattern.compile("(?m)^(?=[$!] )");

    @Test
    void invalidInputMatchesCapture() {
        assertThat(differences(THREE_SERVERS, "bad-input", SEED)).isEmpty();
    }

    @Test
    void totalQuorumLossMatchesCapture() {
        assertThat(differences(THREE_SERVERS, "no-quorum", SEED)).isEmpty();
    }

    @Test
    void streamQuorumWithoutMetaQuorumMatchesCapture() {
        assertThat(differences(FIVE_SERVERS, "meta-without-quorum", SEED)).isEmpty();
    }

    private static List<String> differences(String scenario, String session, long seed) {
        ClusterFixture fixture = ClusterFixture.start(scenario, seed);
        List<String> differences = new ArrayList<>();
        for (String block : BLOCK.split(RunResources.resource("error-sessions/" + session + ".txt"), -1)) {
            if (block.startsWith("! ")) {
                applyAction(fixture, block.strip().split(" ", -1));
            } else if (block.startsWith("$ ")) {
                runCommand(fixture, block, differences);
            }
        }
        return differences;
    }

    private static void applyAction(ClusterFixture fixture, String[] words) {
        switch (words[1]) {
            case "wait" -> fixture.advance(Long.parseLong(words[2]) * SECOND);
            case "kill" -> {
                for (int i = 2; i < words.length; i++) {
                    fixture.kill(fixture.server(words[i]));
                }
            }
            case "start" -> fixture.run().cluster().start(fixture.server(words[2]));
            default -> throw new AssertionError(words[1]);
        }
    }

    private static void runCommand(ClusterFixture fixture, String block, List<String> differences) {
        String[] parts = block.split("\n", 3);
        String line = parts[0].substring(2);
        int exit = Integer.parseInt(parts[1].substring(2));
        CommandResult result = fixture.nats(line);
        new OutputPattern("$ nats " + line, parts[2]).difference(result.text()).ifPresent(differences::add);
        if (result.exit() != exit) {
            differences.add("$ nats " + line + ": exit status " + result.exit() + " instead of " + exit);
        }
    }
}
