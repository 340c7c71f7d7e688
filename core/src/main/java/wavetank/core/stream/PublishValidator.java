package wavetank.core.stream;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Headers;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.stream.schedule.CronEvaluator;
import wavetank.core.stream.store.MessageSearch;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * The checks that a leader runs before it proposes a message, in the same order as nats-server. Replicated streams take
 * in-flight messages into account (NATS {@code processClusteredInboundMsg},
 * {@code checkMsgHeadersPreClusteredProposal}) and use a different order than unreplicated streams
 * ({@code processJetStreamMsg}).
 *
 * <p>Each individual check returns the error, or null if it passes.
 */
final class PublishValidator {
    static final String MSG_ID = "Nats-Msg-Id";
    static final String EXPECTED_STREAM = "Nats-Expected-Stream";
    static final String EXPECTED_LAST_SEQUENCE = "Nats-Expected-Last-Sequence";
    static final String EXPECTED_LAST_MSG_ID = "Nats-Expected-Last-Msg-Id";
    static final String EXPECTED_LAST_SUBJECT_SEQUENCE = "Nats-Expected-Last-Subject-Sequence";
    static final String EXPECTED_LAST_SUBJECT_SEQUENCE_SUBJECT = "Nats-Expected-Last-Subject-Sequence-Subject";
    static final String ROLLUP = "Nats-Rollup";

    private static final int MAX_HEADER_BYTES = 64 << 10;

    /** Shared empty instance; never modified. */
    private static final InflightMessages NO_INFLIGHT = new InflightMessages();

    private final ServerContext env;
    private final StreamStore store;
    private final DuplicateWindow duplicates;
    private final CounterHandler counters;
    private final CronEvaluator cron;
    private final DiscardNewCheck discardNew;

    /** Messages proposed but not yet applied. */
    private InflightMessages inflight = NO_INFLIGHT;

    PublishValidator(
            ServerContext env,
            StreamStore store,
            DuplicateWindow duplicates,
            CounterHandler counters,
            CronEvaluator cron) {
        this.env = env;
        this.store = store;
        this.duplicates = duplicates;
        this.counters = counters;
        this.cron = cron;
        this.discardNew = new DiscardNewCheck(store);
    }

    // ---- check order

    /**
     * Validates a client's message on a replicated stream.
     *
     * @param lastSeq the sequence before the one that the message would receive
     */
    ValidationResult validate(StreamConfig config, PublishRequest publish, long lastSeq) {
        ApiError error = checkMessage(config, publish);
        if (error != null) {
            return new ValidationResult.Rejected(error);
        }
        long duplicateSeq = findDuplicate(publish);
        if (duplicateSeq > 0) {
            return new ValidationResult.Duplicate(duplicateSeq);
        }
        error = checkAgainstState(config, publish, lastSeq, NO_INFLIGHT);
        return error == null ? ValidationResult.ACCEPTED : new ValidationResult.Rejected(error);
    }

    /**
     * Validates a client's message on an unreplicated stream.
     *
     * @param lastSeq the sequence before the one that the message would receive
     * @param isRetained false if an interest stream has no consumer for the message, which then gets a sequence but
     *     is not stored
     */
    ValidationResult validateUnreplicated(
            StreamConfig config, PublishRequest publish, long lastSeq, boolean isRetained) {
        ApiError error = checkBeforeDedupe(config, publish, lastSeq);
        if (error != null) {
            return new ValidationResult.Rejected(error);
        }
        long duplicateSeq = findDuplicate(publish);
        if (duplicateSeq > 0) {
            return new ValidationResult.Duplicate(duplicateSeq);
        }
        error = checkAfterDedupe(config, publish);
        if (error == null && isRetained) {
            error = checkStorable(config, publish);
        }
        return error == null ? ValidationResult.ACCEPTED : new ValidationResult.Rejected(error);
    }

