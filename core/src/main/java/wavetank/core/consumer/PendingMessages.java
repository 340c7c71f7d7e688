package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.NEVER;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongLinkedOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.subject.Subjects;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * The consumer leader's view of pending messages and of the next message to deliver (NATS {@code getNextMsg},
 * {@code processAckMsg}, {@code processNak}, {@code checkPending}). It is ahead of the replicated state by the
 * uncommitted operations. Times are in virtual µs.
 */
final class PendingMessages {
    /**
     * Margin added to ack deadlines so that messages with similar deadlines expire in the same check (NATS
     * {@code ackWaitDelay}).
     */
    private static final long ACK_WAIT_MARGIN = MILLISECOND;

    private static final long NAK_CHECK_DELAY = 10 * MILLISECOND;

    /** Listener for the state changes to replicate and the events to report. */
    interface ChangeListener {
        void onDelivered(long consumerSeq, long streamSeq, int count, long timeMicros);

        void onAcknowledged(long consumerSeq, long streamSeq);

        void onSkipped(long nextSeq);

        /** Called when a message has reached the delivery limit after {@code deliveries} attempts. */
        void onMaxDeliveriesExceeded(long streamSeq, int deliveries);

        /** Called when a pending message has been deleted from the stream. */
        void onPendingDeleted(PendingMessage message);
    }

    /** A message that is due for its {@code count}-th delivery. */
    record NextMessage(StoredMessage message, int count) {}

    /** A delivered message that is awaiting acknowledgment. {@code since} is the start of its ack wait. */
    record PendingMessage(long streamSeq, long consumerSeq, int deliveries, long since) {}

    private static final class PendingEntry {
        final long consumerSeq;
        long since;

        PendingEntry(long consumerSeq, long since) {
            this.consumerSeq = consumerSeq;
            this.since = since;
        }
    }

    /** The result of processing an acknowledgment. */
    enum AckOutcome {
        /** The acknowledgment does not apply to this consumer's state. */
        IGNORED,
        /** The message was already acknowledged. */
        DUPLICATE,
        /** The acknowledgment was submitted for replication. */
        SUBMITTED
    }

    private final StreamStore store;
    private final ChangeListener listener;
    private ConsumerConfig config;
    private List<String> filters;

    private long nextStreamSeq;
    private long nextConsumerSeq;
    private long ackFloorConsumerSeq;
    private long ackFloorStreamSeq;
    private final NavigableMap<Long, PendingEntry> pending = new TreeMap<>();

    /** Redelivery counts by stream sequence. */
    private final SortedMap<Long, Integer> redelivered = new TreeMap<>();

    /** Sequences to redeliver, in order. */
    private final LongLinkedOpenHashSet redeliveryQueue = new LongLinkedOpenHashSet(1);

    /**
     * Stream sequences still to deliver under the last-per-subject policy: the last message of each subject when the
     * consumer was created. Normal delivery then continues at {@link #resumeSeq}.
     */
    private final List<Long> lastPerSubject = new ArrayList<>();

    private long resumeSeq;

    private final NumPendingCounter numPending;

    /** Time of the next check for overdue acknowledgments, or {@code NEVER}. */
    private long nextAckCheckAt = NEVER;

    PendingMessages(StreamStore store, ConsumerConfig config, List<String> filters, ChangeListener listener) {
        this.store = store;
        this.config = config;
        this.filters = filters;
        this.listener = listener;
        this.numPending = new NumPendingCounter(store, config, filters);
    }

    // ---- initialization

    /** Loads the replicated state. Pending messages keep their timestamps and are checked for expiry immediately. */
    void restore(ConsumerState state, long now) {
        nextStreamSeq = state.deliveredStreamSeq() + 1;
        nextConsumerSeq = state.deliveredConsumerSeq() + 1;
        ackFloorConsumerSeq = state.ackFloorConsumerSeq();
        ackFloorStreamSeq = state.ackFloorStreamSeq();
        pending.clear();
        state.pending().forEach((seq, p) -> pending.put(seq, new PendingEntry(p.consumerSeq(), p.timeMicros())));
        redelivered.clear();
        redelivered.putAll(state.redelivered());
        redeliveryQueue.clear();
        lastPerSubject.clear();
        nextAckCheckAt = pending.isEmpty() ? NEVER : now;
        recountNumPending();
    }

