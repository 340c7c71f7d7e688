package wavetank.core.consumer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.kernel.WallClock;
import wavetank.core.stream.store.MessageSearch;
import wavetank.core.stream.store.StreamStore;

/**
 * The start position of a new consumer, derived from its deliver policy (NATS {@code selectStartingSeqNo}).
 *
 * @param nextSeq the first stream sequence to consider
 * @param lastPerSubject for the last-per-subject policy, the sequences to deliver first; normal delivery then
 *     continues at {@code resumeSeq}
 */
record StartSequence(long nextSeq, List<Long> lastPerSubject, long resumeSeq) {
    /** Selects the start position. An empty filter list matches all subjects. */
    static StartSequence select(ConsumerConfig config, StreamStore store, List<String> filters, WallClock clock) {
        MessageSearch search = new MessageSearch(store, clock);
        long firstSeq = Math.max(1, store.firstSeq());
        if (config.deliverPolicy() == DeliverPolicy.LAST_PER_SUBJECT
                && store.config().maxMsgsPerSubject() != 1) {
            List<Long> lastSeqs = MessageSearch.lastSeqPerSubject(store, filters, store.lastSeq());
            long next = lastSeqs.isEmpty() ? Math.max(firstSeq, store.lastSeq()) : lastSeqs.get(0);
            return new StartSequence(next, next < store.lastSeq() ? lastSeqs : List.of(), store.lastSeq() + 1);
        }
        long next =
                switch (config.deliverPolicy()) {
                    case ALL, LAST_PER_SUBJECT -> firstSeq;
                    case NEW -> store.lastSeq() + 1;
                    case LAST -> filters.isEmpty() ? store.lastSeq() : search.lastSeq(filters);
                    case BY_START_SEQUENCE -> config.optStartSeq();
                    case BY_START_TIME -> search.firstSeqSince(startTime(config));
                };
        boolean isPastEnd = next > store.lastSeq() + 1 && (config.direct() || config.optStartSeq() == 0);
        return new StartSequence(isPastEnd ? store.lastSeq() + 1 : Math.max(firstSeq, next), new ArrayList<>(), 0);
    }

    /** Returns a copy that starts at sequence 1. */
    StartSequence withNextSeqOne() {
        return new StartSequence(1, lastPerSubject, resumeSeq);
    }

    /**
     * Returns the error text if the consumer may not be reset to {@code seq}, or an empty string (NATS
     * {@code resetStartingSeqLocked}).
     */
    static String validateReset(ConsumerConfig config, StreamStore store, WallClock clock, long seq) {
        if (seq == 0) {
            return "";
        }
        return switch (config.deliverPolicy()) {
            case ALL -> "";
            case BY_START_SEQUENCE -> seq < config.optStartSeq() ? "below start seq" : "";
            case BY_START_TIME ->
                seq < new MessageSearch(store, clock).firstSeqSince(startTime(config)) ? "below start time" : "";
            default -> "not allowed";
        };
    }

    private static Instant startTime(ConsumerConfig config) {
        return Objects.requireNonNull(config.optStartTime(), config.name());
    }
}
