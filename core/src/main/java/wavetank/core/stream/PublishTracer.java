package wavetank.core.stream;

import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.stream.StreamConfig;

/**
 * Reports the outcome of messages that request tracing ({@code Nats-Trace-Dest}). The leader that proposed a message
 * reports its outcome when it is applied (NATS {@code mset.mt}).
 */
final class PublishTracer {
    // NATS error codes.
    private static final int TOO_LARGE = 10054;
    private static final int STREAM_MISMATCH = 10060;
    private static final int WRONG_ID = 10070;
    private static final int WRONG_SEQUENCE = 10071;
    private static final int STORE_FAILED = 10077;
    private static final int HEADER_TOO_LARGE = 10097;
    private static final int ROLLUP_FAILED = 10111;
    private static final int DUPLICATE = 10158;
    private static final int WRONG_SUBJECT_SEQUENCE = 10164;
    private static final int TTL_DISABLED = 10166;

    private static final String DUPLICATE_TEXT = "msgid is duplicate";
    private static final String TOO_LARGE_TEXT = "maximum payload exceeded";

    private final ServerContext env;
    private final String account;
    private final PublishValidator validator;

    /** Traces of proposed messages that are not yet applied, by {@link StreamOp.Message#lseq}. */
    private final SortedMap<Long, PublishTrace> inflight = new TreeMap<>();

    PublishTracer(ServerContext env, String account, PublishValidator validator) {
        this.env = env;
        this.account = account;
        this.validator = validator;
    }

    /**
     * Validates a trace-only message as an unreplicated stream would, without storing it. The publisher receives a
     * response only if the message would be rejected or is a duplicate.
     */
    void traceOnly(StreamConfig config, PublishRequest publish, Inbox reply, long lastSeq, boolean isRetained) {
        ValidationResult result = validator.validateUnreplicated(config, publish, lastSeq, false);
        PublishTrace trace = publish.trace();
        if (result instanceof ValidationResult.Declined declined) {
            env.outbox().reply(reply, declined.toResponse(config.name()));
            onDeclined(config, publish, declined, true);
        } else if (trace != null) {
            trace.onResult(config.name(), publish.subject(), isRetained, "");
        }
    }

    void onProposed(PublishRequest publish, StreamOp.Message op) {
        PublishTrace trace = publish.trace();
        if (trace != null) {
            inflight.put(op.lseq(), trace);
        }
    }

    /** Drops the traces of in-flight messages after a leader change, without reporting them. */
    void clear() {
        inflight.clear();
    }

    void onStored(StreamConfig config, StreamOp.Message op, boolean isRetained) {
        PublishTrace trace = inflight.isEmpty() ? null : inflight.remove(op.lseq());
        if (trace != null) {
            trace.onResult(config.name(), op.subject(), isRetained, "");
        }
    }

    /** Reports a message that was rejected at apply time because the last message id did not match. */
    void onRejectedAtApply(StreamConfig config, StreamOp.Message op, String lastId) {
        PublishTrace trace = inflight.isEmpty() ? null : inflight.remove(op.lseq());
        if (trace != null) {
            trace.onResult(
                    config.name(),
                    "",
                    true,
                    idMismatch(op.headers().get(PublishValidator.EXPECTED_LAST_MSG_ID), lastId));
        }
    }

    /**
     * Reports a rejected or duplicate message. {@code isUnreplicated} selects the wording of an unreplicated stream.
     */
    void onDeclined(
            StreamConfig config, PublishRequest publish, ValidationResult.Declined result, boolean isUnreplicated) {
        PublishTrace trace = publish.trace();
        if (trace != null) {
            ApiError error = result instanceof ValidationResult.Rejected rejected ? rejected.error() : null;
            boolean reachedStore = isUnreplicated && error != null && isStoreError(error);
            trace.onResult(
                    config.name(),
                    reachedStore ? publish.subject() : "",
                    true,
                    errorText(config, publish, error, isUnreplicated));
        }
    }

    private static boolean isStoreError(ApiError error) {
        return error.errCode() == STORE_FAILED || error.equals(ApiErrors.MESSAGE_TTL_INVALID);
    }

    /**
     * Returns the error text for the trace, which differs from the text sent to the publisher. A null error means a
     * duplicate.
     */
    private String errorText(
            StreamConfig config, PublishRequest publish, @Nullable ApiError error, boolean isUnreplicated) {
        if (error == null) {
            return DUPLICATE_TEXT;
        }
        String streamLabel = "'" + account + " > " + config.name() + "'";
        return switch (error.errCode()) {
            case STREAM_MISMATCH, STORE_FAILED, ROLLUP_FAILED -> error.description();
            case TTL_DISABLED -> "message TTL disabled";
            case DUPLICATE -> DUPLICATE_TEXT;
            case WRONG_SEQUENCE -> sequenceMismatch(publish, errorDetail(error));
            case WRONG_SUBJECT_SEQUENCE -> "last sequence by subject mismatch";
            case WRONG_ID ->
                idMismatch(publish.headers().get(PublishValidator.EXPECTED_LAST_MSG_ID), errorDetail(error));
            case TOO_LARGE ->
                isUnreplicated ? TOO_LARGE_TEXT : "JetStream message size exceeds limits for " + streamLabel;
            case HEADER_TOO_LARGE ->
                isUnreplicated ? TOO_LARGE_TEXT : "JetStream header size exceeds limits for " + streamLabel;
            default -> error.toString();
        };
    }

    /** Returns the part of the description after the colon, as in {@code wrong last sequence: 7}. */
    private static String errorDetail(ApiError error) {
        return error.description().substring(error.description().indexOf(": ") + 2);
    }

    private static String sequenceMismatch(PublishRequest publish, String actual) {
        String expectedSubjectSeq = publish.headers().get(PublishValidator.EXPECTED_LAST_SUBJECT_SEQUENCE);
        return expectedSubjectSeq.isEmpty()
                ? "last sequence mismatch: " + publish.headers().get(PublishValidator.EXPECTED_LAST_SEQUENCE) + " vs "
                        + actual
                : "last sequence by subject mismatch: " + expectedSubjectSeq + " vs " + actual;
    }

    private static String idMismatch(String expected, String actual) {
        return "last msgid mismatch: \"" + expected + "\" vs \"" + actual + "\"";
    }
}
