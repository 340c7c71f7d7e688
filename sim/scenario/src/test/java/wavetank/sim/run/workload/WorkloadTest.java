package wavetank.sim.run.workload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.sim.run.CompletedRun;

/** Tests the purge, delete and get workloads with invariant checks enabled. */
final class WorkloadTest {
    private static final String KEPT_INFO_COMMAND = "nats stream info KEPT";
    private static final String HOLES_INFO_COMMAND = "nats stream info HOLES";

    @Test
    void purgesAndDeletionsContinueUnderNextLeader() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: Messages are removed while a leader dies
                servers: 3
                streams:
                  - {name: KEPT, subjects: [kept], replicas: 3, leader: n1, messages: 50 x 10B}
                  - {name: HOLES, subjects: [holes], replicas: 3, leader: n1, messages: 50 x 10B}
                workload:
                  - purge: {stream: KEPT, every: 2s, keep: 7, from: 10s}
                  - delete messages: {stream: HOLES, rate: 1/s}
                timeline:
                  - {at: 3500ms, show: nats stream info HOLES}
                  - {kill: n1}
                run for: 14s
                show: [nats stream info KEPT, nats stream info HOLES]
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.lines(KEPT_INFO_COMMAND, "  Messages:")).containsExactly("Messages: 7");
        assertThat(deletedCount(outcome, 1)).isEqualTo(3);
        assertThat(deletedCount(outcome, 2)).isBetween(5, 14);
    }

    @Test
    void subjectTransformDoesNotCauseFalseViolation() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: A stream stores messages under other subjects
                servers: 3
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, subject_transform: {src: orders.>, dest: done.>}}]
                workload: [{publish: {to: orders.new, rate: 5/s}}, {get: {stream: ORDERS, rate: 5/s}}]
                run for: 3s
                """);
        assertThat(outcome.failures()).isEmpty();
    }

    private static int deletedCount(CompletedRun outcome, int n) {
        String count = outcome.output(n, HOLES_INFO_COMMAND)
                .lines()
                .filter(line -> line.contains("Deleted Messages:"))
                .findFirst()
                .orElseThrow();
        return Integer.parseInt(count.substring(count.indexOf(':') + 2));
    }
}
