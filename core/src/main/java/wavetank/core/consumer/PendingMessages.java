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
 * What a consumer's leader has given out and what comes next: ahead of the replicated state by all that is not committed yet (NATS {@code getNextMsg},
 * {@code processAckMsg}, {@code processNak}, {@code checkPending}). Times are virtual µs.
 */
final class PendingMessages {
    /** NATS {@code ackWaitDelay}: lets several run out together. */
    private static final long ACK_WAIT_SLACK = MILLISECOND;

    private static final long NAK_CHECK_DELAY = 10 * MILLISECOND;

    /** What follows for the group and for those who listen. */
    interface ChangeListener {
        void onDelivered(long consumerSeq, long streamSeq, int count, long timeMicros);

        void onAcknowledged(long consumerSeq, long streamSeq);

        void onSkipped(long nextSeq);

        /** A message has been given out {@code deliveries} times, which is all it may be. */
        void onMaxDeliveriesExceeded(long streamSeq, int deliveries);

        /** An open message has left the stream. */
        void onPendingDeleted(PendingMessage message);
    }

    /** A message that is to be given out for the {@code count}-th time. */
    record NextMessage(StoredMessage message, int count) {}

    /** A message that waits for its acknowledgment. */
    record PendingMessage(long streamSeq, long consumerSeq, int deliveries, long since) {}

    private static final class PendingEntry {
        final long consumerSeq;
        long since;

        PendingEntry(long consumerSeq, long since) {
            this.consumerSeq = consumerSeq;
            this.since = since;
        }
    }

    /** What becomes of an acknowledgment. */
    enum AckOutcome {
        /** It means nothing here. */
        IGNORED,
        /** It says what is known already. */
        DUPLICATE,
        /** The group is told. */
        SUBMITTED
    }

    private final StreamStore store;
    private final ChangeListener listener;
    private ConsumerConfig config;
    private List<String> filters;

    private long nextStreamSeq;
    private long nextConsumerSeq;
    private long floorConsumer;
    private long floorStream;
    private final NavigableMap<Long, PendingEntry> pending = new TreeMap<>();

    /** How often messages have been given out again. */
    private final SortedMap<Long, Integer> redelivered = new TreeMap<>();

    /** To be given out again, in that order. */
    private final LongLinkedOpenHashSet redeliveryQueue = new LongLinkedOpenHashSet(1);

    /** What is left of a start with the last message of each subject; behind it all messages from {@link #resumeAt} on. */
    private final List<Long> lastPerSubject = new ArrayList<>();

    private long resumeAt;

    private final NumPendingCounter numPending;

    /** When some acknowledgment may be overdue, or never. */
    private long checkAt = NEVER;

    PendingMessages(StreamStore store, ConsumerConfig config, List<String> filters, ChangeListener listener) {
        this.store = store;
        this.config = config;
        this.filters = filters;
        this.listener = listener;
        this.numPending = new NumPendingCounter(store, config, filters);
    }

    // ---- where it begins

    /** Goes on where the group is. What is open is looked at now: the time that it has been open counts. */
    void restore(ConsumerState state, long now) {
        nextStreamSeq = state.deliveredStream() + 1;
        nextConsumerSeq = state.deliveredConsumer() + 1;
        floorConsumer = state.floorConsumer();
        floorStream = state.floorStream();
        pending.clear();
        state.pending().forEach((seq, p) -> pending.put(seq, new PendingEntry(p.consumerSeq(), p.timeMicros())));
        redelivered.clear();
        redelivered.putAll(state.redelivered());
        redeliveryQueue.clear();
        lastPerSubject.clear();
        checkAt = pending.isEmpty() ? NEVER : now;
        recount();
    }

    /** All up to there is acknowledged, or lies before where the consumer has begun. */
    long floorStream() {
        return floorStream;
    }

    /** It has not begun yet, and does so there. */
    void startAt(StartSequence start) {
        nextStreamSeq = start.nextSeq();
        floorStream = nextStreamSeq - 1;
        lastPerSubject.addAll(start.lastPerSubject());
        resumeAt = start.resumeAt();
        recount();
    }

    void update(ConsumerConfig newConfig, List<String> newFilters, long now) {
        if (newConfig.ackWaitNanos() != config.ackWaitNanos() && checkAt != NEVER) {
            checkAt = now + 100 * MILLISECOND;
        }
        config = newConfig;
        filters = newFilters;
        numPending.update(newConfig, newFilters, nextStreamSeq);
    }

