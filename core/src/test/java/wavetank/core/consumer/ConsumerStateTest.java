package wavetank.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;

/** Tests which messages a consumer still needs after deliveries and acknowledgments (NATS {@code needAck}). */
final class ConsumerStateTest {
    private static final int NO_LIMIT = -1;

    private final ConsumerState state = new ConsumerState();

    private static ConsumerConfig config(AckPolicy policy, int maxDeliver) {
        return ConsumerConfig.builder().ackPolicy(policy).maxDeliver(maxDeliver).build();
    }

    private void deliver(AckPolicy policy, long... sequences) {
        for (long seq : sequences) {
            state.applyDelivered(new ConsumerOp.Delivered(seq, seq, 1, 0), config(policy, NO_LIMIT), 0);
        }
    }

    private void acknowledge(AckPolicy policy, long seq) {
        state.applyAck(new ConsumerOp.Ack(seq, seq), policy, 0);
    }

    private List<Long> neededAmongFirstFive(AckPolicy policy) {
        return LongStream.rangeClosed(1, 5)
                .filter(seq -> state.needsAck(seq, policy))
                .boxed()
                .toList();
    }

    @Test
    void newConsumerNeedsAllMessages() {
        assertThat(neededAmongFirstFive(AckPolicy.EXPLICIT)).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void messagesBeforeStartSequenceAreNotNeeded() {
        state.skipTo(4, AckPolicy.EXPLICIT);
        assertThat(neededAmongFirstFive(AckPolicy.EXPLICIT)).containsExactly(4L, 5L);
    }

    @Test
    void acknowledgedMessageAboveTheFloorIsNotNeeded() {
        deliver(AckPolicy.EXPLICIT, 1, 2, 3);
        acknowledge(AckPolicy.EXPLICIT, 2);
        assertThat(neededAmongFirstFive(AckPolicy.EXPLICIT)).containsExactly(1L, 3L, 4L, 5L);
    }

    @Test
    void ackAllCoversEarlierMessages() {
        deliver(AckPolicy.ALL, 1, 2, 3);
        acknowledge(AckPolicy.ALL, 2);
        assertThat(neededAmongFirstFive(AckPolicy.ALL)).containsExactly(3L, 4L, 5L);
    }

    @Test
    void ackNoneReleasesMessageOnDelivery() {
        deliver(AckPolicy.NONE, 1, 2);
        assertThat(neededAmongFirstFive(AckPolicy.NONE)).containsExactly(3L, 4L, 5L);
    }

    @Test
    void messagePastMaxDeliverIsNotPendingButHoldsFloorAndIsStillNeeded() {
        deliver(AckPolicy.EXPLICIT, 1, 2);
        state.applyDelivered(new ConsumerOp.Delivered(1, 1, 2, 0), config(AckPolicy.EXPLICIT, 1), 0);
        assertThat(state.pending()).containsOnlyKeys(2L);
        assertThat(state.ackFloorStreamSeq()).isZero();
        assertThat(neededAmongFirstFive(AckPolicy.EXPLICIT)).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void floorAdvancesToNextPendingMessage() {
        deliver(AckPolicy.EXPLICIT, 1, 2, 3, 4);
        acknowledge(AckPolicy.EXPLICIT, 2);
        assertThat(state.ackFloorStreamSeq()).isZero();
        acknowledge(AckPolicy.EXPLICIT, 1);
        assertThat(state.ackFloorStreamSeq()).isEqualTo(2);
    }

    @Test
    void restoresSnapshotUnlessItIsOlder() {
        deliver(AckPolicy.EXPLICIT, 1);
        ConsumerSnapshot old = state.snapshot();
        deliver(AckPolicy.EXPLICIT, 2);
        ConsumerSnapshot newer = state.snapshot();
        state.restore(old);
        assertThat(state.snapshot()).isEqualTo(newer);
        ConsumerState other = new ConsumerState();
        other.restore(newer);
        assertThat(other.snapshot()).isEqualTo(newer);
    }

    @ParameterizedTest
    @CsvSource({"99999, true, 1", "100000, false, 3"})
    void killLosesChangesSinceLastFlush(long killedAt, boolean losesChanges, long delivered) {
        state.mutate(0, () -> deliver(AckPolicy.EXPLICIT, 1));
        state.mutate(40_000, () -> deliver(AckPolicy.EXPLICIT, 2));
        state.mutate(80_000, () -> deliver(AckPolicy.EXPLICIT, 3));
        assertThat(state.onProcessKilled(killedAt)).isEqualTo(losesChanges);
        assertThat(state.deliveredStreamSeq()).isEqualTo(delivered);
    }

    /**
     * Five messages are delivered and two acknowledged before the stream loses its tail (NATS
     * {@code reconcileStateWithStream}).
     */
    @ParameterizedTest
    @CsvSource({"5, 5, 5, 2, 3", "4, 4, 4, 2, 2", "2, 2, 2, 2, 0", "1, 1, 5, 1, 0", "0, 0, 5, 0, 0"})
    void truncatesToEndOfStream(
            long streamLastSeq, long deliveredStream, long deliveredConsumer, long floorStream, int pendingCount) {
        deliver(AckPolicy.EXPLICIT, 1, 2, 3, 4, 5);
        acknowledge(AckPolicy.EXPLICIT, 1);
        acknowledge(AckPolicy.EXPLICIT, 2);
        state.truncateTo(streamLastSeq);
        assertThat(state.deliveredStreamSeq()).isEqualTo(deliveredStream);
        assertThat(state.deliveredConsumerSeq()).isEqualTo(deliveredConsumer);
        assertThat(state.ackFloorStreamSeq()).isEqualTo(floorStream);
        assertThat(state.pending()).hasSize(pendingCount);
    }
}