    /** Returns the ack floor: every stream sequence up to it is acknowledged or precedes the consumer's start. */
    long ackFloorStreamSeq() {
        return ackFloorStreamSeq;
    }

    /** Positions a new consumer at its start sequence. */
    void startAt(StartSequence start) {
        nextStreamSeq = start.nextSeq();
        ackFloorStreamSeq = nextStreamSeq - 1;
        lastPerSubject.addAll(start.lastPerSubject());
        resumeSeq = start.resumeSeq();
        recountNumPending();
    }

    void update(ConsumerConfig newConfig, List<String> newFilters, long now) {
        if (newConfig.ackWaitNanos() != config.ackWaitNanos() && nextAckCheckAt != NEVER) {
            nextAckCheckAt = now + 100 * MILLISECOND;
        }
        config = newConfig;
        filters = newFilters;
        numPending.update(newConfig, newFilters, nextStreamSeq);
    }

    // ---- accessors

    int size() {
        return pending.size();
    }

    /** Returns the number of redelivered messages, which is 0 if the consumer allows only one delivery. */
    int redeliveredCount() {
        return config.maxDeliver() == 1 ? 0 : redelivered.size();
    }

    long lastStreamSeq() {
        return nextStreamSeq - 1;
    }

    long lastConsumerSeq() {
        return nextConsumerSeq - 1;
    }

    /** Returns the number of messages not yet delivered for the first time. */
    long numPending() {
        return numPending.get(nextStreamSeq);
    }

    /** Returns the number of undelivered messages, capped as described in {@link NumPendingCounter#getCapped}. */
    long cappedNumPending() {
        return numPending.getCapped(nextStreamSeq);
    }

    /** Recounts the undelivered messages. */
    void recountNumPending() {
        numPending.invalidate(nextStreamSeq);
    }

    /** Returns the number of messages queued for redelivery. */
    int redeliveryQueueSize() {
        return redeliveryQueue.size();
    }

    boolean isFull() {
        return config.ackPolicy() != AckPolicy.NONE
                && config.maxAckPending() > 0
                && pending.size() >= config.maxAckPending();
    }

    boolean needsAck(long streamSeq) {
        boolean isUnacked = streamSeq > ackFloorStreamSeq
                && (config.ackPolicy() != AckPolicy.EXPLICIT
                        || streamSeq >= nextStreamSeq
                        || pending.containsKey(streamSeq));
        return isUnacked || redelivered.containsKey(streamSeq);
    }

    // ---- next message

    /** Returns the next message to deliver, or null if there is none or the max ack pending limit is reached. */
    @Nullable
    NextMessage next() {
        NextMessage redelivery = nextRedelivery();
        if (redelivery != null) {
            return redelivery;
        }
        if (isFull()) {
            return null;
        }
        return lastPerSubject.isEmpty() ? nextNew() : nextLastPerSubject();
    }

    private @Nullable NextMessage nextRedelivery() {
        while (!redeliveryQueue.isEmpty()) {
            long seq = redeliveryQueue.removeFirstLong();
            int count = redelivered.merge(seq, 1, Integer::sum) + 1;
            StoredMessage message = store.get(seq);
            if (config.maxDeliver() > 0 && count > config.maxDeliver()) {
                if (count == config.maxDeliver() + 1) {
                    listener.onMaxDeliveriesExceeded(seq, count - 1);
                }
                stopRedelivery(seq, count);
            } else if (message == null) {
                redelivered.merge(seq, -1, Integer::sum);
                if (seq <= store.lastSeq()) {
                    terminateDeleted(seq);
                }
            } else {
                return new NextMessage(message, count);
            }
        }
        return null;
    }

