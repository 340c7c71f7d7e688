package wavetank.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/** Tests the order of deliveries and redeliveries after acknowledgments and timeouts. */
final class PendingMessagesTest implements PendingMessages.ChangeListener {
    private final ConsumerConfigBuilder config = ConsumerConfig.builder();
    private final StreamStore store = new StreamStore(StreamConfig.builder().build());
    private final List<String> changes = new ArrayList<>();
    private PendingMessages pending = new PendingMessages(store, config.build(), List.of(), this);
    private long now;

    @BeforeEach
    void storeFourMessages() {
        for (long seq = 1; seq <= 4; seq++) {
            store.append(new StoredMessage(seq, "s." + seq, Headers.NONE, Payload.EMPTY, 0));
        }
        config.ackPolicy(AckPolicy.EXPLICIT);
        config.ackWaitNanos(SECOND * NANOS_PER_MICRO);
        restart();
    }

    private void restart() {
        pending = new PendingMessages(store, config.build(), List.of(), this);
        pending.restore(new ConsumerState(), now);
    }

    /**
     * Delivers all available messages and returns their stream sequences, separated by spaces. A redelivery is prefixed
     * with its delivery count: {@code 2×3} is the second delivery of message 3.
     */
    private String deliverAll() {
        StringBuilder delivered = new StringBuilder();
        for (PendingMessages.NextMessage next = pending.next(); next != null; next = pending.next()) {
            delivered.append(delivered.isEmpty() ? "" : " ");
            delivered
                    .append(next.count() == 1 ? "" : next.count() + "×")
                    .append(next.message().seq());
            pending.markDelivered(next, now);
        }
        return delivered.toString();
    }

    private static Acknowledgment nak(long seq, long delay) {
        return Acknowledgment.of(AckKind.NAK, seq, seq, 1).withDelay(delay);
    }

    private void advanceTime(long micros) {
        now += micros;
        if (pending.deadline() <= now) {
            pending.checkPending(now);
        }
    }

    @Test
    void redeliversUnacknowledgedMessagesInOrder() {
        assertThat(deliverAll()).isEqualTo("1 2 3 4");
        pending.acknowledge(2, 2);
        advanceTime(SECOND / 2);
        assertThat(deliverAll()).isEmpty();
        advanceTime(SECOND);
        assertThat(deliverAll()).isEqualTo("2×1 2×3 2×4");
    }

    @Test
    void respectsMaxAckPending() {
        config.maxAckPending(2);
        restart();
        assertThat(deliverAll()).isEqualTo("1 2");
        pending.acknowledge(1, 1);
        assertThat(deliverAll()).isEqualTo("3");
    }

    @Test
    void redeliversAfterNakImmediatelyOrAfterDelay() {
        deliverAll();
        pending.nak(nak(3, 0), now);
        pending.nak(nak(1, SECOND / 2), now);
        assertThat(deliverAll()).isEqualTo("2×3");
        advanceTime(SECOND / 4);
        assertThat(deliverAll()).isEmpty();
        advanceTime(SECOND / 2);
        assertThat(deliverAll()).isEqualTo("2×1");
    }

    @Test
    void inProgressAckExtendsAckWait() {
        deliverAll();
        pending.acknowledge(1, 1);
        pending.acknowledge(2, 2);
        advanceTime(SECOND / 2);
        pending.markInProgress(3, now);
        advanceTime(SECOND / 2 + 2_000);
        assertThat(deliverAll()).isEqualTo("2×4");
    }

    @Test
    void backoffGrowsWithEachDelivery() {
        config.backoffNanos(List.of(SECOND * NANOS_PER_MICRO, 3 * SECOND * NANOS_PER_MICRO));
        restart();
        deliverAll();
        pending.acknowledge(2, 2);
        pending.acknowledge(3, 3);
        pending.acknowledge(4, 4);
        advanceTime(SECOND + 2_000);
        assertThat(deliverAll()).isEqualTo("2×1");
        advanceTime(SECOND + 2_000);
        assertThat(deliverAll()).isEmpty();
        advanceTime(2 * SECOND);
        assertThat(deliverAll()).isEqualTo("3×1");
    }

