package wavetank.core.api.stream;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.subject.SubjectTransform;

/** The origin of a mirror or source. {@code startTime} is {@link ApiTime#ZERO} if not set. */
public record StreamSource(
        String name,
        long startSeq,
        Instant startTime,
        String filterSubject,
        List<SubjectTransform> subjectTransforms,
        @Nullable ExternalStream external,
        @Nullable SourceConsumer consumer) {
    /** An existing consumer on the origin stream that delivers to the mirror or source. */
    public record SourceConsumer(String name, String deliverSubject) {}

    public StreamSource(
            String name,
            long startSeq,
            Instant startTime,
            String filterSubject,
            List<SubjectTransform> subjectTransforms,
            @Nullable ExternalStream external) {
        this(name, startSeq, startTime, filterSubject, subjectTransforms, external, null);
    }

    public static StreamSource of(String name) {
        return new StreamSource(name, 0, ApiTime.ZERO, "", List.of(), null);
    }
}