    // ---- what there is to see

    int size() {
        return pending.size();
    }

    /** How many have been given out more than once; none where that is not allowed. */
    int redeliveredCount() {
        return config.maxDeliver() == 1 ? 0 : redelivered.size();
    }

    long lastStreamSeq() {
        return nextStreamSeq - 1;
    }

    long lastConsumerSeq() {
        return nextConsumerSeq - 1;
    }

    /** Messages that are still to come for the first time. */
    long numPending() {
        return numPending.get(nextStreamSeq);
    }

    /** The same, put right; see {@link NumPendingCounter#getChecked}. */
    long checkedNumPending() {
        return numPending.getChecked(nextStreamSeq);
    }

    /** They are counted anew. */
    void recount() {
        numPending.recount(nextStreamSeq);
    }

    /** Messages that wait to be given out again. */
    int redeliveryQueueSize() {
        return redeliveryQueue.size();
    }

    boolean isFull() {
        return config.ackPolicy() != AckPolicy.NONE
                && config.maxAckPending() > 0
                && pending.size() >= config.maxAckPending();
    }

    boolean needsAck(long streamSeq) {
        boolean isUnacked = streamSeq > floorStream
                && (config.ackPolicy() != AckPolicy.EXPLICIT
                        || streamSeq >= nextStreamSeq
                        || pending.containsKey(streamSeq));
        return isUnacked || redelivered.containsKey(streamSeq);
    }

    // ---- what comes next

