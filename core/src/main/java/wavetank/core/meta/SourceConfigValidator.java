package wavetank.core.meta;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.stream.ExternalStream;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.subject.SubjectMapping;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.core.api.subject.Subjects;

/**
 * Validates a stream's mirror, source, subject transform and republish settings (NATS {@code checkStreamCfg}). An
 * upstream is a stream that is mirrored or sourced.
 */
final class SourceConfigValidator {
    /** Lookup of the streams in one account. */
    interface StreamLookup {
        /** Returns a stream's configuration, or null if the stream does not exist. */
        @Nullable
        StreamConfig find(String name);
    }

    private static final ApiError CYCLE_ERROR = ApiErrors.streamInvalidConfig("detected cycle");

    /** The error names and codes, which differ between mirrors and sources. */
    private record ErrorCodes(
            String name,
            int invalidSourceCode,
            int invalidTransformCode,
            ApiError transformsWithFilterError,
            ApiError overlapError) {}

    private static final ErrorCodes MIRROR = new ErrorCodes(
            "mirror",
            10151,
            10154,
            new ApiError(
                    400, 10150, "mirror with multiple subject transforms cannot also have a single subject filter"),
            new ApiError(400, 10152, "mirror subject filters can not overlap"));

    private static final ErrorCodes SOURCE = new ErrorCodes(
            "source",
            10145,
            10146,
            ApiErrors.SOURCE_MULTIPLE_FILTERS_NOT_ALLOWED,
            ApiErrors.SOURCE_OVERLAPPING_SUBJECT_FILTERS);

    private SourceConfigValidator() {}

    /**
     * Returns the first error in the mirror and source settings, or null.
     *
     * @param pedantic see {@link PedanticValidator}
     */
    static @Nullable ApiError upstreamsError(StreamConfig config, boolean pedantic, StreamLookup streams) {
        StreamSource mirror = config.mirror();
        ApiError error = mirror == null ? null : mirrorError(config, mirror, pedantic, streams);
        error = error == null ? sourcesError(config, streams) : error;
        error = error == null ? externalPrefixesError(config, streams) : error;
        return error == null && hasCycle(config, streams) ? CYCLE_ERROR : error;
    }

    static @Nullable ApiError transformError(StreamConfig config) {
        return transformError(config.subjectTransform(), "stream", 10155, 10156);
    }

    private static @Nullable ApiError mirrorError(
            StreamConfig config, StreamSource mirror, boolean pedantic, StreamLookup streams) {
        if (config.firstSeq() > 0) {
            return ApiErrors.MIRROR_WITH_FIRST_SEQ;
        }
        if (!config.subjects().isEmpty()) {
            return ApiErrors.MIRROR_WITH_SUBJECTS;
        }
        if (!config.sources().isEmpty()) {
            return ApiErrors.MIRROR_WITH_SOURCES;
        }
        if (config.allowMsgCounter()) {
            return ApiErrors.MIRROR_WITH_COUNTERS;
        }
        if (config.allowAtomic()) {
            return ApiErrors.MIRROR_WITH_ATOMIC_PUBLISH;
        }
        if (config.allowBatched()) {
            return ApiErrors.MIRROR_WITH_BATCH_PUBLISH;
        }
        if (config.allowMsgSchedules()) {
            return ApiErrors.MIRROR_WITH_MSG_SCHEDULES;
        }
        if (!hasValidConsumer(mirror)) {
            return ApiErrors.MIRROR_CONSUMER_INVALID;
        }
        if (hasFilterAndTransforms(mirror)) {
            return MIRROR.transformsWithFilterError;
        }
        if (config.subjectDeleteMarkerTtlNanos() > 0) {
            return ApiErrors.streamInvalidConfig("subject delete markers forbidden on mirrors");
        }
        ApiError error = mirrorTransformsError(mirror.subjectTransforms());
        return error != null || mirror.external() != null
                ? error
                : mirrorUpstreamError(config, mirror, pedantic, streams);
    }

    private static @Nullable ApiError mirrorUpstreamError(
            StreamConfig config, StreamSource mirror, boolean pedantic, StreamLookup streams) {
        if (!hasValidName(mirror)) {
            return ApiErrors.MIRROR_INVALID_STREAM_NAME;
        }
        if (hasLowerMaxMsgSizeThan(config, mirror, streams)) {
            return ApiErrors.MIRROR_MAX_MESSAGE_SIZE_TOO_BIG;
        }
        StreamConfig upstream = streams.find(mirror.name());
        return pedantic && upstream != null ? PedanticValidator.mirrorError(config, upstream) : null;
    }