    /** Validates the messages of an atomic batch. The first invalid or duplicate message rejects the whole batch. */
    ValidationResult validateBatch(StreamConfig config, List<PublishRequest> messages, long lastSeq) {
        InflightMessages batch = new InflightMessages();
        for (PublishRequest publish : messages) {
            ApiError error = publish.headers().get(EXPECTED_LAST_MSG_ID).isEmpty()
                    ? checkMessage(config, publish)
                    : ApiErrors.atomicPublishUnsupportedHeader(EXPECTED_LAST_MSG_ID);
            if (error == null && (batch.hasId(publish.headers().get(MSG_ID)) || findDuplicate(publish) > 0)) {
                error = ApiErrors.ATOMIC_PUBLISH_DUPLICATE;
            }
            if (error == null) {
                error = checkAgainstState(config, publish, lastSeq + batch.messages(), batch);
            }
            if (error != null) {
                return new ValidationResult.Rejected(error);
            }
            batch.add(publish.subject(), publish.headers(), size(config, publish));
        }
        return ValidationResult.ACCEPTED;
    }

    /**
     * Returns whether a sourced message is valid. Expectation headers are ignored because they applied to the origin.
     */
    boolean acceptsSourced(StreamConfig config, PublishRequest publish) {
        return checkSealedAndSize(config, publish) == null
                && counters.validateTotal(config, publish) == null
                && checkDiscardNew(config, publish, NO_INFLIGHT) == null;
    }

    /** Returns whether a message exceeds the limits of an unreplicated mirror. Replicated mirrors skip this check. */
    boolean exceedsLimits(StreamConfig config, StoredMessage message) {
        PublishRequest publish =
                new PublishRequest(message.subject(), message.headers(), message.payload(), Inbox.NONE);
        return checkSealedAndSize(config, publish) != null
                || !discardNew.checkUnreplicated(config, publish).isEmpty();
    }

    /** Runs the checks that depend only on the message and the configuration. */
    private static @Nullable ApiError checkMessage(StreamConfig config, PublishRequest publish) {
        ApiError error = checkSealedAndSize(config, publish);
        error = error == null ? CounterHandler.validateHeaders(config, publish) : error;
        error = error == null ? checkExpectedStream(config, publish) : error;
        return error == null ? checkTtl(config, publish) : error;
    }

    /** Runs the checks that depend on stored and in-flight messages. */
    private @Nullable ApiError checkAgainstState(
            StreamConfig config, PublishRequest publish, long lastSeq, InflightMessages batch) {
        ApiError error =
                inflight.hasId(publish.headers().get(MSG_ID)) ? ApiErrors.STREAM_DUPLICATE_MESSAGE_CONFLICT : null;
        error = error == null ? counters.validateTotal(config, publish) : error;
        error = error == null ? checkExpectedSequence(publish, lastSeq, batch) : error;
        error = error == null ? checkExpectedSubjectSequence(publish, batch) : error;
        error = error == null ? checkSchedule(config, publish, batch) : error;
        error = error == null ? checkRollup(config, publish, batch) : error;
        return error == null ? checkDiscardNew(config, publish, batch) : error;
    }

    private @Nullable ApiError checkBeforeDedupe(StreamConfig config, PublishRequest publish, long lastSeq) {
        ApiError error = config.sealed() ? ApiErrors.STREAM_SEALED : CounterHandler.validateHeaders(config, publish);
        error = error == null ? checkExpectedStream(config, publish) : error;
        if (error == null && MessageTtl.parse(publish.headers()) != MessageTtl.INVALID) {
            error = checkTtl(config, publish);
        }
        error = error == null ? checkExpectedSubjectSequence(publish, NO_INFLIGHT) : error;
        error = error == null ? checkExpectedSequence(publish, lastSeq, NO_INFLIGHT) : error;
        return error == null ? checkSchedule(config, publish, NO_INFLIGHT) : error;
    }

    private @Nullable ApiError checkAfterDedupe(StreamConfig config, PublishRequest publish) {
        ApiError error = checkExpectedLastId(publish.headers());
        error = error == null ? checkRollup(config, publish, NO_INFLIGHT) : error;
        error = error == null ? counters.validateTotal(config, publish) : error;
        return error == null ? checkSealedAndSize(config, publish) : error;
    }

