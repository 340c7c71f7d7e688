package wavetank.core.stream.store;

import it.unimi.dsi.fastutil.objects.ObjectOpenHashSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.subject.Subjects;
import wavetank.core.kernel.WallClock;

/**
 * Queries that find stored messages by subject and time (NATS {@code MultiLastSeqs}, {@code GetSeqFromTime},
 * {@code LoadLastMsg}).
 */
public final class MessageSearch {
    private final StreamStore store;
    private final WallClock clock;

    public MessageSearch(StreamStore store, WallClock clock) {
        this.store = store;
        this.clock = clock;
    }

    /**
     * Returns the last sequence at or below {@code upTo} of each subject that matches the filters, in ascending order.
     */
    public static List<Long> lastSeqPerSubject(StreamStore store, List<String> filters, long upTo) {
        List<Long> lastSeqs = new ArrayList<>();
        ObjectOpenHashSet<String> seenSubjects = new ObjectOpenHashSet<>();
        long first = Math.max(1, store.firstSeq());
        for (long seq = Math.min(upTo, store.lastSeq());
                seq >= first && seenSubjects.size() < store.subjectCount();
                seq--) {
            StoredMessage message = store.get(seq);
            if (message != null
                    && seenSubjects.add(message.subject())
                    && Subjects.matchesAny(filters, message.subject())) {
                lastSeqs.add(seq);
            }
        }
        Collections.reverse(lastSeqs);
        return lastSeqs;
    }

    /**
     * Returns the last sequence that matches any of the filters, which may contain wildcards, or 0 if there is none.
     */
    public long lastSeq(List<String> filters) {
        if (filters.size() == 1 && !Subjects.hasWildcards(filters.get(0))) {
            return store.lastSeqOf(filters.get(0));
        }
        for (long seq = store.lastSeq(); seq >= Math.max(1, store.firstSeq()); seq--) {
            StoredMessage message = store.get(seq);
            if (message != null && Subjects.matchesAny(filters, message.subject())) {
                return seq;
            }
        }
        return 0;
    }

    /** Returns the message count of each subject that matches the filter. An empty filter matches nothing. */
    SortedMap<String, Long> countBySubject(String filter) {
        SortedMap<String, Long> counts = new TreeMap<>();
        for (long seq = Math.max(1, store.firstSeq()); !filter.isEmpty() && seq <= store.lastSeq(); seq++) {
            StoredMessage message = store.get(seq);
            if (message != null && Subjects.matches(filter, message.subject())) {
                counts.merge(message.subject(), 1L, Long::sum);
            }
        }
        return counts;
    }

    /** Returns the first sequence stored at or after the given time, or the last sequence plus one if there is none. */
    public long firstSeqSince(Instant time) {
        long micros = clock.micros(time);
        for (long seq = Math.max(1, store.firstSeq()); seq <= store.lastSeq(); seq++) {
            StoredMessage message = store.get(seq);
            if (message != null && message.timeMicros() >= micros) {
                return seq;
            }
        }
        return store.lastSeq() + 1;
    }

    /** Returns the sequence at which the search for a get request starts. */
    public long startSeq(ApiRequest.MessageGet request) {
        Instant since = request.startTime();
        return since == null ? request.seq() : firstSeqSince(since);
    }

    /** Returns the requested message, or null if there is none. */
    public @Nullable StoredMessage find(ApiRequest.MessageGet request) {
        if (!request.lastBySubject().isEmpty()) {
            return store.get(lastSeq(List.of(request.lastBySubject())));
        }
        long seq = startSeq(request);
        return request.nextBySubject().isEmpty() ? store.get(seq) : store.next(seq, List.of(request.nextBySubject()));
    }
}