    private static @Nullable ApiError sourcesError(StreamConfig config, StreamLookup streams) {
        if (!config.sources().isEmpty() && config.allowMsgSchedules()) {
            return ApiErrors.SOURCE_WITH_MSG_SCHEDULES;
        }
        Set<StreamSource> seen = new HashSet<>();
        Set<List<String>> consumers = new HashSet<>();
        for (StreamSource source : config.sources()) {
            if (!hasValidName(source)) {
                return ApiErrors.SOURCE_INVALID_STREAM_NAME;
            }
            if (!seen.add(identityOf(source))) {
                return ApiErrors.SOURCE_DUPLICATE_DETECTED;
            }
            if (hasFilterAndTransforms(source)) {
                return SOURCE.transformsWithFilterError;
            }
            ApiError error = sourceTransformsError(source.subjectTransforms());
            if (error != null) {
                return error;
            }
            if (!hasValidConsumer(source)) {
                return ApiErrors.SOURCE_CONSUMER_INVALID;
            }
            StreamSource.SourceConsumer consumer = source.consumer();
            if (consumer != null && !consumers.add(List.of(source.name(), apiPrefix(source), consumer.name()))) {
                return ApiErrors.SOURCE_CONSUMER_DUPLICATE;
            }
            if (hasLowerMaxMsgSizeThan(config, source, streams)) {
                return ApiErrors.SOURCE_MAX_MESSAGE_SIZE_TOO_BIG;
            }
        }
        return null;
    }

    private static boolean hasValidName(StreamSource source) {
        return !source.name().isEmpty() && StreamConfigValidator.isValidName(source.name());
    }

    private static boolean hasFilterAndTransforms(StreamSource upstream) {
        return !upstream.filterSubject().isEmpty()
                && !upstream.subjectTransforms().isEmpty();
    }

    /**
     * Returns whether the named upstream consumer, if any, is valid. The consumer determines the start position and
     * filter, so the source must set neither.
     */
    private static boolean hasValidConsumer(StreamSource upstream) {
        StreamSource.SourceConsumer consumer = upstream.consumer();
        return consumer == null
                || !consumer.name().isEmpty()
                        && StreamConfigValidator.isValidName(consumer.name())
                        && Subjects.isLiteral(consumer.deliverSubject())
                        && upstream.startSeq() == 0
                        && ApiTime.isZero(upstream.startTime())
                        && upstream.filterSubject().isEmpty();
    }

    private static String apiPrefix(StreamSource upstream) {
        ExternalStream external = upstream.external();
        return external == null ? "" : external.api();
    }

    /**
     * Returns the fields that distinguish one source from another, which exclude the start position (NATS
     * {@code composeIName}).
     */
    private static StreamSource identityOf(StreamSource source) {
        List<SubjectTransform> transforms = source.subjectTransforms().stream()
                .map(transform ->
                        new SubjectTransform(wildcardIfEmpty(transform.src()), wildcardIfEmpty(transform.dest())))
                .toList();
        ExternalStream external = source.external() == null ? null : new ExternalStream(apiPrefix(source), "");
        StreamSource.SourceConsumer consumer = source.consumer();
        return new StreamSource(
                source.name(),
                0,
                ApiTime.ZERO,
                wildcardIfEmpty(source.filterSubject()),
                transforms,
                external,
                consumer == null ? null : new StreamSource.SourceConsumer(consumer.name(), ""));
    }

    private static String wildcardIfEmpty(String subject) {
        return subject.isEmpty() ? ">" : subject;
    }

    /** Returns an error for an invalid filter subject, or null. NATS checks this on creation but not on update. */
    static @Nullable ApiError filtersError(StreamConfig config) {
        StreamSource mirror = config.mirror();
        ApiError error = mirror == null ? null : filterError(mirror, "mirror");
        for (StreamSource source : config.sources()) {
            error = error == null ? filterError(source, "source:") : error;
        }
        return error;
    }

    private static @Nullable ApiError filterError(StreamSource upstream, String label) {
        return upstream.filterSubject().isEmpty() || Subjects.isValid(upstream.filterSubject())
                ? null
                : ApiErrors.streamCreate(
                        "subject filter '" + upstream.filterSubject() + "' for the " + label + " invalid subject");
    }

    private static @Nullable ApiError mirrorTransformsError(List<SubjectTransform> transforms) {
        for (SubjectTransform transform : transforms) {
            ApiError error = transformError(transform, MIRROR);
            if (error != null) {
                return error;
            }
            if (hasMultipleMatches(transforms, other -> Subjects.overlap(other.src(), transform.src()))) {
                return MIRROR.overlapError;
            }
        }
        return null;
    }

    /** Validates a source's transforms. Their subjects may overlap, but none may be a subset of another. */
    private static @Nullable ApiError sourceTransformsError(List<SubjectTransform> transforms) {
        for (SubjectTransform transform : transforms) {
            ApiError error = transformError(transform, SOURCE);
            if (error != null) {
                return error;
            }
        }
        for (SubjectTransform transform : transforms) {
            if (hasMultipleMatches(transforms, other -> Subjects.covers(transform.src(), other.src()))) {
                return SOURCE.overlapError;
            }
        }
        return null;
    }

    /**
     * Returns whether more than one transform satisfies the predicate. Callers compare one of the transforms with the
     * whole list, so one match is always that transform itself.
     */
    private static boolean hasMultipleMatches(List<SubjectTransform> transforms, Predicate<SubjectTransform> relation) {
        return transforms.stream().filter(relation).count() > 1;
    }

