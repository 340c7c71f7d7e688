package wavetank.testkit;

import java.util.function.ToLongFunction;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.model.text.Numbers;

/**
 * Assertions on a consumer: its backlog and progress, and the leader and placement assertions of {@link GroupAssert}.
 * They never change the cluster. Obtain an instance from {@link ClusterAssertions#assertThat(ConsumerHandle)}.
 *
 * <p>The figures are those that the consumer's leader reports in {@link ConsumerHandle#info()}. An assertion on them
 * fails if no leader can commit.
 */
public class ConsumerAssert extends GroupAssert<ConsumerAssert, ConsumerHandle> {
    /**
     * Creates the assertions. AssertJ's soft assertions need this constructor; tests call
     * {@link ClusterAssertions#assertThat(ConsumerHandle)}.
     *
     * @param actual the consumer
     */
    public ConsumerAssert(ConsumerHandle actual) {
        super(actual);
    }

    /**
     * Verifies that the consumer has nothing left to do: no message is undelivered or awaiting acknowledgment.
     *
     * @return this assertion object
     * @throws AssertionError if there is a backlog, or if no leader can commit
     */
    public ConsumerAssert hasNoBacklog() {
        return hasBacklog(0);
    }

    /**
     * Verifies the size of the backlog: the {@linkplain #hasUndeliveredCount undelivered} plus the
     * {@linkplain #hasUnacknowledgedCount unacknowledged} messages.
     *
     * @param count the expected number of messages
     * @return this assertion object
     * @throws AssertionError if the number differs, or if no leader can commit
     * @throws IllegalArgumentException if {@code count} is negative
     */
    public ConsumerAssert hasBacklog(long count) {
        Arguments.requireAtLeast(count, 0, "count");
        String expected =
                count == 0 ? "to have no backlog" : "to have a backlog of " + FailureReport.count(count, "message");
        ConsumerInfo state = state(expected);
        long backlog = state.numPending() + state.numAckPending();
        if (backlog != count) {
            throw report(
                    expected,
                    "it has " + FailureReport.count(backlog, "message") + ": "
                            + Numbers.formatGrouped(state.numPending()) + " undelivered and "
                            + Numbers.formatGrouped(state.numAckPending()) + " unacknowledged.");
        }
        return this;
    }

    /**
     * Verifies the number of matching messages that have never been delivered (NATS {@code num_pending}).
     *
     * @param count the expected number
     * @return this assertion object
     * @throws AssertionError if the number differs, or if no leader can commit
     * @throws IllegalArgumentException if {@code count} is negative
     */
    public ConsumerAssert hasUndeliveredCount(long count) {
        return hasCount(count, "undelivered message", ConsumerInfo::numPending);
    }

    /**
     * Verifies the number of delivered messages that await acknowledgment (NATS {@code num_ack_pending}).
     *
     * @param count the expected number
     * @return this assertion object
     * @throws AssertionError if the number differs, or if no leader can commit
     * @throws IllegalArgumentException if {@code count} is negative
     */
    public ConsumerAssert hasUnacknowledgedCount(long count) {
        return hasCount(count, "unacknowledged message", ConsumerInfo::numAckPending);
    }

    /**
     * Verifies the number of messages that were delivered more than once and have not been acknowledged since (NATS
     * {@code num_redelivered}). It is not a running total: an acknowledgment lowers it.
     *
     * @param count the expected number
     * @return this assertion object
     * @throws AssertionError if the number differs, or if no leader can commit
     * @throws IllegalArgumentException if {@code count} is negative
     */
    public ConsumerAssert hasRedeliveredCount(long count) {
        return hasCount(count, "redelivered message", ConsumerInfo::numRedelivered);
    }

    /**
     * Verifies the ack floor: the stream sequence up to which every message has been acknowledged.
     *
     * @param sequence the expected stream sequence; 0 if the first message has not been acknowledged
     * @return this assertion object
     * @throws AssertionError if the ack floor differs, or if no leader can commit
     * @throws IllegalArgumentException if {@code sequence} is negative
     */
    public ConsumerAssert hasAckFloor(long sequence) {
        Arguments.requireAtLeast(sequence, 0, "sequence");
        String expected = "to have its ack floor at stream sequence " + sequence;
        long floor = state(expected).ackFloor().streamSeq();
        if (floor != sequence) {
            throw report(expected, "it is at " + floor + ".");
        }
        return this;
    }

    private ConsumerAssert hasCount(long count, String noun, ToLongFunction<ConsumerInfo> figure) {
        Arguments.requireAtLeast(count, 0, "count");
        String expected = "to have " + FailureReport.count(count, noun);
        long found = figure.applyAsLong(state(expected));
        if (found != count) {
            throw report(expected, "it has " + Numbers.formatGrouped(found) + ".");
        }
        return this;
    }

    private ConsumerInfo state(String expected) {
        if (harness().inspector().committingLeader(group()).isEmpty()) {
            throw report(expected, describeNoLeader());
        }
        return actual.info();
    }
}
