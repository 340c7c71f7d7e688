package wavetank.core.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.DigitParser;
import wavetank.core.api.common.Headers;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.stream.store.StoredMessage;

/**
 * Handler for atomic batch publishes. The leader stages the messages of a batch until the commit message arrives, then
 * proposes them as one operation (NATS {@code processJetStreamAtomicBatchMsg}).
 */
final class AtomicBatchHandler {
    private static final String BATCH_ID_HEADER = "Nats-Batch-Id";
    private static final String BATCH_SEQUENCE_HEADER = "Nats-Batch-Sequence";
    private static final String BATCH_COMMIT_HEADER = "Nats-Batch-Commit";

    /** The {@link #BATCH_COMMIT_HEADER} value of a message that ends the batch without being stored itself. */
    private static final String END_OF_BATCH = "eob";

    private static final int MAX_MESSAGES = 1_000;
    private static final int MAX_BATCHES = 50;
    private static final ApiError TOO_LARGE = ApiErrors.atomicPublishTooLarge(MAX_MESSAGES);

    private static final class Batch {
        final List<PublishRequest> messages = new ArrayList<>();
        long lastMessageAt;
    }

    /** The receiver of each batch's outcome. */
    interface Callbacks {
        /** Proposes a complete and valid batch. */
        void proposeBatch(StreamOp.Batch batch);

        /**
         * Reports an abandoned batch.
         *
         * @param reason {@code large}, {@code incomplete} or {@code timeout}
         */
        void onAbandoned(String id, String reason);
    }

    private final ServerContext env;
    private final PublishValidator validator;
    private final CounterHandler counters;
    private final Callbacks callbacks;
    private final SortedMap<String, Batch> staged = new TreeMap<>();

    AtomicBatchHandler(ServerContext env, PublishValidator validator, CounterHandler counters, Callbacks callbacks) {
        this.env = env;
        this.validator = validator;
        this.counters = counters;
        this.callbacks = callbacks;
    }

    static boolean isBatchMessage(PublishRequest publish) {
        return !publish.headers().get(BATCH_ID_HEADER).isEmpty();
    }

    /** Returns the id of the batch that a message with these headers commits, or an empty string. */
    static String committedBatchId(Headers headers) {
        return headers.get(BATCH_COMMIT_HEADER).isEmpty() ? "" : headers.get(BATCH_ID_HEADER);
    }

    /** Discards all staged batches after a leader change. */
    void discardAll() {
        staged.clear();
    }

    /**
     * Stages a message. If it commits its batch, validates and proposes the batch; otherwise responds immediately.
     *
     * @param nextSeq the sequence that the next proposed message receives
     * @param lseq the number of messages proposed to the stream so far, including those rejected when applied (NATS
     *     {@code lseq})
     */
    void stage(StreamConfig config, PublishRequest publish, Inbox reply, long nextSeq, long lseq) {
        ApiError error = checkMessage(config, publish);
        if (error != null) {
            reject(config, reply, error);
            return;
        }
        String id = publish.headers().get(BATCH_ID_HEADER);
        Batch batch = staged.computeIfAbsent(id, this::startBatch);
        error = checkContinuation(publish.headers(), batch);
        if (error != null) {
            abort(id, error);
            reject(config, reply, error);
            return;
        }
        batch.messages.add(publish);
        batch.lastMessageAt = env.now();
        String commit = publish.headers().get(BATCH_COMMIT_HEADER);
        if (commit.isEmpty()) {
            env.outbox().reply(reply, new ApiResponse.Success(""));
            return;
        }
        staged.remove(id);
        List<PublishRequest> messages = commit.equals(END_OF_BATCH) ? withoutEndMarker(batch.messages) : batch.messages;
        if (validator.validateBatch(config, messages, nextSeq - 1) instanceof ValidationResult.Declined declined) {
            env.outbox().reply(reply, declined.toResponse(config.name()));
        } else {
            callbacks.proposeBatch(toOperation(config, messages, reply, nextSeq, lseq));
        }
    }

    private void abort(String id, ApiError error) {
        staged.remove(id);
        if (error.equals(TOO_LARGE)) {
            callbacks.onAbandoned(id, "large");
        } else if (error.equals(ApiErrors.ATOMIC_PUBLISH_INCOMPLETE)) {
            callbacks.onAbandoned(id, "incomplete");
        }
    }

    private Batch startBatch(String id) {
        Batch batch = new Batch();
        env.scheduler().schedule(BatchPublishHandler.IDLE_TIMEOUT, () -> checkTimeout(id, batch));
        return batch;
    }

