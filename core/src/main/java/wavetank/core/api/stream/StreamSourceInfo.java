package wavetank.core.api.stream;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.subject.SubjectTransform;

/** How a mirror or source is doing. {@code activeNanos} −1 = never heard of. */
public record StreamSourceInfo(
        String name,
        @Nullable ExternalStream external,
        long lag,
        long activeNanos,
        @Nullable ApiError error,
        String filterSubject,
        List<SubjectTransform> subjectTransforms) {}