    private @Nullable NextMessage nextNew() {
        StoredMessage message = store.next(nextStreamSeq, filters);
        if (message != null) {
            nextStreamSeq = message.seq() + 1;
            numPending.decrement();
            return new NextMessage(message, 1);
        }
        numPending.setZero();
        long last = store.lastSeq();
        if (last >= nextStreamSeq) {
            boolean skipsMessages = last > nextStreamSeq;
            nextStreamSeq = last + 1;
            if (skipsMessages) {
                listener.onSkipped(nextStreamSeq);
            }
        }
        return null;
    }

    private @Nullable NextMessage nextLastPerSubject() {
        long seq = lastPerSubject.remove(0);
        StoredMessage message = store.get(seq);
        nextStreamSeq = seq + 1;
        if (lastPerSubject.isEmpty()) {
            nextStreamSeq = resumeSeq;
            listener.onSkipped(resumeSeq - 1);
        }
        if (message == null) {
            return null; // the next call continues with the following sequence
        }
        numPending.decrement();
        return new NextMessage(message, 1);
    }

    /** Puts back a message returned by {@link #next} for which there was no recipient, so that it is returned again. */
    void requeue(NextMessage next) {
        long seq = next.message().seq();
        if (next.count() == 1 && seq == nextStreamSeq - 1) {
            nextStreamSeq = seq;
            numPending.increment();
        } else {
            redelivered.merge(seq, -1, Integer::sum);
            redeliveryQueue.add(seq);
        }
    }

    /** Records a delivery and returns its consumer sequence. */
    long markDelivered(NextMessage next, long now) {
        long seq = next.message().seq();
        long consumerSeq = nextConsumerSeq++;
        boolean needsNoAck = config.ackPolicy() == AckPolicy.NONE;
        // Advance the ack floor before notifying the listener, because a stream with interest retention reads it during
        // the callback.
        if (needsNoAck) {
            ackFloorConsumerSeq = consumerSeq;
            ackFloorStreamSeq = seq;
        }
        listener.onDelivered(consumerSeq, seq, next.count(), next.message().timeMicros());
        if (needsNoAck) {
            return consumerSeq;
        }
        PendingEntry existing = pending.get(seq);
        if (existing == null) {
            pending.put(seq, new PendingEntry(consumerSeq, now));
        } else {
            existing.since = now;
        }
        if (ackWait(seq) > 0) {
            nextAckCheckAt = Math.min(nextAckCheckAt, now + ackWait(seq) + ACK_WAIT_MARGIN);
        }
        return consumerSeq;
    }

    /**
     * Records that a delivery reached no subscriber, so that the attempt does not count. A pull consumer retries
     * immediately and a push consumer after the ack wait (NATS {@code didNotDeliver}).
     */
    void markUndelivered(long streamSeq) {
        if (pending.containsKey(streamSeq)) {
            redelivered.merge(streamSeq, -1, Integer::sum);
            if (config.isPull()) {
                redeliveryQueue.add(streamSeq);
            }
        }
    }

    /** Returns the message's ack wait in µs, which depends on its redelivery count if a backoff is configured. */
    private long ackWait(long streamSeq) {
        return ackWaitAfter(config.backoffNanos().isEmpty() ? 0 : redeliveryCount(streamSeq));
    }

    private long ackWaitAfter(int redeliveries) {
        List<Long> backoff = config.backoffNanos();
        return (backoff.isEmpty() ? config.ackWaitNanos() : backoff.get(Math.min(redeliveries, backoff.size() - 1)))
                / NANOS_PER_MICRO;
    }

    private int redeliveryCount(long streamSeq) {
        return Math.max(0, redelivered.getOrDefault(streamSeq, 0));
    }

    /** Returns the latest ack deadline of any pending message, or 0. */
    long latestAckDeadline() {
        long latestDeadline = 0;
        for (Map.Entry<Long, PendingEntry> entry : pending.entrySet()) {
            latestDeadline = Math.max(latestDeadline, entry.getValue().since + ackWait(entry.getKey()));
        }
        return latestDeadline;
    }