    /** Abandons the batch if it has been idle for too long, and otherwise re-arms the timer. */
    private void checkTimeout(String id, Batch batch) {
        long remaining = batch.lastMessageAt + BatchPublishHandler.IDLE_TIMEOUT - env.now();
        if (staged.get(id) != batch) {
            return;
        }
        if (remaining > 0) {
            env.scheduler().schedule(remaining, () -> checkTimeout(id, batch));
        } else {
            staged.remove(id);
            callbacks.onAbandoned(id, "timeout");
        }
    }

    private void reject(StreamConfig config, Inbox reply, ApiError error) {
        env.outbox().reply(reply, new ApiResponse.PubFailed(config.name(), error));
    }

    /** Returns the error that rejects a message without affecting its batch, or null. */
    private @Nullable ApiError checkMessage(StreamConfig config, PublishRequest publish) {
        ApiError sizeError = PublishValidator.checkSealedAndSize(config, publish);
        String id = publish.headers().get(BATCH_ID_HEADER);
        if (sizeError != null) {
            return sizeError;
        }
        if (!config.allowAtomic()) {
            return ApiErrors.ATOMIC_PUBLISH_DISABLED;
        }
        if (id.length() > BatchPublishHandler.MAX_ID_LENGTH) {
            return ApiErrors.ATOMIC_PUBLISH_INVALID_ID;
        }
        int sequence = sequence(publish.headers());
        if (sequence < 0) {
            return ApiErrors.ATOMIC_PUBLISH_MISSING_SEQUENCE;
        }
        if (staged.containsKey(id)) {
            return null;
        }
        if (sequence != 1) {
            return isTooLarge(publish.headers()) ? TOO_LARGE : ApiErrors.ATOMIC_PUBLISH_INCOMPLETE;
        }
        return staged.size() == MAX_BATCHES ? ApiErrors.ATOMIC_PUBLISH_TOO_MANY : null;
    }

    /** Returns the error if a message cannot continue its batch, which aborts the batch; otherwise null. */
    private static @Nullable ApiError checkContinuation(Headers headers, Batch batch) {
        String commit = headers.get(BATCH_COMMIT_HEADER);
        int sequence = sequence(headers);
        if (!commit.isEmpty() && !commit.equals("1") && !commit.equals(END_OF_BATCH)) {
            return ApiErrors.ATOMIC_PUBLISH_INVALID_COMMIT;
        }
        if (sequence != batch.messages.size() + 1 || (sequence == 1 && commit.equals(END_OF_BATCH))) {
            return ApiErrors.ATOMIC_PUBLISH_INCOMPLETE;
        }
        return isTooLarge(headers) ? TOO_LARGE : null;
    }

    /** Returns whether the batch exceeds the size limit. An end-of-batch marker does not count. */
    private static boolean isTooLarge(Headers headers) {
        return sequence(headers) - (headers.get(BATCH_COMMIT_HEADER).equals(END_OF_BATCH) ? 1 : 0) > MAX_MESSAGES;
    }

    /** Drops the end-of-batch marker and turns the preceding message into the commit message. */
    private static List<PublishRequest> withoutEndMarker(List<PublishRequest> messages) {
        List<PublishRequest> result = new ArrayList<>(messages.subList(0, messages.size() - 1));
        int last = result.size() - 1;
        if (last >= 0) {
            result.set(last, withCommitHeader(result.get(last)));
        }
        return result;
    }

    private static PublishRequest withCommitHeader(PublishRequest last) {
        return new PublishRequest(
                last.subject(), last.headers().with(BATCH_COMMIT_HEADER, "1"), last.payload(), last.reply());
    }

    private StreamOp.Batch toOperation(
            StreamConfig config, List<PublishRequest> messages, Inbox reply, long nextSeq, long lseq) {
        long time = env.wallMicros();
        List<StreamOp.Message> result = new ArrayList<>(messages.size());
        for (int i = 0; i < messages.size(); i++) {
            PublishRequest publish =
                    counters.applyIncrement(config, MessageScheduler.withImplicitRollup(messages.get(i)));
            StoredMessage message =
                    new StoredMessage(nextSeq + i, publish.subject(), publish.headers(), publish.payload(), time);
            result.add(new StreamOp.Message(message, i == messages.size() - 1 ? reply : Inbox.NONE, lseq + i));
        }
        return new StreamOp.Batch(result);
    }

    /** Returns the message's sequence within its batch, or −1 if the header is missing or invalid. */
    static int sequence(Headers headers) {
        return (int) DigitParser.parse(headers.get(BATCH_SEQUENCE_HEADER), DigitParser.MAX_INT_DIGITS, -1);
    }
}
