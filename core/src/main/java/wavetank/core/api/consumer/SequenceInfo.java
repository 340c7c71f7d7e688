package wavetank.core.api.consumer;

import java.time.Instant;
import wavetank.core.api.common.ApiTime;

/**
 * A consumer position as a pair of consumer and stream sequences. {@code lastActive} is {@link ApiTime#ZERO} if the
 * position has never advanced.
 */
public record SequenceInfo(long consumerSeq, long streamSeq, Instant lastActive) {
    public static final SequenceInfo NONE = new SequenceInfo(0, 0, ApiTime.ZERO);
}