    // ---- acknowledgments

    /** Returns the pending message with the given stream sequence, or null. */
    @Nullable
    PendingMessage find(long streamSeq) {
        PendingEntry pendingEntry = pending.get(streamSeq);
        return pendingEntry == null
                ? null
                : new PendingMessage(
                        streamSeq,
                        pendingEntry.consumerSeq,
                        Math.max(1, redeliveryCount(streamSeq)),
                        pendingEntry.since);
    }

    /** Acknowledges a message. {@code consumerSeq} is the sequence of its delivery. */
    AckOutcome acknowledge(long streamSeq, long consumerSeq) {
        if (config.ackPolicy() == AckPolicy.NONE || streamSeq >= nextStreamSeq && !config.flowControl()) {
            return AckOutcome.IGNORED;
        }
        if (config.ackPolicy().isCumulative()) {
            if (consumerSeq <= ackFloorConsumerSeq || streamSeq <= ackFloorStreamSeq) {
                return AckOutcome.DUPLICATE;
            }
            ackFloorConsumerSeq = consumerSeq;
            ackFloorStreamSeq = streamSeq;
            pending.headMap(streamSeq + 1).clear();
            redelivered.headMap(streamSeq + 1).clear();
            redeliveryQueue.removeIf(seq -> seq <= streamSeq);
            listener.onAcknowledged(consumerSeq, streamSeq);
            return AckOutcome.SUBMITTED;
        }
        PendingEntry pendingEntry = pending.remove(streamSeq);
        long deliverySeq = pendingEntry == null ? consumerSeq : pendingEntry.consumerSeq;
        if (pendingEntry != null) {
            advanceAckFloor(deliverySeq, streamSeq);
        }
        redelivered.remove(streamSeq);
        redeliveryQueue.remove(streamSeq);
        listener.onAcknowledged(deliverySeq, streamSeq);
        return AckOutcome.SUBMITTED;
    }

    /** Advances the ack floors after a message has left the pending set (NATS {@code moveAckFloor}). */
    private void advanceAckFloor(long consumerSeq, long streamSeq) {
        if (pending.isEmpty()) {
            ackFloorConsumerSeq = nextConsumerSeq - 1;
            ackFloorStreamSeq = nextStreamSeq - 1;
        } else if (consumerSeq == ackFloorConsumerSeq + 1) {
            ackFloorConsumerSeq = consumerSeq;
            ackFloorStreamSeq = streamSeq;
            Map.Entry<Long, PendingEntry> next = pending.higherEntry(streamSeq);
            if (next != null) {
                ackFloorStreamSeq = next.getKey() - 1;
                ackFloorConsumerSeq = next.getValue().consumerSeq - 1;
            }
        }
    }

    /** Schedules a pending message for immediate or delayed redelivery. Returns false if it is not pending. */
    boolean nak(Acknowledgment ack, long now) {
        long seq = ack.streamSeq();
        PendingEntry pendingEntry = pending.get(seq);
        if (pendingEntry == null || ack.consumerSeq() <= ackFloorConsumerSeq || ack.consumerSeq() > nextConsumerSeq) {
            return false;
        }
        if (ack.delayMicros() > 0) {
            redeliveryQueue.remove(seq);
            pendingEntry.since = now - config.ackWaitNanos() / NANOS_PER_MICRO + ack.delayMicros();
            listener.onDelivered(pendingEntry.consumerSeq, seq, ack.deliveries(), pendingEntry.since);
            nextAckCheckAt = Math.min(nextAckCheckAt, now + NAK_CHECK_DELAY);
        } else {
            redeliveryQueue.add(seq);
        }
        return true;
    }

    /** Restarts the ack wait of a pending message. */
    void markInProgress(long streamSeq, long now) {
        PendingEntry pendingEntry = pending.get(streamSeq);
        if (pendingEntry != null) {
            pendingEntry.since = now;
            listener.onDelivered(pendingEntry.consumerSeq, streamSeq, 1, now);
        }
    }