    /** The message that is to be given out now, or null: there is none, or too many are open. */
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
            nextStreamSeq = resumeAt;
            listener.onSkipped(resumeAt - 1);
        }
        if (message == null) {
            return null; // whoever asks next gets the next one
        }
        numPending.decrement();
        return new NextMessage(message, 1);
    }

    /** Nobody wanted it: it comes next again. */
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

    /** A message goes out; returns its sequence in the consumer. */
    long markDelivered(NextMessage next, long now) {
        long seq = next.message().seq();
        long consumerSeq = nextConsumerSeq++;
        boolean needsNoAck = config.ackPolicy() == AckPolicy.NONE;
        if (needsNoAck) { // before anybody hears of it: whose stream keeps what is wanted asks at once
            floorConsumer = consumerSeq;
            floorStream = seq;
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
            checkAt = Math.min(checkAt, now + ackWait(seq) + ACK_WAIT_SLACK);
        }
        return consumerSeq;
    }

    /** It did not reach anybody, and the try does not count: at once again for who asks, for who listens when its acknowledgment is overdue (NATS {@code didNotDeliver}). */
    void markUndelivered(long streamSeq) {
        if (pending.containsKey(streamSeq)) {
            redelivered.merge(streamSeq, -1, Integer::sum);
            if (config.isPull()) {
                redeliveryQueue.add(streamSeq);
            }
        }
    }

    /** How long an acknowledgment may take: the longer, the more often the message has been given out, where a back-off says so. */
    private long ackWait(long streamSeq) {
        return ackWaitAfter(config.backoffNanos().isEmpty() ? 0 : redeliveryCount(streamSeq));
    }

    private long ackWaitAfter(int redeliveries) {
        List<Long> backoff = config.backoffNanos();
        return (backoff.isEmpty() ? config.ackWaitNanos() : backoff.get(Math.min(redeliveries, backoff.size() - 1)))
                / NANOS_PER_MICRO;
    }

    /** How often it has been given out again. */
    private int redeliveryCount(long streamSeq) {
        return Math.max(0, redelivered.getOrDefault(streamSeq, 0));
    }

    /** Until when somebody may be at work at one of them, or 0. */
    long busyUntil() {
        long until = 0;
        for (Map.Entry<Long, PendingEntry> entry : pending.entrySet()) {
            until = Math.max(until, entry.getValue().since + ackWait(entry.getKey()));
        }
        return until;
    }

    // ---- what clients say

    /** What is known of an open message, or null. */
    @Nullable
    PendingMessage find(long streamSeq) {
        PendingEntry entryState = pending.get(streamSeq);
        return entryState == null
                ? null
                : new PendingMessage(
                        streamSeq, entryState.consumerSeq, Math.max(1, redeliveryCount(streamSeq)), entryState.since);
    }

    /** A client is done with a message; {@code consumerSeq} as it was given out with. */
    AckOutcome acknowledge(long streamSeq, long consumerSeq) {
        if (config.ackPolicy() == AckPolicy.NONE || streamSeq >= nextStreamSeq && !config.flowControl()) {
            return AckOutcome.IGNORED;
        }
        if (config.ackPolicy().isCumulative()) {
            if (consumerSeq <= floorConsumer || streamSeq <= floorStream) {
                return AckOutcome.DUPLICATE;
            }
            floorConsumer = consumerSeq;
            floorStream = streamSeq;
            pending.headMap(streamSeq + 1).clear();
            redelivered.headMap(streamSeq + 1).clear();
            redeliveryQueue.removeIf(seq -> seq <= streamSeq);
            listener.onAcknowledged(consumerSeq, streamSeq);
            return AckOutcome.SUBMITTED;
        }
        PendingEntry entryState = pending.remove(streamSeq);
        long deliverySeq = entryState == null ? consumerSeq : entryState.consumerSeq;
        if (entryState != null) {
            advanceAckFloor(deliverySeq, streamSeq);
        }
        redelivered.remove(streamSeq);
        redeliveryQueue.remove(streamSeq);
        listener.onAcknowledged(deliverySeq, streamSeq);
        return AckOutcome.SUBMITTED;
    }

    /** NATS {@code moveAckFloor}. */
    private void advanceAckFloor(long consumerSeq, long streamSeq) {
        if (pending.isEmpty()) {
            floorConsumer = nextConsumerSeq - 1;
            floorStream = nextStreamSeq - 1;
        } else if (consumerSeq == floorConsumer + 1) {
            floorConsumer = consumerSeq;
            floorStream = streamSeq;
            Map.Entry<Long, PendingEntry> next = pending.higherEntry(streamSeq);
            if (next != null) {
                floorStream = next.getKey() - 1;
                floorConsumer = next.getValue().consumerSeq - 1;
            }
        }
    }

    /** A client wants an open message again: at once, or later. False if it is not open. */
    boolean nak(Acknowledgment ack, long now) {
        long seq = ack.streamSeq();
        PendingEntry entryState = pending.get(seq);
        if (entryState == null || ack.consumerSeq() <= floorConsumer || ack.consumerSeq() > nextConsumerSeq) {
            return false;
        }
        if (ack.delayMicros() > 0) {
            redeliveryQueue.remove(seq);
            entryState.since = now - config.ackWaitNanos() / NANOS_PER_MICRO + ack.delayMicros();
            listener.onDelivered(entryState.consumerSeq, seq, ack.deliveries(), entryState.since);
            checkAt = Math.min(checkAt, now + NAK_CHECK_DELAY);
        } else {
            redeliveryQueue.add(seq);
        }
        return true;
    }

    /** A client needs more time. */
    void markInProgress(long streamSeq, long now) {
        PendingEntry entryState = pending.get(streamSeq);
        if (entryState != null) {
            entryState.since = now;
            listener.onDelivered(entryState.consumerSeq, streamSeq, 1, now);
        }
    }

    // ---- time

    /** When {@link #checkPending} must be called, or never. */
    long deadline() {
        return checkAt;
    }

    /** Finds open messages whose acknowledgments do not come, and has them given out again, or gives them up. None is overdue where flow control acknowledges, or a copy that asks anew for what it misses. */
    void checkPending(long now) {
        if (config.ackWaitNanos() == 0) {
            checkAt = NEVER;
            return;
        }
        long next = now + ackWaitAfter(config.backoffNanos().size() - 1) + ACK_WAIT_SLACK;
        LongList expired = new LongArrayList();
        for (Map.Entry<Long, PendingEntry> entry : pending.entrySet()) {
            long due = entry.getValue().since + ackWait(entry.getKey());
            if (due <= now || entry.getKey() < store.firstSeq()) {
                expired.add((long) entry.getKey());
            } else {
                next = Math.min(next, due);
            }
        }
        List<Long> overdue = new ArrayList<>();
        for (long seq : expired) {
            PendingEntry entryState = pending.get(seq);
            if (entryState != null && seq < store.firstSeq()) {
                acknowledge(seq, entryState.consumerSeq);
            } else if (entryState != null && !redeliveryQueue.contains(seq) && !dropIfMaxDeliveries(seq)) {
                overdue.add(seq);
                next = Math.min(next, now + ackWaitAfter(redeliveryCount(seq) + 1) + ACK_WAIT_SLACK);
            }
        }
        redeliveryQueue.addAll(overdue);
        shiftTimestamps(overdue, now);
        checkAt = pending.isEmpty() ? NEVER : next;
    }

    /** All that is open is given out again: somebody else listens now (NATS {@code forceExpirePending}). */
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

    /** NATS {@code hasMaxDeliveries}, which knows of those that are given out once only; the others are found out when their turn comes. */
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

    /** They keep their distances: whatever is not given out again by then is overdue in the same order. */
    private void shiftTimestamps(List<Long> overdue, long now) {
        long shift = 0;
        for (long seq : overdue) {
            PendingEntry entryState = pending.get(seq);
            if (entryState != null) {
                shift = shift == 0 ? now - entryState.since : shift;
                entryState.since += shift;
            }
        }
    }

    /** It is not given out again; {@code count}: one more than it was. */
    private void stopRedelivery(long seq, int count) {
        PendingEntry entryState = pending.remove(seq);
        if (entryState != null) {
            listener.onDelivered(entryState.consumerSeq, seq, count, entryState.since);
            advanceAckFloor(entryState.consumerSeq, seq);
        }
        redelivered.put(seq, count - 1);
    }

    // ---- what happens to the stream

    /** It has a new message that is for this consumer. */
    void onStored(long seq) {
        numPending.onStored(seq);
    }

    /** One of its messages is gone. */
    void onRemoved(StoredMessage message) {
        discountRemoved(message.seq());
        releaseRemoved(message.seq());
    }

    /** The message need not be waited for. */
    void discountRemoved(long seq) {
        if (seq >= nextStreamSeq) {
            numPending.decrement();
        }
    }

    /** Nor need it be acknowledged. */
    void releaseRemoved(long seq) {
        if (pending.containsKey(seq)) {
            terminateDeleted(seq);
        } else if (redelivered.remove(seq) != null) {
            listener.onAcknowledged(0, seq);
        }
    }

    /** An open message is no more, which is as good as an acknowledgment. */
    private void terminateDeleted(long seq) {
        PendingMessage deleted = find(seq);
        if (deleted != null) {
            acknowledge(seq, deleted.consumerSeq());
            listener.onPendingDeleted(deleted);
        }
    }

    /**
     * Many messages of these subjects may be gone, empty = of all. Returns whether that changes anything. What is open above the floor stays open when the consumer reads other
     * subjects, too, until it is to be given out again.
     */
    boolean onPurged(String subjects) {
        boolean coversFilter =
                subjects.isEmpty() || filters.stream().anyMatch(filter -> Subjects.covers(subjects, filter));
        if (coversFilter) {
            StoredMessage first = store.next(store.firstSeq(), subjects.isEmpty() ? List.of() : List.of(subjects));
            purgeBelow(first == null ? store.lastSeq() + 1 : first.seq(), false);
        } else if (filters.isEmpty() || filters.stream().anyMatch(filter -> Subjects.covers(filter, subjects))) {
            purgeBelow(store.firstSeq(), true);
        } else {
            return false;
        }
        return true;
    }

    /** NATS {@code purge}: nothing is left for this consumer before {@code first}. */
    private void purgeBelow(long first, boolean includeInteriorDeletes) {
        nextStreamSeq = Math.max(nextStreamSeq, first);
        if (floorStream < first) {
            floorStream = first - 1;
            for (Map.Entry<Long, PendingEntry> entry : new TreeMap<>(pending).entrySet()) {
                long seq = entry.getKey();
                if (seq < first || (includeInteriorDeletes && store.get(seq) == null)) {
                    pending.remove(seq);
                    redelivered.remove(seq);
                    listener.onAcknowledged(entry.getValue().consumerSeq, seq);
                    floorConsumer = Math.max(floorConsumer, entry.getValue().consumerSeq);
                }
            }
        }
        if (pending.isEmpty()) {
            redelivered.clear();
            floorConsumer = nextConsumerSeq - 1;
            floorStream = nextStreamSeq - 1;
        }
        redeliveryQueue.clear();
    }

    /** As the leader sees it. */
    ConsumerSnapshot snapshot() {
        SortedMap<Long, ConsumerState.Pending> copy = new TreeMap<>();
        pending.forEach((seq, entryState) ->
                copy.put(seq, new ConsumerState.Pending(entryState.consumerSeq, entryState.since)));
        return new ConsumerSnapshot(
                lastConsumerSeq(), lastStreamSeq(), floorConsumer, floorStream, copy, new TreeMap<>(redelivered));
    }
}
