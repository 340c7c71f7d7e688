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
 * How far a consumer is, as all its replicas know it: what has been given out, what has been acknowledged, what is open between (NATS {@code
 * consumerFileStore}, {@code consumerMemStore}).
 */
public final class ConsumerState {
    /** A message that waits for its acknowledgment since {@code timeMicros}. */
    public record Pending(long consumerSeq, long timeMicros) {}

    private long deliveredConsumer;
    private long deliveredStream;
    private long deliveredAt = -1;
    private long floorConsumer;
    private long floorStream;
    private long ackedAt = -1;
    private final NavigableMap<Long, Pending> pending = new TreeMap<>();

    /** How often messages have been given out again. Those that will not be any more stay here until they leave the stream. */
    private final SortedMap<Long, Integer> redelivered = new TreeMap<>();

    private final ConsumerStateFlusher flusher = new ConsumerStateFlusher();

    /** As far as that. */
    static ConsumerState of(ConsumerSnapshot snapshot) {
        ConsumerState state = new ConsumerState();
        state.load(snapshot);
        return state;
    }

    public long deliveredConsumer() {
        return deliveredConsumer;
    }

    public long deliveredStream() {
        return deliveredStream;
    }

    public long floorConsumer() {
        return floorConsumer;
    }

    public long floorStream() {
        return floorStream;
    }

    /** Something counts as acknowledged now, virtual µs. */
    void setLastAckTime(long now) {
        ackedAt = now;
    }

    /** It is no longer known when something was last given out or acknowledged. */
    public void clearActivityTimes() {
        deliveredAt = -1;
        ackedAt = -1;
    }

    /** Does something to the state of a consumer without replicas, whose file follows. {@code now}: virtual µs. */
    void mutate(long now, Runnable mutation) {
        flusher.beforeChange(this, now);
        mutation.run();
        flusher.afterChange(this, now);
    }

    /** The process is killed: the state of a consumer without replicas goes back to what is in its file. Returns whether anything is lost. */
    public boolean onProcessKilled(long now) {
        ConsumerSnapshot persisted = flusher.stateAfterKill(now);
        if (persisted != null) {
            load(persisted);
        }
        return persisted != null;
    }

    /** Messages that wait for their acknowledgment, by stream sequence. */
    public SortedMap<Long, Pending> pending() {
        return Collections.unmodifiableSortedMap(pending);
    }

    /** How often messages have been given out again, by stream sequence. */
    public SortedMap<Long, Integer> redelivered() {
        return Collections.unmodifiableSortedMap(redelivered);
    }

    /** Whether anything has happened yet. */
    boolean hasStarted() {
        return deliveredConsumer != 0 || deliveredStream != 0;
    }

    /**
     * Whether that message waits for its acknowledgment here, or may have to be given out yet, or was given up and must stay (NATS {@code
     * needAck}).
     */
    public boolean needsAck(long streamSeq, AckPolicy policy) {
        boolean isUnacked = streamSeq > floorStream
                && (policy != AckPolicy.EXPLICIT || streamSeq > deliveredStream || pending.containsKey(streamSeq));
        return isUnacked || redelivered.containsKey(streamSeq);
    }

    /** Takes a delivery (NATS {@code UpdateDelivered}). {@code now}: virtual µs. */
    void applyDelivered(ConsumerOp.Delivered op, ConsumerConfig config, long now) {
        deliveredAt = now;
        if (op.consumerSeq() <= floorConsumer) {
            return;
        }
        if (config.ackPolicy() == AckPolicy.NONE) {
            floorConsumer = Math.max(deliveredConsumer, op.consumerSeq());
            floorStream = Math.max(deliveredStream, op.streamSeq());
        } else if (op.streamSeq() > deliveredStream) {
            pending.put(op.streamSeq(), new Pending(op.consumerSeq(), op.timeMicros()));
        } else {
            pending.computeIfPresent(op.streamSeq(), (seq, entry) -> new Pending(entry.consumerSeq(), op.timeMicros()));
        }
        deliveredConsumer = Math.max(deliveredConsumer, op.consumerSeq());
        deliveredStream = Math.max(deliveredStream, op.streamSeq());
        if (op.count() > 1 && config.ackPolicy() != AckPolicy.NONE) {
            if (config.maxDeliver() > 0 && op.count() > config.maxDeliver()) {
                pending.remove(op.streamSeq());
            }
            redelivered.merge(op.streamSeq(), op.count() - 1, Math::max);
        }
    }