    @Test
    void stopsRedeliveringAfterMaxDeliver() {
        config.maxDeliver(2);
        restart();
        deliverAll();
        pending.acknowledge(2, 2);
        pending.acknowledge(3, 3);
        pending.acknowledge(4, 4);
        advanceTime(SECOND + 2_000);
        assertThat(deliverAll()).isEqualTo("2×1");
        advanceTime(SECOND + 2_000);
        changes.clear();
        assertThat(deliverAll()).isEmpty();
        assertThat(changes).containsExactly("exceeded 1 after 2", "delivered 1 as 1, 3 times");
        assertThat(pending.size()).isZero();
        assertThat(pending.needsAck(1))
                .as("a message past its delivery limit stays in the stream")
                .isTrue();
    }

    @Test
    void ackAllCoversEarlierMessages() {
        config.ackPolicy(AckPolicy.ALL);
        restart();
        deliverAll();
        assertThat(pending.acknowledge(3, 3)).isEqualTo(PendingMessages.AckOutcome.SUBMITTED);
        assertThat(pending.acknowledge(2, 2)).isEqualTo(PendingMessages.AckOutcome.DUPLICATE);
        assertThat(pending.size()).isOne();
    }

    @Test
    void requeuedMessageIsDeliveredNext() {
        pending.requeue(Objects.requireNonNull(pending.next()));
        assertThat(pending.numPending()).isEqualTo(4);
        assertThat(deliverAll()).isEqualTo("1 2 3 4");
    }

    @Test
    void pullConsumerRetriesUndeliveredMessageImmediately() {
        deliverAll();
        pending.markUndelivered(2);
        assertThat(deliverAll()).isEqualTo("2");
    }

    @Test
    void pushConsumerRetriesUndeliveredMessageAfterAckWait() {
        config.deliverSubject("deliver");
        restart();
        deliverAll();
        pending.markUndelivered(2);
        assertThat(deliverAll()).isEmpty();
        advanceTime(SECOND + 2_000);
        assertThat(deliverAll()).isEqualTo("2×1 2 2×3 2×4");
    }

    @Test
    void terminatesPendingMessageDeletedFromStream() {
        deliverAll();
        changes.clear();
        StoredMessage second = Objects.requireNonNull(store.get(2));
        store.remove(2);
        pending.onRemoved(second);
        assertThat(changes).containsExactly("acknowledged 2", "deleted 2");
        advanceTime(2 * SECOND);
        assertThat(deliverAll()).isEqualTo("2×1 2×3 2×4");
    }

    @Test
    void newLeaderResumesFromReplicatedState() {
        ConsumerState state = new ConsumerState();
        state.applyDelivered(new ConsumerOp.Delivered(1, 1, 1, 0), config.build(), 0);
        state.applyDelivered(new ConsumerOp.Delivered(2, 2, 1, 5 * SECOND), config.build(), 0);
        now = 5 * SECOND;
        pending.restore(state, now);
        advanceTime(0);
        assertThat(deliverAll()).isEqualTo("2×1 3 4");
    }

    @Test
    void flowControlAckPolicyHasNoAckTimeout() {
        config.ackPolicy(AckPolicy.FLOW_CONTROL);
        config.ackWaitNanos(0);
        restart();
        deliverAll();
        pending.restore(ConsumerState.of(pending.snapshot()), now);
        advanceTime(SECOND);
        assertThat(deliverAll()).isEmpty();
        assertThat(pending.size()).isEqualTo(4);
    }

    // ---- listener

    @Override
    public void onDelivered(long consumerSeq, long streamSeq, int count, long timeMicros) {
        changes.add("delivered " + streamSeq + " as " + consumerSeq + ", " + count + " times");
    }

    @Override
    public void onAcknowledged(long consumerSeq, long streamSeq) {
        changes.add("acknowledged " + streamSeq);
    }

    @Override
    public void onSkipped(long nextSeq) {
        changes.add("skipped to " + nextSeq);
    }

    @Override
    public void onMaxDeliveriesExceeded(long streamSeq, int deliveries) {
        changes.add("exceeded " + streamSeq + " after " + deliveries);
    }

    @Override
    public void onPendingDeleted(PendingMessages.PendingMessage message) {
        changes.add("deleted " + message.streamSeq());
    }
}
