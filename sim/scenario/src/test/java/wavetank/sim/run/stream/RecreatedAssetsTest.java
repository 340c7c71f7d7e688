package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.run.CompletedRun;

/**
 * Checks that a server that missed the deletion and re-creation of a stream or consumer does not bring back old state.
 */
final class RecreatedAssetsTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: re-created while a server is down
            clusters: [{name: C1, servers: 3}]
            meta leader: n1-c1
            settle: no
            """;

    private static final String RECREATE_STREAM =
            """
              - run: nats stream rm ORDERS --force
              - {after: 1s, run: 'nats stream add ORDERS --subjects orders.> --replicas 3 --defaults'}
              - {after: 10s, run: nats publish orders.new hello --count 3 --jetstream --quiet}
            """;

    @ParameterizedTest
    @ValueSource(strings = {"kill", "stop"})
    void recreatedStreamHasNoOldMessagesOnRestartedServer(String fault) {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1-c1, messages: 50 x 100B}]
                timeline:
                  - {at: 1s, %s: n3-c1}
                """
                                .formatted(fault)
                        + RECREATE_STREAM
                        + """
                  - {after: 1s, start: n3-c1}
                  - {after: 40s, show: nats stream info ORDERS --state}
                expect: ['replicas of ORDERS: equal']
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.lines("nats stream info ORDERS --state", "Messages:"))
                .containsExactly("Messages: 3");
    }

    @Test
    void isolatedServerDropsItsReplicaOfOldStream() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1-c1, messages: 50 x 100B}]
                timeline:
                  - {at: 1s, isolate: n3-c1}
                """
                        + RECREATE_STREAM
                        + """
                  - {after: 70s, heal: all}
                  - {after: 60s, show: nats stream info ORDERS --state}
                expect: ['replicas of ORDERS: equal']
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.lines("nats stream info ORDERS --state", "Messages:"))
                .containsExactly("Messages: 3");
    }

    @Test
    void recreatedConsumerStartsFromBeginningOnRestartedServer() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1-c1, messages: 20 x 10B, consumers: [{name: W, leader: n1-c1}]}]
                timeline:
                  - {at: 1s, show: nats consumer next ORDERS W --count 10 --ack}
                  - {kill: n3-c1}
                  - {after: 1s, run: nats consumer rm ORDERS W --force}
                  - {run: nats consumer add ORDERS W --pull --ack explicit --deliver all --defaults}
                  - {after: 5s, start: n3-c1}
                  - {after: 20s, run: nats consumer cluster step-down ORDERS W --preferred n3-c1}
                  - {after: 2s, show: nats consumer info ORDERS W}
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.lines("nats consumer info ORDERS W", "Unprocessed Messages:"))
                .containsExactly("Unprocessed Messages: 20");
    }
}
