package wavetank.core.api.stream;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.subject.SubjectTransform;

/**
 * The status of a mirror or source. {@code activeNanos} is the time since the last message from the origin, or −1 if
 * there was none.
 */
public record StreamSourceInfo(
        String name,
        @Nullable ExternalStream external,
        long lag,
        long activeNanos,
        @Nullable ApiError error,
        String filterSubject,
        List<SubjectTransform> subjectTransforms) {}
