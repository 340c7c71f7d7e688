package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.sim.run.CompletedRun;

/** Tests stream updates while publishes are in flight or a replica's server is down. */
final class ConcurrentStreamUpdateTest {
    private static final String SCALE_DOWN_SCENARIO =
            """
            scenario: scaled down without a quorum
            servers: 5
            meta leader: n5
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n3], leader: n1, %s}]
            timeline:
              - {at: 1s, run: 'nats request orders.x "" %s'}
              - {at: 2s, pause: [n2, n3]}
              - {after: 100ms, run: 'nats request orders.x "" %s --timeout 1s'}
              - {after: 1s, run: nats stream edit ORDERS --replicas 1 --force}
              - {after: 3s, show: 'nats request orders.x "" %s'}
            """;

    /**
     * Scaling to one replica removes the Raft group. The server then calls NATS {@code processStreamLeaderChange}, as
     * it does for a replicated stream, which clears the state of in-flight publishes.
     */
    @Test
    void scaleDownClearsInFlightSubjectSequence() {
        String expectedSequenceHeader = "-H Nats-Expected-Last-Subject-Sequence:1";
        CompletedRun outcome = CompletedRun.run(
                SCALE_DOWN_SCENARIO.formatted("messages: 0 x 1B", "", expectedSequenceHeader, expectedSequenceHeader));
        assertThat(outcome.output("nats request orders.x \"\" " + expectedSequenceHeader))
                .contains("\"seq\":2");
    }

    @Test
    void counterContinuesFromStoredValueAfterScaleDown() {
        CompletedRun outcome = CompletedRun.run(SCALE_DOWN_SCENARIO.formatted(
                "allow_msg_counter: true", "-H Nats-Incr:1", "-H Nats-Incr:100", "-H Nats-Incr:1"));
        assertThat(outcome.output(2, "nats request orders.x \"\" -H Nats-Incr:1"))
                .contains("\"val\":\"2\"");
    }

    @Test
    void replicaWithWipedMetaDirectoryAppliesCurrentLimits() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: updated while a server was down
                servers: 3
                meta leader: n1
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, messages: 100 x 100B}]
                timeline:
                  - {after: 70s, stop: n3}
                  - {after: 1s, wipe: {target: n3, only: meta}}
                  - {after: 1s, run: nats stream edit ORDERS --max-msgs 10 --force}
                  - {after: 130s, start: n3}
                  - {when: ORDERS is current, within: 90s}
                  - {after: 5s, run: nats pub orders.x hello --count 20}
                  - {after: 5s, run: nats stream cluster step-down ORDERS --preferred n3 --force}
                  - {after: 5s, show: nats stream info ORDERS}
                expect: [replicas of ORDERS: equal]
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.output("nats stream info ORDERS")).containsPattern(" Messages: 10\n");
    }
}
