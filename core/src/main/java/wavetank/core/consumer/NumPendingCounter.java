package wavetank.core.consumer;

import java.util.List;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.stream.store.MessageSearch;
import wavetank.core.stream.store.StreamStore;

/**
 * The number of messages that a consumer has not yet delivered (NATS {@code npc}). As in nats-server, it is adjusted
 * incrementally as messages are stored, delivered and removed, so it can drift from the true number in the store. Each
 * {@code nextSeq} parameter is the first undelivered stream sequence.
 */
final class NumPendingCounter {
    /** Value of {@link #count} that triggers a recount on the next read. */
    private static final long UNCOUNTED = Long.MIN_VALUE;

    private final StreamStore store;
    private List<String> filters;

    /** Whether recounts include only the last message of each subject (NATS {@code calculateNumPending}). */
    private boolean countsLastPerSubject;

    /**
     * The number of undelivered messages. It can be negative if the consumer was notified of more removed messages than
     * stored ones.
     */
    private long count = UNCOUNTED;

    /** The stream's last sequence at the last recount (NATS {@code npf}). */
    private long lastSeqAtRecount;

    NumPendingCounter(StreamStore store, ConsumerConfig config, List<String> filters) {
        this.store = store;
        this.filters = filters;
        this.countsLastPerSubject = countsLastPerSubject(config);
    }

    private static boolean countsLastPerSubject(ConsumerConfig config) {
        return config.deliverPolicy() == DeliverPolicy.LAST_PER_SUBJECT;
    }

    void update(ConsumerConfig config, List<String> newFilters, long nextSeq) {
        boolean filtersChanged = !newFilters.equals(filters);
        filters = newFilters;
        countsLastPerSubject = countsLastPerSubject(config);
        if (filtersChanged) {
            recountFrom(nextSeq);
        }
    }

    /**
     * Invalidates the count. The recount is deferred to the next read. With the last-per-subject policy it runs
     * immediately, because a message stored in the meantime would change the result.
     */
    void invalidate(long nextSeq) {
        count = UNCOUNTED;
        if (countsLastPerSubject) {
            recountFrom(nextSeq);
        }
    }

    private void recountFrom(long nextSeq) {
        lastSeqAtRecount = store.lastSeq();
        count = countsLastPerSubject
                ? MessageSearch.lastSeqPerSubject(store, filters, lastSeqAtRecount).stream()
                        .filter(seq -> seq >= nextSeq)
                        .count()
                : store.countFrom(nextSeq, filters);
    }

    long get(long nextSeq) {
        if (count == UNCOUNTED) {
            recountFrom(nextSeq);
        }
        return Math.max(0, count);
    }

    /**
     * Returns the count, limited to the number of messages in the stream and to the number of sequences from
     * {@code nextSeq} to the stream's end. The limits are needed because new messages may have been counted twice (NATS
     * {@code checkNumPending}).
     */
    long getCapped(long nextSeq) {
        long last = store.lastSeq();
        if (nextSeq > last) {
            count = 0;
        } else if (get(nextSeq) > 0) {
            count = Math.min(count, Math.min(store.messages(), last - nextSeq + 1));
        }
        return get(nextSeq);
    }

    /** Counts a new matching message. */
    void onStored(long seq) {
        count += count == UNCOUNTED || seq <= lastSeqAtRecount ? 0 : 1;
    }

    /** Subtracts a message that was delivered or removed. */
    void decrement() {
        count -= count == UNCOUNTED ? 0 : 1;
    }

    /** Adds back a message that was requeued. */
    void increment() {
        count += count == UNCOUNTED ? 0 : 1;
    }

    /** Sets the count to zero after the consumer has reached the end of the stream. */
    void setZero() {
        count = 0;
    }
}