    // ---- timers

    /** Returns the time at which to call {@link #checkPending}, or {@code NEVER}. */
    long deadline() {
        return nextAckCheckAt;
    }

    /**
     * Queues overdue messages for redelivery and drops those that have reached the delivery limit. Does nothing if the
     * consumer has no ack wait. This applies to the flow control ack policy and to the consumer of a mirror, because
     * the mirror itself requests any messages that it missed.
     */
    void checkPending(long now) {
        if (config.ackWaitNanos() == 0) {
            nextAckCheckAt = NEVER;
            return;
        }
        long nextCheckAt = now + ackWaitAfter(config.backoffNanos().size() - 1) + ACK_WAIT_MARGIN;
        LongList expired = new LongArrayList();
        for (Map.Entry<Long, PendingEntry> entry : pending.entrySet()) {
            long due = entry.getValue().since + ackWait(entry.getKey());
            if (due <= now || entry.getKey() < store.firstSeq()) {
                expired.add((long) entry.getKey());
            } else {
                nextCheckAt = Math.min(nextCheckAt, due);
            }
        }
        List<Long> overdue = new ArrayList<>();
        for (long seq : expired) {
            PendingEntry pendingEntry = pending.get(seq);
            if (pendingEntry != null && seq < store.firstSeq()) {
                acknowledge(seq, pendingEntry.consumerSeq);
            } else if (pendingEntry != null && !redeliveryQueue.contains(seq) && !dropIfMaxDeliveries(seq)) {
                overdue.add(seq);
                nextCheckAt = Math.min(nextCheckAt, now + ackWaitAfter(redeliveryCount(seq) + 1) + ACK_WAIT_MARGIN);
            }
        }
        redeliveryQueue.addAll(overdue);
        shiftTimestamps(overdue, now);
        nextAckCheckAt = pending.isEmpty() ? NEVER : nextCheckAt;
    }

    /**
     * Queues all pending messages for redelivery after the deliver subject has changed (NATS
     * {@code forceExpirePending}).
     */
    void expireAll(long now) {
        List<Long> expired = new ArrayList<>();
        for (long seq : List.copyOf(pending.keySet())) {
            if (!redeliveryQueue.contains(seq) && !dropIfMaxDeliveries(seq)) {
                expired.add(seq);
            }
        }
        redeliveryQueue.addAll(expired);
        shiftTimestamps(expired, now);
    }

    /**
     * Stops redelivery and returns true if the message has reached the delivery limit (NATS {@code hasMaxDeliveries}).
     * As in NATS, the check compares the redelivery count (at least 1) with the limit, so it triggers only for a limit
     * of one delivery. Higher limits are enforced at the next redelivery.
     */
    private boolean dropIfMaxDeliveries(long seq) {
        int count = Math.max(1, redeliveryCount(seq));
        if (config.maxDeliver() <= 0 || count < config.maxDeliver()) {
            return false;
        }
        if (count == config.maxDeliver()) {
            listener.onMaxDeliveriesExceeded(seq, count);
        }
        stopRedelivery(seq, count + 1);
        return true;
    }

    /** Shifts the timestamps of overdue messages by a common offset, so that they expire again in the same order. */
    private void shiftTimestamps(List<Long> overdue, long now) {
        long shift = 0;
        for (long seq : overdue) {
            PendingEntry pendingEntry = pending.get(seq);
            if (pendingEntry != null) {
                shift = shift == 0 ? now - pendingEntry.since : shift;
                pendingEntry.since += shift;
            }
        }
    }

    /** Removes a message from the pending set permanently. {@code count} is its number of deliveries plus one. */
    private void stopRedelivery(long seq, int count) {
        PendingEntry pendingEntry = pending.remove(seq);
        if (pendingEntry != null) {
            listener.onDelivered(pendingEntry.consumerSeq, seq, count, pendingEntry.since);
            advanceAckFloor(pendingEntry.consumerSeq, seq);
        }
        redelivered.put(seq, count - 1);
    }

