package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.run.CompletedRun;

/** Tests work queue and interest retention. The expected values come from nats-server 2.14.5 with the same commands. */
final class AckRetentionTest {
    private static final String JOBS_STATE_COMMAND = "nats stream info JOBS --state";
    private static final String CONSUMER_INFO_COMMAND = "nats consumer info JOBS W";

    private static String scenario(String stream, String timeline) {
        return """
                scenario: acknowledged messages are removed
                clusters: [{name: C1, servers: 3}]
                settle: no
                streams: [%s]
                timeline:
                %s
                expect: ['replicas of JOBS: equal']
                """
                .formatted(stream, timeline.indent(2));
    }

    private static String jobsStream(int replicas, String settings) {
        return "{name: JOBS, subjects: [jobs.*], replicas: %d, %s}".formatted(replicas, settings);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void workQueueKeepsOnlyUnacknowledgedMessages(int replicas) {
        CompletedRun outcome = CompletedRun.run(
                scenario(
                        jobsStream(
                                replicas,
                                "retention: workqueue, messages: 10 x 10B, consumers: [{name: W, ack: explicit, replicas: %d}]"
                                        .formatted(replicas)),
                        """
                - {at: 1s, show: nats consumer next JOBS W --count 5 --ack}
                - {after: 2s, show: nats stream info JOBS --state}
                """));
        assertThat(outcome.failures()).isEmpty();
        assertThat(messagesLine(outcome, 1)).isEqualTo("Messages: 5");
        assertThat(outcome.lines(JOBS_STATE_COMMAND, "First Sequence:"))
                .singleElement()
                .asString()
                .contains(": 6 @");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void messagesDeliveredWithAckNoneAreRemoved(int replicas) {
        CompletedRun outcome = CompletedRun.run(
                scenario(
                        jobsStream(
                                replicas,
                                "retention: interest, consumers: [{name: W, ack: none, replicas: %d}]"
                                        .formatted(replicas)),
                        """
                - {at: 1s, run: nats publish jobs.a one --count 3 --jetstream --quiet}
                - {show: nats consumer next JOBS W --count 1}
                - {after: 1s, show: nats stream info JOBS --state}
                """));
        assertThat(outcome.failures()).isEmpty();
        assertThat(messagesLine(outcome, 1)).isEqualTo("Messages: 2");
    }

    /**
     * Scenario setup creates the consumers before it stores the initial messages; otherwise the stream would discard
     * the messages.
     */
    @Test
    void interestStreamKeepsItsInitialMessages() {
        CompletedRun outcome = CompletedRun.run(scenario(
                jobsStream(3, "retention: interest, messages: 10 x 10B, consumers: [{name: W}]"),
                "- {at: 1s, show: nats stream info JOBS --state}"));
        assertThat(messagesLine(outcome, 1)).isEqualTo("Messages: 10");
    }

    @Test
    void rollupAdvancesConsumerAckFloor() {
        CompletedRun outcome = CompletedRun.run(
                scenario(
                        jobsStream(3, "allow_rollup_hdrs: yes, consumers: [{name: W}]"),
                        """
                - {at: 1s, run: nats publish jobs.a one --count 3 --jetstream --quiet}
                - {run: 'nats publish jobs.a all -H Nats-Rollup:all --jetstream --quiet'}
                - {after: 1s, show: nats consumer info JOBS W}
                """));
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.lines(CONSUMER_INFO_COMMAND, "Acknowledgment Floor:"))
                .singleElement()
                .asString()
                .contains("Consumer sequence: 0 Stream sequence: 3");
    }

    /**
     * As on a real server, a restarted replica loads its consumers from disk, because the latest consumer assignment
     * from the meta group may arrive only later.
     */
    @Test
    void restartedReplicaKeepsMessagesWithConsumerInterest() {
        for (int seed = 1; seed <= 5; seed++) {
            CompletedRun outcome = CompletedRun.run(
                    """
                    scenario: a replica of an interest stream restarts during publishing
                    servers: 3
                    streams: [{name: S, subjects: [s], replicas: 3, retention: interest, consumers: [C]}]
                    workload: [{publish: {to: s, rate: 20/s}, to time: 4s}]
                    timeline: [{at: 1s, kill: one follower of S, for: 1s}]
                    run for: 5s
                    expect: ['replicas of S: equal', S has at least 60 messages]
                    """,
                    seed);
            assertThat(outcome.failures()).as("seed %s", seed).isEmpty();
        }
    }

    @Test
    void acksReceivedWhileStreamIsLeaderlessTakeEffectLater() {
        CompletedRun outcome = CompletedRun.run(
                scenario(
                        jobsStream(
                                3,
                                "retention: workqueue, leader: n1-c1, messages: 10 x 10B, consumers: [{name: W, ack: explicit, leader: n2-c1}]"),
                        """
                - {at: 1s, kill: n1-c1}
                - {after: 100ms, show: nats consumer next JOBS W --count 5 --ack}
                - {after: 20s, show: nats stream info JOBS --state}
                - {after: 150s, show: nats stream info JOBS --state}
                - {start: n1-c1}
                """));
        assertThat(outcome.failures()).isEmpty();
        assertThat(messagesLine(outcome, 1)).isEqualTo("Messages: 10");
        assertThat(messagesLine(outcome, 2)).isEqualTo("Messages: 5");
    }

    @Test
    void messageExceedingMaxDeliverStaysInWorkQueue() {
        CompletedRun outcome = CompletedRun.run(
                scenario(
                        jobsStream(
                                3,
                                "retention: workqueue, messages: 6 x 10B, consumers: [{name: W, ack: explicit, max deliver: 1, ack wait: 1s}]"),
                        """
                - {at: 1s, show: nats consumer next JOBS W --count 1 --no-ack}
                - {show: nats consumer next JOBS W --count 3 --ack}
                - {after: 2s, show: nats stream info JOBS --state}
                - {show: nats consumer info JOBS W}
                """));
        assertThat(outcome.failures()).isEmpty();
        assertThat(messagesLine(outcome, 1)).isEqualTo("Messages: 3");
        assertThat(outcome.lines(JOBS_STATE_COMMAND, "First Sequence:"))
                .singleElement()
                .asString()
                .contains(": 1 @");
    }

    @Test
    void exceedingMaxDeliverWithWaitingPullsKeepsLeaderAndClearsPendingAck() {
        CompletedRun outcome = CompletedRun.run(
                scenario(
                        jobsStream(
                                3,
                                "messages: 1 x 10B, consumers: [{name: W, ack: explicit, max deliver: 1, ack wait: 2s, leader: n2-c1}]"),
                        """
                - {at: 1s, show: nats consumer next JOBS W --count 1 --no-ack}
                - {after: 1s, show: nats consumer next JOBS W --count 1 --wait 10s --no-ack}
                - {after: 2s, show: nats consumer info JOBS W}
                """));
        assertThat(outcome.lines(CONSUMER_INFO_COMMAND, "Leader:"))
                .singleElement()
                .asString()
                .contains("n2-c1");
        assertThat(outcome.lines(CONSUMER_INFO_COMMAND, "Outstanding Acks:"))
                .singleElement()
                .asString()
                .contains(": 0 out of");
        assertThat(outcome.lines(CONSUMER_INFO_COMMAND, "Acknowledgment Floor:"))
                .singleElement()
                .asString()
                .contains("Consumer sequence: 0 Stream sequence: 0");
    }

    @Test
    void interestStreamWaitsForAllInterestedConsumers() {
        CompletedRun outcome = CompletedRun.run(
                scenario(
                        jobsStream(
                                3,
                                "retention: interest, consumers: [{name: A, filter: jobs.a}, {name: B, filter: jobs.>}]"),
                        """
                - {at: 1s, run: nats publish jobs.a one --count 4 --jetstream --quiet}
                - {run: nats publish jobs.b two --count 2 --jetstream --quiet}
                - {show: nats stream info JOBS --state}
                - {show: nats consumer next JOBS B --count 6 --ack}
                - {after: 1s, show: nats stream info JOBS --state}
                - {show: nats consumer next JOBS A --count 2 --ack}
                - {after: 1s, show: nats stream info JOBS --state}
                - {run: nats consumer rm JOBS B --force}
                - {after: 1s, run: nats publish jobs.b unread --count 2 --jetstream --quiet}
                - {show: nats stream info JOBS --state}
                - {run: nats consumer rm JOBS A --force}
                - {after: 1s, show: nats stream info JOBS --state}
                """));
        assertThat(outcome.failures()).isEmpty();
        assertThat(messagesLine(outcome, 1)).isEqualTo("Messages: 6");
        assertThat(messagesLine(outcome, 2)).as("jobs.b is for B only").isEqualTo("Messages: 4");
        assertThat(messagesLine(outcome, 3)).as("A has acknowledged two").isEqualTo("Messages: 2");
        assertThat(messagesLine(outcome, 4))
                .as("no consumer is interested in jobs.b")
                .isEqualTo("Messages: 2");
        assertThat(messagesLine(outcome, 5)).as("no consumer is left").isEqualTo("Messages: 0");
    }

    /** In a cluster, an update can make the filters of work queue consumers overlap. */
    @Test
    void workQueueWaitsForAllInterestedConsumers() {
        CompletedRun outcome = CompletedRun.run(
                scenario(
                        jobsStream(
                                3,
                                "retention: workqueue, consumers: [{name: A, filter: jobs.a}, {name: B, filter: jobs.b}]"),
                        """
                - {at: 1s, run: nats publish jobs.a one --jetstream --quiet}
                - {run: 'nats consumer edit JOBS B --filter jobs.* --force'}
                - {after: 1s, show: nats consumer next JOBS A --count 1 --ack}
                - {after: 1s, show: nats stream info JOBS --state}
                - {show: nats consumer next JOBS B --count 1 --ack}
                - {after: 1s, show: nats stream info JOBS --state}
                """));
        assertThat(outcome.failures()).isEmpty();
        assertThat(messagesLine(outcome, 1)).as("B has not acknowledged").isEqualTo("Messages: 1");
        assertThat(messagesLine(outcome, 2)).isEqualTo("Messages: 0");
    }

    @Test
    void bulkRemovalAfterInterestEndsDoesNotOverloadLeader() {
        CompletedRun outcome = CompletedRun.run(
                scenario(
                        jobsStream(3, "retention: interest, leader: n1-c1, consumers: [{name: A}]"),
                        """
                - {at: 1s, run: nats publish jobs.a one --count 25000 --quiet}
                - {after: 20s, show: nats stream info JOBS --state}
                - {run: nats consumer rm JOBS A --force}
                - {after: 5s, show: nats stream info JOBS --state}
                - {show: nats stream info JOBS}
                """));
        assertThat(outcome.failures()).isEmpty();
        assertThat(messagesLine(outcome, 1)).isEqualTo("Messages: 25,000");
        assertThat(messagesLine(outcome, 2)).isEqualTo("Messages: 0");
        assertThat(outcome.lines("nats stream info JOBS", "Leader:"))
                .singleElement()
                .asString()
                .contains("n1-c1");
    }

    private static String messagesLine(CompletedRun outcome, int executionNumber) {
        return stateLine(outcome, executionNumber, "Messages:");
    }

    private static String stateLine(CompletedRun outcome, int executionNumber, String label) {
        return outcome.output(executionNumber, JOBS_STATE_COMMAND)
                .lines()
                .map(String::strip)
                .filter(l -> l.startsWith(label))
                .findFirst()
                .orElseThrow();
    }
}
