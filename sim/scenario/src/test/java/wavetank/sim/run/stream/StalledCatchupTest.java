package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import wavetank.sim.run.CompletedRun;

/** Checks that a replica whose catch-up stalls is still reported with its lag. */
final class StalledCatchupTest {
    private static final String STREAM_INFO_COMMAND = "nats stream info ORDERS";

    @Test
    void lagIsReportedUntilCatchUpResumes() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: a catch-up stalls
                clusters: [{name: C1, servers: 4}]
                meta leader: n1-c1
                streams:
                  - {name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1-c1, n2-c1, n3-c1], leader: n1-c1,
                     messages: 20000 x 100B}
                settle: no
                timeline:
                  - {at: 200s, run: nats stream cluster peer-remove ORDERS n3-c1 --force}
                  - {after: 1500ms, show: nats stream info ORDERS}
                  - {isolate: n4-c1}
                  - {after: 50s, show: nats stream info ORDERS}
                  - {heal: all}
                  - {after: 60s, show: nats stream info ORDERS}
                expect: ['replicas of ORDERS: equal']
                """);
        assertThat(outcome.failures()).isEmpty();
        List<String> rows = IntStream.rangeClosed(1, 3)
                .mapToObj(executionNumber -> outcome.output(executionNumber, STREAM_INFO_COMMAND)
                        .lines()
                        .filter(l -> l.contains("n4-c1"))
                        .findFirst()
                        .orElseThrow())
                .toList();
        String lagText = rows.get(0).replaceAll(".*, ([0-9,]+ operations behind)$", "$1");
        assertThat(lagText).matches("\\d{3} operations behind");
        assertThat(rows.get(1)).endsWith(lagText);
        assertThat(rows.get(2)).as("a follower, or leader by now").doesNotContain("outdated", "behind");
    }
}
