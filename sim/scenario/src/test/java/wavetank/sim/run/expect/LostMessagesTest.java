package wavetank.sim.run.expect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.CompletedRun;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.file.ScenarioReader;

/** Tests which acknowledged messages a run counts as lost. */
final class LostMessagesTest {
    private static final String REMOVAL_BY_SUBJECT_LIMIT =
            """
            scenario: a stream keeps the last message of each subject
            servers: 1
            streams: [{name: KV, subjects: [kv.>], max_msgs_per_subject: 1}]
            workload: [{publish: {to: kv.a, rate: 10/s}, to time: 3s}]
            timeline: [{at: 0s, run: nats pub kv.b first}]
            run for: 4s
            expect: [lost: 0]
            """;

    private static final String REMOVAL_BY_WORK_QUEUE_ACK =
            """
            scenario: a work queue keeps a message that no consumer matches
            servers: 3
            streams: [{name: WORK, subjects: [work.>], replicas: 3, retention: workqueue, consumers: [{name: A, filter: work.a}]}]
            workload: [{publish: {to: work.a, rate: 10/s}, to time: 3s}, {consume: {stream: WORK, consumer: A}}]
            timeline: [{at: 0s, run: nats pub work.b first}]
            run for: 4s
            expect: [lost: 0]
            """;

    private static final String EXPLICIT_DELETION =
            """
            scenario: messages are deleted one by one
            servers: 3
            streams: [{name: ORDERS, subjects: [orders], replicas: 3}]
            workload: [{publish: {to: orders, rate: 10/s}, to time: 3s}, {delete messages: {stream: ORDERS, rate: 5/s}}]
            timeline: [{at: 4s, show: nats stream info ORDERS}]
            run for: 4s
            expect: [lost: 0]
            """;

    @ParameterizedTest
    @ValueSource(strings = {REMOVAL_BY_SUBJECT_LIMIT, REMOVAL_BY_WORK_QUEUE_ACK, EXPLICIT_DELETION})
    void removedMessagesAreNotLost(String scenario) {
        assertThat(CompletedRun.run(scenario).failures()).isEmpty();
    }

    @Test
    void removedMessagesAreNotLostWithChecksDisabled() {
        RunResult result = new ScenarioRun(
                        ScenarioReader.read("test.yaml", EXPLICIT_DELETION),
                        1,
                        CliStyle.MODERN,
                        new RecordingOutput(),
                        false)
                .run(OptionalLong.empty());
        assertThat(result.lost()).isZero();
        assertThat(result.unmetCount()).isZero();
    }

    /**
     * When the expectation is evaluated, the isolated old leader still considers itself the leader and lacks these
     * messages.
     */
    @Test
    void messagesOnNewLeaderAreNotLost() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: the old leader is cut off
                servers: 3
                streams: [{name: ORDERS, subjects: [orders], replicas: 3, leader: n1}]
                workload: [{publish: {to: orders, rate: 10/s, publishers: 3}}]
                timeline:
                  - {at: 1s, isolate: n1}
                  - {when: ORDERS leader changed}
                  - {after: 1500ms, mark: publishing continues, expect: [lost: 0]}
                """);
        assertThat(outcome.failures()).isEmpty();
    }
}
