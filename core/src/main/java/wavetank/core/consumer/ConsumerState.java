package wavetank.core.consumer;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.SequenceInfo;
import wavetank.core.kernel.WallClock;

/**
 * The replicated state of a consumer (NATS {@code consumerFileStore}, {@code consumerMemStore}): the last delivered
 * sequences, the ack floors and the pending messages. An ack floor is the sequence up to which all messages are
 * acknowledged.
 */
public final class ConsumerState {
    /** A delivered message that is awaiting acknowledgment. Its ack wait started at {@code timeMicros}. */
    public record Pending(long consumerSeq, long timeMicros) {}

    private long deliveredConsumerSeq;
    private long deliveredStreamSeq;
    private long deliveredAt = -1;
    private long ackFloorConsumerSeq;
    private long ackFloorStreamSeq;
    private long ackedAt = -1;
    private final NavigableMap<Long, Pending> pending = new TreeMap<>();

    /**
     * Redelivery counts by stream sequence. Messages that reached the delivery limit remain here until they are deleted
     * from the stream.
     */
    private final SortedMap<Long, Integer> redelivered = new TreeMap<>();

    private final ConsumerStateFlusher flusher = new ConsumerStateFlusher();

    /** Creates a state from a snapshot. */
    static ConsumerState of(ConsumerSnapshot snapshot) {
        ConsumerState state = new ConsumerState();
        state.load(snapshot);
        return state;
    }

    public long deliveredConsumerSeq() {
        return deliveredConsumerSeq;
    }

    public long deliveredStreamSeq() {
        return deliveredStreamSeq;
    }

    public long ackFloorConsumerSeq() {
        return ackFloorConsumerSeq;
    }

    public long ackFloorStreamSeq() {
        return ackFloorStreamSeq;
    }

    /** Sets the time of the last acknowledgment, in virtual µs. */
    void setLastAckTime(long now) {
        ackedAt = now;
    }

    /** Clears the times of the last delivery and the last acknowledgment, which are not persisted. */
    public void clearActivityTimes() {
        deliveredAt = -1;
        ackedAt = -1;
    }

    /**
     * Mutates the state of an unreplicated consumer and schedules a write of its state file. {@code now} is in virtual
     * µs.
     */
    void mutate(long now, Runnable mutation) {
        flusher.beforeChange(this, now);
        mutation.run();
        flusher.afterChange(this, now);
    }

    /**
     * Reverts an unreplicated consumer to the state last written to its state file, after its process was killed.
     * Returns whether any change was lost.
     */
    public boolean onProcessKilled(long now) {
        ConsumerSnapshot persisted = flusher.stateAfterKill(now);
        if (persisted != null) {
            load(persisted);
        }
        return persisted != null;
    }

    /** Returns the messages awaiting acknowledgment, by stream sequence. */
    public SortedMap<Long, Pending> pending() {
        return Collections.unmodifiableSortedMap(pending);
    }

    /** Returns the redelivery counts, by stream sequence. */
    public SortedMap<Long, Integer> redelivered() {
        return Collections.unmodifiableSortedMap(redelivered);
    }

    /** Returns whether the consumer has delivered or skipped any message. */
    boolean hasStarted() {
        return deliveredConsumerSeq != 0 || deliveredStreamSeq != 0;
    }

    /**
     * Returns whether the message is undelivered, pending, or past its delivery limit without an acknowledgment (NATS
     * {@code needAck}).
     */
    public boolean needsAck(long streamSeq, AckPolicy policy) {
        boolean isUnacked = streamSeq > ackFloorStreamSeq
                && (policy != AckPolicy.EXPLICIT || streamSeq > deliveredStreamSeq || pending.containsKey(streamSeq));
        return isUnacked || redelivered.containsKey(streamSeq);
    }

    /** Applies a delivery (NATS {@code UpdateDelivered}). {@code now} is in virtual µs. */
    void applyDelivered(ConsumerOp.Delivered op, ConsumerConfig config, long now) {
        deliveredAt = now;
        if (op.consumerSeq() <= ackFloorConsumerSeq) {
            return;
        }
        if (config.ackPolicy() == AckPolicy.NONE) {
            ackFloorConsumerSeq = Math.max(deliveredConsumerSeq, op.consumerSeq());
            ackFloorStreamSeq = Math.max(deliveredStreamSeq, op.streamSeq());
        } else if (op.streamSeq() > deliveredStreamSeq) {
            pending.put(op.streamSeq(), new Pending(op.consumerSeq(), op.timeMicros()));
        } else {
            pending.computeIfPresent(op.streamSeq(), (seq, entry) -> new Pending(entry.consumerSeq(), op.timeMicros()));
        }
        deliveredConsumerSeq = Math.max(deliveredConsumerSeq, op.consumerSeq());
        deliveredStreamSeq = Math.max(deliveredStreamSeq, op.streamSeq());
        if (op.count() > 1 && config.ackPolicy() != AckPolicy.NONE) {
            if (config.maxDeliver() > 0 && op.count() > config.maxDeliver()) {
                pending.remove(op.streamSeq());
            }
            redelivered.merge(op.streamSeq(), op.count() - 1, Math::max);
        }
    }

