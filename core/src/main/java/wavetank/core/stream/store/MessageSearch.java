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

/** Finds messages by their subjects and times (NATS {@code MultiLastSeqs}, {@code GetSeqFromTime}, {@code LoadLastMsg}). */
public final class MessageSearch {
    private final StreamStore store;
    private final WallClock clock;

    public MessageSearch(StreamStore store, WallClock clock) {
        this.store = store;
        this.clock = clock;
    }

    /** The sequence of the last message of each subject under the filters up to {@code upTo}, in order. */
    public static List<Long> lastSeqPerSubject(StreamStore store, List<String> filters, long upTo) {
        List<Long> last = new ArrayList<>();
        ObjectOpenHashSet<String> found = new ObjectOpenHashSet<>();
        long first = Math.max(1, store.firstSeq());
        for (long seq = Math.min(upTo, store.lastSeq()); seq >= first && found.size() < store.subjectCount(); seq--) {
            StoredMessage message = store.get(seq);
            if (message != null && found.add(message.subject()) && Subjects.matchesAny(filters, message.subject())) {
                last.add(seq);
            }
        }
        Collections.reverse(last);
        return last;
    }

    /** The last sequence under one of the filters, which may have wildcards; 0 if there is none. */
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

    /** How many messages each subject under the filter has; an empty filter asks for none. */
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

    /** The first sequence that was stored at that time or later; beyond the last if there is none. */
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

    /** Where a request for a message begins to look. */
    public long startSeq(ApiRequest.MessageGet get) {
        Instant since = get.startTime();
        return since == null ? get.seq() : firstSeqSince(since);
    }

    /** The message that is asked for, or null. */
    public @Nullable StoredMessage find(ApiRequest.MessageGet get) {
        if (!get.lastBySubject().isEmpty()) {
            return store.get(lastSeq(List.of(get.lastBySubject())));
        }
        long seq = startSeq(get);
        return get.nextBySubject().isEmpty() ? store.get(seq) : store.next(seq, List.of(get.nextBySubject()));
    }
}
