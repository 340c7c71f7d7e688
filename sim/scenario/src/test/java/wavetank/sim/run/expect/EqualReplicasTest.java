package wavetank.sim.run.expect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.sim.run.CompletedRun;

/** Tests the {@code replicas of STREAM: equal} expectation. */
final class EqualReplicasTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: n1 misses a message
            servers: 3
            streams: [{name: ORDERS, subjects: [orders], replicas: 3, leader: n3}]
            workload: [{publish: {to: orders, rate: 50/s}}]
            expect: ['replicas of ORDERS: equal']
            """;

    /**
     * The last message is published just before n1 restarts at the end of its I/O fault. n1 receives it one second
     * later, and learns of the commit after another second.
     */
    @Test
    void restartedReplicaGetsTimeToCatchUp() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                        timeline: [{at: 5s, io error: {servers: n1, file: raft log, op: write}}, {at: 6s, kill: n1, for: 1s}]
                        run for: 20.0007s
                        """,
                14);
        assertThat(outcome.failures()).isEmpty();
    }

    @Test
    void isolatedReplicaIsNotEqual() {
        CompletedRun outcome = CompletedRun.run(SCENARIO_HEADER.replace("50/s", "50/s, publishers: 3")
                + "timeline: [{at: 1s, isolate: n1}]\nrun for: 3s\nsettle: no\n");
        assertThat(outcome.failures()).singleElement().asString().startsWith("replicas of ORDERS: equal: ");
    }
}
