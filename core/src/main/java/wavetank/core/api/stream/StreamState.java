package wavetank.core.api.stream;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;

/**
 * The message counts and sequence range of a stream.
 *
 * @param bytes stored size, including record overhead
 * @param firstTs time of the first message, or {@link ApiTime#ZERO} if the stream is empty
 * @param subjects message count per subject; empty unless requested
 * @param deleted deleted sequences between the first and the last; empty unless requested
 */
public record StreamState(
        long messages,
        long bytes,
        long firstSeq,
        Instant firstTs,
        long lastSeq,
        Instant lastTs,
        int numSubjects,
        SortedMap<String, Long> subjects,
        int numDeleted,
        List<Long> deleted,
        @Nullable LostData lost,
        int consumerCount) {
    public static final StreamState EMPTY = new StreamState(
            0, 0, 0, ApiTime.ZERO, 0, ApiTime.ZERO, 0, Collections.emptySortedMap(), 0, List.of(), null, 0);

    public StreamState withConsumerCount(int count) {
        return with(subjects, count);
    }

    public StreamState withSubjects(SortedMap<String, Long> counts) {
        return with(counts, consumerCount);
    }

    private StreamState with(SortedMap<String, Long> counts, int consumers) {
        return new StreamState(
                messages,
                bytes,
                firstSeq,
                firstTs,
                lastSeq,
                lastTs,
                numSubjects,
                counts,
                numDeleted,
                deleted,
                lost,
                consumers);
    }
}
