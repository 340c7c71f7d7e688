package wavetank.core.meta;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.core.api.subject.Subjects;
import wavetank.core.kernel.Micros;

/** Validates stream configurations and updates, and applies defaults (NATS {@code checkStreamCfg}). */
final class StreamConfigValidator {
    private static final int MAX_REPLICAS = 5;

    /** System subjects that a stream may capture without {@code no_ack}. */
    private static final List<String> EVENT_SUBJECTS = List.of("$JS.EVENT.>", "$SYS.ACCOUNT.>");

    /** The persist mode in which writes are not synced. */
    static final String ASYNC = "async";

    /** Metadata key for the API level that a stream or consumer configuration requires. */
    static final String REQUIRED_API_LEVEL_KEY = "_nats.req.level";

    static final int MAX_NAME_LENGTH = 255;
    private static final int MAX_DESCRIPTION_LENGTH = 4_096;
    private static final int MAX_METADATA_SIZE = 131_072;
    private static final long MIN_AGE_NANOS = 100 * Micros.MILLISECOND * Micros.NANOS_PER_MICRO;
    static final long DEFAULT_DUPLICATE_WINDOW_NANOS = 2 * Micros.MINUTE * Micros.NANOS_PER_MICRO;

    private StreamConfigValidator() {}

    /**
     * Returns the configuration with defaults applied, or the first error, checking in the same order as nats-server.
     *
     * @param pedantic see {@link PedanticValidator}
     * @param streams the account's streams, including this stream's current version
     */
    static ApiResult<StreamConfig> validate(
            StreamConfig config, boolean pedantic, SourceConfigValidator.StreamLookup streams, AccountLimits limits) {
        StreamConfig configWithDefaults = withDefaults(config);
        ApiError error = ApiResult.firstError(
                () -> nameError(config),
                () -> replicasError(config),
                () -> pedantic ? PedanticValidator.limitsError(config) : null,
                () -> durationError(config, pedantic),
                () -> flagsError(config, pedantic),
                () -> SourceConfigValidator.upstreamsError(config, pedantic, streams),
                () -> subjectsError(configWithDefaults),
                () -> AccountLimitValidator.sizeError(configWithDefaults, limits),
                () -> SourceConfigValidator.transformError(config),
                () -> pedantic ? PedanticValidator.republishError(config) : null,
                () -> SourceConfigValidator.republishError(configWithDefaults),
                () -> placementError(configWithDefaults.placement()));
        return error == null ? new ApiResult.Ok<>(configWithDefaults) : ApiResult.failed(error);
    }

    private static @Nullable ApiError placementError(@Nullable Placement placement) {
        return placement == null || placement.preferred().isEmpty()
                ? null
                : ApiErrors.streamInvalidConfig("preferred server not permitted in placement");
    }

    private static @Nullable ApiError nameError(StreamConfig config) {
        String name = config.name();
        if (name.isEmpty() || !isValidName(name)) {
            return ApiErrors.streamInvalidConfig(
                    "stream name is required and can not contain '.', '*', '>', '\\', '/'");
        }
        if (name.length() > MAX_NAME_LENGTH) {
            return ApiErrors.streamInvalidConfig("stream name is too long, maximum allowed is " + MAX_NAME_LENGTH);
        }
        if (config.description().length() > MAX_DESCRIPTION_LENGTH) {
            return ApiErrors.streamInvalidConfig(
                    "stream description is too long, maximum allowed is " + MAX_DESCRIPTION_LENGTH);
        }
        int metadataSize = 0;
        for (var entry : config.metadata().entrySet()) {
            metadataSize += entry.getKey().length() + entry.getValue().length();
        }
        return metadataSize > MAX_METADATA_SIZE
                ? ApiErrors.streamInvalidConfig(
                        "stream metadata exceeds maximum size of " + MAX_METADATA_SIZE + " bytes")
                : null;
    }