    /** Validates all external deliver prefixes, then all external API prefixes. */
    private static @Nullable ApiError externalPrefixesError(StreamConfig config, StreamLookup streams) {
        List<StreamSource> upstreams = upstreams(config);
        for (StreamSource upstream : upstreams) {
            ExternalStream external = upstream.external();
            if (external != null && !external.deliver().isEmpty()) {
                ApiError error = deliverPrefixError(external.deliver(), upstreams, streams);
                if (error != null) {
                    return error;
                }
            }
        }
        for (StreamSource upstream : upstreams) {
            String api = apiPrefix(upstream);
            if (!api.isEmpty() && !Subjects.isLiteral(api)) {
                return ApiErrors.streamInvalidConfig(
                        "stream external api prefix \"" + api + "\" must be a valid subject without wildcards");
            }
            if (api.equals("$JS.API")) {
                return ApiErrors.streamExternalApiOverlap(api);
            }
        }
        return null;
    }

    private static @Nullable ApiError deliverPrefixError(
            String prefix, List<StreamSource> upstreams, StreamLookup streams) {
        if (!Subjects.isLiteral(prefix)) {
            return ApiErrors.streamInvalidExternalDeliverySubject(prefix);
        }
        for (StreamSource upstream : upstreams) {
            StreamConfig stream = upstream.external() == null ? streams.find(upstream.name()) : null;
            for (String subject : stream == null ? List.<String>of() : stream.subjects()) {
                if (Subjects.overlap(subject, prefix + "." + subject)) {
                    return ApiErrors.streamExternalDeliverOverlap(prefix, subject);
                }
            }
        }
        return null;
    }

    private static List<StreamSource> upstreams(StreamConfig config) {
        List<StreamSource> upstreams = new ArrayList<>();
        StreamSource mirror = config.mirror();
        if (mirror != null) {
            upstreams.add(mirror);
        }
        upstreams.addAll(config.sources());
        return upstreams;
    }

    private static @Nullable ApiError transformError(SubjectTransform transform, ErrorCodes codes) {
        return transformError(transform, codes.name, codes.invalidSourceCode, codes.invalidTransformCode);
    }

    private static @Nullable ApiError transformError(
            @Nullable SubjectTransform transform, String label, int invalidSourceCode, int invalidTransformCode) {
        if (transform == null) {
            return null;
        }
        if (!transform.src().isEmpty() && !Subjects.isValid(transform.src())) {
            return new ApiError(
                    400, invalidSourceCode, label + " transform source: invalid subject " + transform.src());
        }
        String error = new SubjectMapping(transform).error();
        return error.isEmpty() ? null : new ApiError(400, invalidTransformCode, label + " transform: " + error);
    }

    static @Nullable ApiError republishError(StreamConfig config) {
        Republish republish = config.republish();
        if (republish == null) {
            return null;
        }
        if (Subjects.overlap(config.subjects(), List.of(republish.dest()))) {
            return ApiErrors.streamInvalidConfig("stream configuration for republish destination forms a cycle");
        }
        SubjectTransform transform = new SubjectTransform(republish.src(), republish.dest());
        return new SubjectMapping(transform).error().isEmpty()
                ? null
                : ApiErrors.streamInvalidConfig("stream configuration for republish with transform from '"
                        + republish.src() + "' to '" + republish.dest() + "' not valid");
    }

    private static boolean hasLowerMaxMsgSizeThan(StreamConfig config, StreamSource upstream, StreamLookup streams) {
        StreamConfig other = upstream.external() == null ? streams.find(upstream.name()) : null;
        return other != null && config.maxMsgSize() > 0 && other.maxMsgSize() > config.maxMsgSize();
    }

    /**
     * Returns whether following mirrors and sources leads back to a visited stream. A source whose filter does not
     * overlap the stream's own subjects does not form a cycle.
     */
    private static boolean hasCycle(StreamConfig config, StreamLookup streams) {
        Set<String> visited = new HashSet<>();
        Deque<StreamConfig> toVisit = new ArrayDeque<>(List.of(config));
        while (!toVisit.isEmpty()) {
            StreamConfig stream = toVisit.remove();
            visited.add(stream.name());
            StreamSource mirror = stream.mirror();
            for (StreamSource upstream : upstreams(stream)) {
                boolean isAlreadyVisited = upstream.external() == null && visited.contains(upstream.name());
                if (isAlreadyVisited && (upstream.equals(mirror) || canFormCycle(stream, upstream))) {
                    return true;
                }
                StreamConfig other =
                        isAlreadyVisited || upstream.external() != null ? null : streams.find(upstream.name());
                if (other != null) {
                    toVisit.add(other);
                }
            }
        }
        return false;
    }

    private static boolean canFormCycle(StreamConfig stream, StreamSource source) {
        return source.filterSubject().isEmpty() || Subjects.overlap(stream.subjects(), List.of(source.filterSubject()));
    }
}