    // ---- stream events

    /** Counts a new message that matches the filters. */
    void onStored(long seq) {
        numPending.onStored(seq);
    }

    /** Handles the removal of a matching message from the stream. */
    void onRemoved(StoredMessage message) {
        decrementNumPendingIfUndelivered(message.seq());
        clearStateOfRemovedMessage(message.seq());
    }

    /** Subtracts a removed message from the undelivered count if it had not been delivered. */
    void decrementNumPendingIfUndelivered(long seq) {
        if (seq >= nextStreamSeq) {
            numPending.decrement();
        }
    }

    /** Releases the pending or redelivery state of a removed message. */
    void clearStateOfRemovedMessage(long seq) {
        if (pending.containsKey(seq)) {
            terminateDeleted(seq);
        } else if (redelivered.remove(seq) != null) {
            listener.onAcknowledged(0, seq);
        }
    }

    /** Treats a deleted pending message as acknowledged and reports it. */
    private void terminateDeleted(long seq) {
        PendingMessage deleted = find(seq);
        if (deleted != null) {
            acknowledge(seq, deleted.consumerSeq());
            listener.onPendingDeleted(deleted);
        }
    }

    /**
     * Handles a purge of the given subjects (empty for all) and returns whether it affects this consumer. If the
     * consumer also reads other subjects, purged messages above the ack floor may stay pending until they are due for
     * redelivery.
     */
    boolean onPurged(String subjects) {
        boolean coversFilter =
                subjects.isEmpty() || filters.stream().anyMatch(filter -> Subjects.covers(subjects, filter));
        if (coversFilter) {
            StoredMessage firstRemaining =
                    store.next(store.firstSeq(), subjects.isEmpty() ? List.of() : List.of(subjects));
            purgeBelow(firstRemaining == null ? store.lastSeq() + 1 : firstRemaining.seq(), false);
        } else if (filters.isEmpty() || filters.stream().anyMatch(filter -> Subjects.covers(filter, subjects))) {
            purgeBelow(store.firstSeq(), true);
        } else {
            return false;
        }
        return true;
    }

    /** Drops all state below sequence {@code firstSeq} (NATS {@code purge}). */
    private void purgeBelow(long firstSeq, boolean includeInteriorDeletes) {
        nextStreamSeq = Math.max(nextStreamSeq, firstSeq);
        if (ackFloorStreamSeq < firstSeq) {
            ackFloorStreamSeq = firstSeq - 1;
            for (Map.Entry<Long, PendingEntry> entry : new TreeMap<>(pending).entrySet()) {
                long seq = entry.getKey();
                if (seq < firstSeq || (includeInteriorDeletes && store.get(seq) == null)) {
                    pending.remove(seq);
                    redelivered.remove(seq);
                    listener.onAcknowledged(entry.getValue().consumerSeq, seq);
                    ackFloorConsumerSeq = Math.max(ackFloorConsumerSeq, entry.getValue().consumerSeq);
                }
            }
        }
        if (pending.isEmpty()) {
            redelivered.clear();
            ackFloorConsumerSeq = nextConsumerSeq - 1;
            ackFloorStreamSeq = nextStreamSeq - 1;
        }
        redeliveryQueue.clear();
    }

    /** Returns the leader's state, including uncommitted changes. */
    ConsumerSnapshot snapshot() {
        SortedMap<Long, ConsumerState.Pending> copy = new TreeMap<>();
        pending.forEach((seq, pendingEntry) ->
                copy.put(seq, new ConsumerState.Pending(pendingEntry.consumerSeq, pendingEntry.since)));
        return new ConsumerSnapshot(
                lastConsumerSeq(),
                lastStreamSeq(),
                ackFloorConsumerSeq,
                ackFloorStreamSeq,
                copy,
                new TreeMap<>(redelivered));
    }
}