    /** Runs the checks that apply only to a message that will be retained. */
    private @Nullable ApiError checkStorable(StreamConfig config, PublishRequest publish) {
        return MessageTtl.parse(publish.headers()) == MessageTtl.INVALID
                ? ApiErrors.MESSAGE_TTL_INVALID
                : storeFailed(discardNew.checkUnreplicated(config, publish));
    }

    // ---- individual checks

    /** Returns the sequence of the message with the same id in the duplicate window, or 0. */
    long findDuplicate(PublishRequest publish) {
        String id = publish.headers().get(MSG_ID);
        return id.isEmpty() ? 0 : duplicates.findSequence(id, env.wallMicros());
    }

    /**
     * Checks that the stream is not sealed and the message is not too large. For batch messages, this check runs on
     * arrival.
     */
    static @Nullable ApiError checkSealedAndSize(StreamConfig config, PublishRequest publish) {
        if (config.sealed()) {
            return ApiErrors.STREAM_SEALED;
        }
        int headerBytes = publish.headers().size();
        if (config.maxMsgSize() >= 0 && headerBytes + publish.payload().size() > config.maxMsgSize()) {
            return ApiErrors.STREAM_MESSAGE_EXCEEDS_MAXIMUM;
        }
        return headerBytes > MAX_HEADER_BYTES ? ApiErrors.STREAM_HEADER_EXCEEDS_MAXIMUM : null;
    }

    private static @Nullable ApiError checkExpectedStream(StreamConfig config, PublishRequest publish) {
        String expected = publish.headers().get(EXPECTED_STREAM);
        return expected.isEmpty() || expected.equals(config.name()) ? null : ApiErrors.STREAM_NOT_MATCH;
    }

    private static @Nullable ApiError checkTtl(StreamConfig config, PublishRequest publish) {
        long ttl = MessageTtl.parse(publish.headers());
        if (ttl == MessageTtl.UNSET) {
            return null;
        }
        if (!config.allowMsgTtl()) {
            return ApiErrors.MESSAGE_TTL_DISABLED;
        }
        return ttl == MessageTtl.INVALID ? ApiErrors.MESSAGE_TTL_INVALID : null;
    }

    /** Checks the expected last sequence, which only the first message of a batch may set. */
    private static @Nullable ApiError checkExpectedSequence(
            PublishRequest publish, long lastSeq, InflightMessages batch) {
        String expected = publish.headers().get(EXPECTED_LAST_SEQUENCE);
        if (expected.isEmpty()) {
            return null;
        }
        if (parseSequence(expected) != lastSeq) {
            return ApiErrors.wrongLastSequence(lastSeq);
        }
        return batch.messages() > 0 ? ApiErrors.STREAM_WRONG_LAST_SEQUENCE : null;
    }

    private @Nullable ApiError checkExpectedSubjectSequence(PublishRequest publish, InflightMessages batch) {
        String expected = publish.headers().get(EXPECTED_LAST_SUBJECT_SEQUENCE);
        if (expected.isEmpty()) {
            boolean hasSubjectWithoutSequence = !publish.headers()
                    .get(EXPECTED_LAST_SUBJECT_SEQUENCE_SUBJECT)
                    .isEmpty();
            return hasSubjectWithoutSequence ? ApiErrors.STREAM_EXPECTED_LAST_SUBJECT_SEQUENCE_INVALID : null;
        }
        String subject = subjectOfExpectedSeq(publish.subject(), publish.headers());
        if (batch.countFor(subject) > 0 || inflight.countFor(subject) > 0 || inflight.hasExpectedSeqFor(subject)) {
            return ApiErrors.STREAM_WRONG_LAST_SEQUENCE;
        }
        long lastSubjectSeq = new MessageSearch(store, env.clock()).lastSeq(List.of(subject));
        return parseSequence(expected) == lastSubjectSeq ? null : ApiErrors.wrongLastSequence(lastSubjectSeq);
    }