    /** Takes an acknowledgment (NATS {@code UpdateAcks}). */
    void applyAck(ConsumerOp.Ack op, AckPolicy policy, long now) {
        ackedAt = now;
        redelivered.remove(op.streamSeq());
        Pending entry = pending.get(op.streamSeq());
        if (op.consumerSeq() <= floorConsumer || entry == null) {
            return;
        }
        if (policy.isCumulative()) {
            floorConsumer = op.consumerSeq();
            floorStream = op.streamSeq();
            pending.headMap(op.streamSeq() + 1).clear();
            redelivered.headMap(op.streamSeq() + 1).clear();
            return;
        }
        pending.remove(op.streamSeq());
        long consumerSeq = Math.min(op.consumerSeq(), entry.consumerSeq());
        if (pending.isEmpty()) {
            floorConsumer = deliveredConsumer;
            floorStream = deliveredStream;
        } else if (consumerSeq == floorConsumer + 1) {
            floorConsumer = consumerSeq;
            floorStream = op.streamSeq();
            Map.Entry<Long, Pending> next = pending.higherEntry(op.streamSeq());
            if (next != null) {
                floorConsumer = next.getValue().consumerSeq() - 1;
                floorStream = next.getKey() - 1;
            }
        }
    }

    /** What lies below {@code nextSeq} is not for this consumer (NATS {@code UpdateStarting}). */
    void skipTo(long nextSeq, AckPolicy policy) {
        if (nextSeq - 1 > deliveredStream) {
            deliveredStream = nextSeq - 1;
            if (policy == AckPolicy.NONE) {
                floorStream = nextSeq - 1;
            }
        }
    }

    /** Begins at {@code nextSeq}, and forgets what was (NATS {@code Reset}, {@code SetStarting}). */
    void resetTo(long nextSeq) {
        load(new ConsumerSnapshot(
                0, nextSeq - 1, 0, nextSeq - 1, Collections.emptySortedMap(), Collections.emptySortedMap()));
        deliveredAt = -1;
        ackedAt = -1;
    }

    /** The stream ends there now, before what has been given out. Sequences of deliveries go on from the highest that is still known. */
    public void truncateTo(long lastSeq) {
        if (floorStream > lastSeq) {
            floorStream = lastSeq;
            floorConsumer = deliveredConsumer;
            pending.clear();
            redelivered.clear();
        }
        pending.tailMap(lastSeq + 1).clear();
        redelivered.tailMap(lastSeq + 1).clear();
        deliveredStream = pending.isEmpty() ? floorStream : pending.lastKey();
        deliveredConsumer = floorConsumer;
        for (Pending entry : pending.values()) {
            deliveredConsumer = Math.max(deliveredConsumer, entry.consumerSeq());
        }
    }

    public ConsumerSnapshot snapshot() {
        return new ConsumerSnapshot(
                deliveredConsumer,
                deliveredStream,
                floorConsumer,
                floorStream,
                Collections.unmodifiableSortedMap(new TreeMap<>(pending)),
                Collections.unmodifiableSortedMap(new TreeMap<>(redelivered)));
    }

    /** Takes over a snapshot unless it is older than what is here. */
    public void restore(ConsumerSnapshot snapshot) {
        if (snapshot.deliveredConsumer() >= deliveredConsumer && snapshot.floorStream() >= floorStream) {
            load(snapshot);
        }
    }

    private void load(ConsumerSnapshot snapshot) {
        deliveredConsumer = snapshot.deliveredConsumer();
        deliveredStream = snapshot.deliveredStream();
        floorConsumer = snapshot.floorConsumer();
        floorStream = snapshot.floorStream();
        pending.clear();
        pending.putAll(snapshot.pending());
        redelivered.clear();
        redelivered.putAll(snapshot.redelivered());
    }

    SequenceInfo deliveredInfo(WallClock clock) {
        return new SequenceInfo(deliveredConsumer, deliveredStream, time(clock, deliveredAt));
    }

    SequenceInfo floorInfo(WallClock clock) {
        return new SequenceInfo(floorConsumer, floorStream, time(clock, ackedAt));
    }

    private static Instant time(WallClock clock, long micros) {
        return micros < 0 ? ApiTime.ZERO : clock.instant(micros);
    }

    @Nullable
    Pending pendingEntry(long streamSeq) {
        return pending.get(streamSeq);
    }
}