    /** Returns whether a name is free of whitespace and of characters that are special in subjects or paths. */
    static boolean isValidName(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (" \t\r\n\f.*>\\/".indexOf(name.charAt(i)) >= 0) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable ApiError replicasError(StreamConfig config) {
        if (config.numReplicas() > MAX_REPLICAS) {
            return ApiErrors.streamInvalidConfig("maximum replicas is " + MAX_REPLICAS);
        }
        return config.numReplicas() < 0 ? ApiErrors.REPLICAS_COUNT_NEGATIVE : null;
    }

    private static @Nullable ApiError durationError(StreamConfig config, boolean pedantic) {
        if (config.maxAgeNanos() < 0) {
            return ApiErrors.streamInvalidConfig("max age can not be negative");
        }
        if (config.maxAgeNanos() != 0 && config.maxAgeNanos() < MIN_AGE_NANOS) {
            return ApiErrors.streamInvalidConfig("max age needs to be >= 100ms");
        }
        ApiError pedanticError = pedantic ? PedanticValidator.duplicateWindowError(config) : null;
        return pedanticError == null ? duplicateWindowError(config) : pedanticError;
    }

    private static @Nullable ApiError duplicateWindowError(StreamConfig config) {
        long window = config.duplicateWindowNanos();
        if (window < 0) {
            return ApiErrors.streamInvalidConfig("duplicates window can not be negative");
        }
        if (config.maxAgeNanos() > 0 && window > config.maxAgeNanos()) {
            return ApiErrors.streamInvalidConfig("duplicates window can not be larger then max age");
        }
        return window != 0 && window < MIN_AGE_NANOS
                ? ApiErrors.streamInvalidConfig("duplicates window needs to be >= 100ms")
                : null;
    }

    private static @Nullable ApiError flagsError(StreamConfig config, boolean pedantic) {
        if (config.denyPurge() && config.allowRollup()) {
            return ApiErrors.streamInvalidConfig("roll-ups require the purge permission");
        }
        ApiError error = counterError(config);
        error = error == null ? discardError(config) : error;
        error = error == null ? deleteMarkerError(config, pedantic) : error;
        error = error == null && config.allowMsgSchedules() ? scheduleError(config, pedantic) : error;
        return error == null && config.persistMode().equals(ASYNC) ? asyncPersistModeError(config) : error;
    }

    private static @Nullable ApiError asyncPersistModeError(StreamConfig config) {
        if (config.storage() != Storage.FILE) {
            return ApiErrors.streamInvalidConfig("async persist mode is only supported on file storage");
        }
        if (config.numReplicas() > 1) {
            return ApiErrors.streamInvalidConfig("async persist mode is not supported on replicated streams");
        }
        return config.allowAtomic()
                ? ApiErrors.streamInvalidConfig("async persist mode is not supported with atomic batch publish")
                : null;
    }

    /**
     * Returns an error if a counter stream's settings could cause it to lose the last message of a subject, otherwise
     * null. Called for the requested configuration and again after defaults are applied.
     */
    static @Nullable ApiError counterError(StreamConfig config) {
        if (!config.allowMsgCounter()) {
            return null;
        }
        if (config.discard() == Discard.NEW) {
            return ApiErrors.streamInvalidConfig("counter stream cannot use discard new");
        }
        if (config.allowMsgTtl()) {
            return ApiErrors.streamInvalidConfig("counter stream cannot use message TTLs");
        }
        if (config.allowMsgSchedules()) {
            return ApiErrors.streamInvalidConfig("counter stream cannot use message schedules");
        }
        return config.retention() == Retention.LIMITS
                ? null
                : ApiErrors.streamInvalidConfig("counter stream can only use limits retention");
    }

    private static @Nullable ApiError deleteMarkerError(StreamConfig config, boolean pedantic) {
        long ttlNanos = config.subjectDeleteMarkerTtlNanos();
        if (ttlNanos < 0) {
            return ApiErrors.streamInvalidConfig("subject delete marker TTL must not be negative");
        }
        if (ttlNanos > 0 && ttlNanos < Micros.SECOND * Micros.NANOS_PER_MICRO) {
            return ApiErrors.streamInvalidConfig("subject delete marker TTL must be at least 1 second");
        }
        return pedantic && ttlNanos > 0 ? PedanticValidator.deleteMarkerError(config) : null;
    }

    private static @Nullable ApiError scheduleError(StreamConfig config, boolean pedantic) {
        if (config.discard() == Discard.NEW) {
            return ApiErrors.streamInvalidConfig("message scheduling cannot use discard new");
        }
        return pedantic ? PedanticValidator.scheduleError(config) : null;
    }

    /**
     * Returns an error if {@code discard_new_per_subject} is set without the discard-new policy and a per-subject
     * limit, otherwise null.
     */
    private static @Nullable ApiError discardError(StreamConfig config) {
        if (!config.discardNewPerSubject()) {
            return null;
        }
        if (config.discard() != Discard.NEW) {
            return ApiErrors.streamInvalidConfig("discard new per subject requires discard new policy to be set");
        }
        return config.maxMsgsPerSubject() <= 0
                ? ApiErrors.streamInvalidConfig("discard new per subject requires max msgs per subject > 0")
                : null;
    }

    private static StreamConfig withDefaults(StreamConfig config) {
        StreamConfigBuilder builder = config.toBuilder()
                .numReplicas(Math.max(1, config.numReplicas()))
                .maxMsgs(normalizeLimit(config.maxMsgs()))
                .maxMsgsPerSubject(normalizeLimit(config.maxMsgsPerSubject()))
                .maxBytes(normalizeLimit(config.maxBytes()))
                .maxMsgSize((int) normalizeLimit(config.maxMsgSize()))
                .maxConsumers((int) normalizeLimit(config.maxConsumers()));
        if (builder.duplicateWindowNanos() == 0
                && config.mirror() == null
                && config.sources().isEmpty()) {
            builder.duplicateWindowNanos(
                    config.maxAgeNanos() == 0
                            ? DEFAULT_DUPLICATE_WINDOW_NANOS
                            : Math.min(DEFAULT_DUPLICATE_WINDOW_NANOS, config.maxAgeNanos()));
        }
        if (config.allowMsgSchedules() && !config.allowRollup()) {
            builder.allowRollup(true);
            builder.denyPurge(false);
        }
        if (config.compression().isEmpty()) {
            builder.compression("none");
        }
        if (config.subjects().isEmpty()
                && config.mirror() == null
                && config.sources().isEmpty()) {
            builder.subjects(List.of(config.name()));
        }
        builder.republish(withDefaults(config.republish(), config));
        if (config.subjectDeleteMarkerTtlNanos() > 0) {
            builder.allowMsgTtl(true);
            builder.allowRollup(true);
            builder.denyPurge(false);
        }
        Placement placement = config.placement();
        if (placement != null && placement.isEmpty()) {
            builder.placement(null);
        }
        return builder.build();
    }

    private static @Nullable Republish withDefaults(@Nullable Republish republish, StreamConfig config) {
        if (republish == null) {
            return null;
        }
        String source = republish.src().isEmpty() ? ">" : republish.src();
        SubjectTransform transform = config.subjectTransform();
        return transform != null && isImplicitRepublish(republish, config)
                ? new Republish(transform.dest(), transform.dest(), republish.headersOnly())
                : new Republish(source, republish.dest(), republish.headersOnly());
    }

    /**
     * Returns whether this is what NATS calls an implicit republish: it maps {@code >} to {@code >}, and the stream's
     * only subject has a transform. The transform's destination subject then becomes both the source and the
     * destination of the republish.
     */
    static boolean isImplicitRepublish(Republish republish, StreamConfig config) {
        SubjectTransform transform = config.subjectTransform();
        boolean republishesEverything =
                (republish.src().isEmpty() || republish.src().equals(">"))
                        && republish.dest().equals(">");
        return republishesEverything && transform != null && config.subjects().equals(List.of(transform.src()));
    }

    private static long normalizeLimit(long limit) {
        return limit == 0 || limit < -1 ? -1 : limit;
    }

    private static @Nullable ApiError subjectsError(StreamConfig config) {
        List<String> subjects = config.subjects();
        for (int i = 0; i < subjects.size(); i++) {
            String subject = subjects.get(i);
            if (!Subjects.isValid(subject)) {
                return ApiErrors.streamInvalidConfig("invalid subject");
            }
            ApiError reservedSubjectError = reservedSubjectError(config, subject);
            if (reservedSubjectError != null) {
                return reservedSubjectError;
            }
            for (String laterSubject : subjects.subList(i + 1, subjects.size())) {
                if (Subjects.overlap(subject, laterSubject)) {
                    return ApiErrors.streamInvalidConfig(
                            "subject \"" + subject + "\" overlaps with \"" + laterSubject + "\"");
                }
            }
        }
        return null;
    }

    private static @Nullable ApiError reservedSubjectError(StreamConfig config, String subject) {
        if (subject.equals(">")) {
            if (!config.noAck()) {
                return ApiErrors.streamInvalidConfig("capturing all subjects requires no-ack to be true");
            }
            return config.numReplicas() > 1
                    ? ApiErrors.streamInvalidConfig("capturing all subjects requires replicas of 1")
                    : null;
        }
        boolean isEvent = EVENT_SUBJECTS.stream().anyMatch(events -> Subjects.matches(events, subject));
        if (config.noAck() || isEvent) {
            return null;
        }
        for (String api : List.of("$JS.>", "$JSC.>", "$NRG.>")) {
            if (Subjects.overlap(subject, api)) {
                return ApiErrors.streamInvalidConfig(
                        "subjects that overlap with jetstream api require no-ack to be true");
            }
        }
        return Subjects.overlap(subject, "$SYS.>")
                ? ApiErrors.streamInvalidConfig("subjects that overlap with system api require no-ack to be true")
                : null;
    }

    /** Returns the configuration with the settings that sealing implies. */
    static StreamConfig sealed(StreamConfig config) {
        return config.toBuilder()
                .maxAgeNanos(0)
                .discard(Discard.NEW)
                .denyDelete(true)
                .denyPurge(true)
                .allowRollup(false)
                .build();
    }

    /** Returns an error if the update changes an immutable setting, otherwise null (NATS {@code configUpdateCheck}). */
    static @Nullable ApiError updateError(StreamConfig old, StreamConfig next) {
        if (!old.name().equals(next.name())) {
            return ApiErrors.streamInvalidConfig("stream configuration name must match original");
        }
        if (old.storage() != next.storage()) {
            return ApiErrors.streamInvalidConfig("stream configuration update can not change storage type");
        }
        if (old.retention() != next.retention()
                && (old.retention() == Retention.WORK_QUEUE || next.retention() == Retention.WORK_QUEUE)) {
            return ApiErrors.streamInvalidConfig(
                    "stream configuration update can not change retention policy to/from workqueue");
        }
        if (old.sealed() && !next.sealed()) {
            return ApiErrors.streamInvalidConfig("stream configuration update can not unseal a sealed stream");
        }
        if (old.denyDelete() && !next.denyDelete()) {
            return ApiErrors.streamInvalidConfig("stream configuration update can not cancel deny message deletes");
        }
        if (old.denyPurge() && !next.denyPurge()) {
            return ApiErrors.streamInvalidConfig("stream configuration update can not cancel deny purge");
        }
        if (next.mirror() != null && !next.mirror().equals(old.mirror())) {
            return ApiErrors.STREAM_MIRROR_NOT_UPDATABLE;
        }
        if (old.allowMsgTtl() && !next.allowMsgTtl()) {
            return ApiErrors.streamInvalidConfig("message TTL status can not be disabled");
        }
        if (old.allowMsgCounter() != next.allowMsgCounter()) {
            return ApiErrors.streamInvalidConfig("stream configuration update can not change message counter setting");
        }
        if (old.allowMsgSchedules() && !next.allowMsgSchedules()) {
            return ApiErrors.streamInvalidConfig("message schedules can not be disabled");
        }
        return old.persistMode().equals(next.persistMode())
                ? null
                : ApiErrors.streamInvalidConfig("stream configuration update can not change persist mode");
    }

    /** Returns the letter for a storage type in a group name. */
    static String storageLetter(Storage storage) {
        return storage == Storage.FILE ? "F" : "M";
    }
}