    /**
     * Returns the subject whose last sequence the message expects, or an empty string if it has no such expectation.
     */
    static String subjectOfExpectedSeq(String subject, Headers headers) {
        String headerSubject = headers.get(EXPECTED_LAST_SUBJECT_SEQUENCE_SUBJECT);
        String effectiveSubject = headerSubject.isEmpty() ? subject : headerSubject;
        return headers.get(EXPECTED_LAST_SUBJECT_SEQUENCE).isEmpty() ? "" : effectiveSubject;
    }

    private @Nullable ApiError checkSchedule(StreamConfig config, PublishRequest publish, InflightMessages batch) {
        ApiError error = MessageScheduler.validate(config, publish, cron);
        return error == null ? MessageScheduler.validateCancellation(config, publish, store, inflight, batch) : error;
    }

    /** Checks the rollup header. A rollup may not remove earlier messages of its own batch. */
    private static @Nullable ApiError checkRollup(StreamConfig config, PublishRequest publish, InflightMessages batch) {
        String rollup = rollup(publish.headers());
        if (rollup.isEmpty()) {
            return null;
        }
        if (!config.allowRollup() || config.denyPurge()) {
            return ApiErrors.rollupFailed("rollup not permitted");
        }
        return switch (rollup) {
            case "sub" ->
                batch.countFor(publish.subject()) == 0 ? null : ApiErrors.rollupFailed("batch rollup sub invalid");
            case "all" -> batch.messages() == 0 ? null : ApiErrors.rollupFailed("batch rollup all invalid");
            default -> ApiErrors.rollupFailed("rollup value invalid: \"" + rollup + "\"");
        };
    }

    /**
     * Returns the rollup header in lower case ({@code sub} and {@code all} are valid), or an empty string if it is
     * absent.
     */
    static String rollup(Headers headers) {
        return headers.get(ROLLUP).toLowerCase(Locale.ROOT);
    }

    private @Nullable ApiError checkDiscardNew(StreamConfig config, PublishRequest publish, InflightMessages batch) {
        return storeFailed(discardNew.check(config, publish, inflight, batch));
    }

    private static @Nullable ApiError storeFailed(String reason) {
        return reason.isEmpty() ? null : ApiErrors.storeFailed(reason);
    }

    /**
     * Checks the expected last message id. On a replicated stream, every replica runs this check at apply time because
     * the last id is unknown before then.
     */
    @Nullable
    ApiError checkExpectedLastId(Headers headers) {
        String expected = headers.get(EXPECTED_LAST_MSG_ID);
        return expected.isEmpty() || expected.equals(duplicates.lastMessageId())
                ? null
                : ApiErrors.wrongLastMsgId(duplicates.lastMessageId());
    }

    /**
     * Returns the error for an attempt to delete a message that does not exist. Only file stores return distinct errors
     * for sequences before and after the stored range.
     */
    ApiError missingMessageError(StreamConfig config, long seq) {
        if (config.storage() == Storage.FILE && seq > store.lastSeq()) {
            return ApiErrors.messageDeleteFailed("stream store EOF");
        }
        if (config.storage() == Storage.FILE && seq < Math.max(1, store.firstSeq())) {
            return ApiErrors.messageDeleteFailed("no message found");
        }
        return ApiErrors.sequenceNotFound(seq);
    }

    private static long parseSequence(String number) {
        try {
            return Long.parseLong(number);
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    // ---- in-flight tracking

    void onProposed(StreamConfig config, StreamOp.Message op) {
        inflight = inflight == NO_INFLIGHT ? new InflightMessages() : inflight;
        inflight.add(op.subject(), op.headers(), op.message().size(config.storage()));
    }

    void onApplied(StreamConfig config, StreamOp.Message op) {
        inflight.remove(op.subject(), op.headers(), op.message().size(config.storage()));
    }

    private static int size(StreamConfig config, PublishRequest publish) {
        return StoredMessage.size(config.storage(), publish.subject(), publish.headers(), publish.payload());
    }

    void clearInflight() {
        inflight = NO_INFLIGHT;
        counters.clearInflight();
    }
}