    /** Applies an acknowledgment (NATS {@code UpdateAcks}). */
    void applyAck(ConsumerOp.Ack op, AckPolicy policy, long now) {
        ackedAt = now;
        redelivered.remove(op.streamSeq());
        Pending entry = pending.get(op.streamSeq());
        if (op.consumerSeq() <= ackFloorConsumerSeq || entry == null) {
            return;
        }
        if (policy.isCumulative()) {
            ackFloorConsumerSeq = op.consumerSeq();
            ackFloorStreamSeq = op.streamSeq();
            pending.headMap(op.streamSeq() + 1).clear();
            redelivered.headMap(op.streamSeq() + 1).clear();
            return;
        }
        pending.remove(op.streamSeq());
        long consumerSeq = Math.min(op.consumerSeq(), entry.consumerSeq());
        if (pending.isEmpty()) {
            ackFloorConsumerSeq = deliveredConsumerSeq;
            ackFloorStreamSeq = deliveredStreamSeq;
        } else if (consumerSeq == ackFloorConsumerSeq + 1) {
            ackFloorConsumerSeq = consumerSeq;
            ackFloorStreamSeq = op.streamSeq();
            Map.Entry<Long, Pending> next = pending.higherEntry(op.streamSeq());
            if (next != null) {
                ackFloorConsumerSeq = next.getValue().consumerSeq() - 1;
                ackFloorStreamSeq = next.getKey() - 1;
            }
        }
    }

    /** Skips all messages below {@code nextSeq} (NATS {@code UpdateStarting}). */
    void skipTo(long nextSeq, AckPolicy policy) {
        if (nextSeq - 1 > deliveredStreamSeq) {
            deliveredStreamSeq = nextSeq - 1;
            if (policy == AckPolicy.NONE) {
                ackFloorStreamSeq = nextSeq - 1;
            }
        }
    }

    /** Discards the state and starts at {@code nextSeq} (NATS {@code Reset}, {@code SetStarting}). */
    void resetTo(long nextSeq) {
        load(new ConsumerSnapshot(
                0, nextSeq - 1, 0, nextSeq - 1, Collections.emptySortedMap(), Collections.emptySortedMap()));
        deliveredAt = -1;
        ackedAt = -1;
    }

    /**
     * Rolls the state back after the stream has lost its messages above {@code lastSeq}. Consumer sequences continue
     * from the highest one that remains.
     */
    public void truncateTo(long lastSeq) {
        if (ackFloorStreamSeq > lastSeq) {
            ackFloorStreamSeq = lastSeq;
            ackFloorConsumerSeq = deliveredConsumerSeq;
            pending.clear();
            redelivered.clear();
        }
        pending.tailMap(lastSeq + 1).clear();
        redelivered.tailMap(lastSeq + 1).clear();
        deliveredStreamSeq = pending.isEmpty() ? ackFloorStreamSeq : pending.lastKey();
        deliveredConsumerSeq = ackFloorConsumerSeq;
        for (Pending entry : pending.values()) {
            deliveredConsumerSeq = Math.max(deliveredConsumerSeq, entry.consumerSeq());
        }
    }

    public ConsumerSnapshot snapshot() {
        return new ConsumerSnapshot(
                deliveredConsumerSeq,
                deliveredStreamSeq,
                ackFloorConsumerSeq,
                ackFloorStreamSeq,
                Collections.unmodifiableSortedMap(new TreeMap<>(pending)),
                Collections.unmodifiableSortedMap(new TreeMap<>(redelivered)));
    }

    /** Loads a snapshot unless it is older than the current state. */
    public void restore(ConsumerSnapshot snapshot) {
        if (snapshot.deliveredConsumerSeq() >= deliveredConsumerSeq
                && snapshot.ackFloorStreamSeq() >= ackFloorStreamSeq) {
            load(snapshot);
        }
    }

    private void load(ConsumerSnapshot snapshot) {
        deliveredConsumerSeq = snapshot.deliveredConsumerSeq();
        deliveredStreamSeq = snapshot.deliveredStreamSeq();
        ackFloorConsumerSeq = snapshot.ackFloorConsumerSeq();
        ackFloorStreamSeq = snapshot.ackFloorStreamSeq();
        pending.clear();
        pending.putAll(snapshot.pending());
        redelivered.clear();
        redelivered.putAll(snapshot.redelivered());
    }

    SequenceInfo deliveredInfo(WallClock clock) {
        return new SequenceInfo(deliveredConsumerSeq, deliveredStreamSeq, toApiTime(clock, deliveredAt));
    }

    SequenceInfo ackFloorInfo(WallClock clock) {
        return new SequenceInfo(ackFloorConsumerSeq, ackFloorStreamSeq, toApiTime(clock, ackedAt));
    }

    private static Instant toApiTime(WallClock clock, long micros) {
        return micros < 0 ? ApiTime.ZERO : clock.instant(micros);
    }

    @Nullable
    Pending pendingEntry(long streamSeq) {
        return pending.get(streamSeq);
    }
}
