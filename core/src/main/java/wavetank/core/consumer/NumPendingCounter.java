package wavetank.core.consumer;

import java.util.List;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.stream.store.MessageSearch;
import wavetank.core.stream.store.StreamStore;

/**
 * How many messages of its stream a consumer has not given out yet, as the real server keeps count: of what it hears, not of what there is (NATS {@code npc}). {@code next}: the
 * sequence from which on it has given out none.
 */
final class NumPendingCounter {
    /** Of {@link #count}: to be counted. */
    private static final long UNCOUNTED = Long.MIN_VALUE;

    private final StreamStore store;
    private List<String> filters;

    /** Whether it counts only the last message of each subject, always (NATS {@code calculateNumPending}). */
    private boolean countsLastPerSubject;

    /** Below 0 when more messages have left the stream than it has heard of. */
    private long count = UNCOUNTED;

    /** The stream's last sequence when they were counted (NATS {@code npf}). */
    private long countedTo;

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
            countFrom(nextSeq);
        }
    }

    /** Counts anew. Mostly, this is as good when somebody asks; not where a message that comes until then would take the place of one that counts now. */
    void recount(long nextSeq) {
        count = UNCOUNTED;
        if (countsLastPerSubject) {
            countFrom(nextSeq);
        }
    }

    private void countFrom(long nextSeq) {
        countedTo = store.lastSeq();
        count = countsLastPerSubject
                ? MessageSearch.lastSeqPerSubject(store, filters, countedTo).stream()
                        .filter(seq -> seq >= nextSeq)
                        .count()
                : store.pending(nextSeq, filters);
    }

    long get(long nextSeq) {
        if (count == UNCOUNTED) {
            countFrom(nextSeq);
        }
        return Math.max(0, count);
    }

    /** The same, put right: new messages that the consumer has not come to yet may count twice (NATS {@code checkNumPending}). */
    long getChecked(long nextSeq) {
        long last = store.lastSeq();
        if (nextSeq > last) {
            count = 0;
        } else if (get(nextSeq) > 0) {
            count = Math.min(count, Math.min(store.messages(), last - nextSeq + 1));
        }
        return get(nextSeq);
    }

    /** The stream has a new message for the consumer. */
    void onStored(long seq) {
        count += count == UNCOUNTED || seq <= countedTo ? 0 : 1;
    }

    /** One of them has been given out, or has left the stream. */
    void decrement() {
        count -= count == UNCOUNTED ? 0 : 1;
    }

    /** One that was given out has been put back. */
    void increment() {
        count += count == UNCOUNTED ? 0 : 1;
    }

    /** The consumer has found that there are none. */
    void setZero() {
        count = 0;
    }
}
