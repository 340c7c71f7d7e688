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
    private static final String ID = "Nats-Batch-Id";
    private static final String SEQUENCE = "Nats-Batch-Sequence";
    private static final String COMMIT = "Nats-Batch-Commit";

    /** The {@link #COMMIT} value of a message that ends the batch without being stored itself. */
    private static final String END_OF_BATCH = "eob";

    private static final int MAX_MESSAGES = 1_000;
    private static final int MAX_BATCHES = 50;
    private static final ApiError TOO_LARGE = ApiErrors.atomicPublishTooLarge(MAX_MESSAGES);

    private static final class Batch {
        final List<PublishRequest> messages = new ArrayList<>();
        long lastMessageAt;
    }

    /** Listener for abandoned batches. */
    interface AbandonListener {
        void onAbandoned(String id, String reason);
    }

    private final ServerContext env;
    private final PublishValidator validator;
    private final CounterHandler counters;
    private final AbandonListener abandonListener;
    private final SortedMap<String, Batch> staged = new TreeMap<>();

    AtomicBatchHandler(
            ServerContext env, PublishValidator validator, CounterHandler counters, AbandonListener abandonListener) {
        this.env = env;
        this.validator = validator;
        this.counters = counters;
        this.abandonListener = abandonListener;
    }

    static boolean isBatchMessage(PublishRequest publish) {
        return !publish.headers().get(ID).isEmpty();
    }

    /** Builds the acknowledgment of a stored message, with the batch id and size if the message commits a batch. */
    static ApiResponse.PubAck acknowledgment(StreamConfig config, StreamOp.Message op, long seq) {
        String id = op.headers().get(COMMIT).isEmpty() ? "" : op.headers().get(ID);
        boolean isBatch = !id.isEmpty();
        int count = isBatch ? sequence(op.headers()) : 0;
        return new ApiResponse.PubAck(
                config.name(), "", seq, false, id, count, isBatch ? "" : CounterHandler.formatTotal(config, op));
    }

    /** Discards all staged batches after a leader change. */
    void discardAll() {
        staged.clear();
    }

    /**
     * Stages a message and responds to it, unless it commits its batch.
     *
     * @param nextSeq the sequence that the next proposed message receives
     * @param lseq the preceding sequence, including failed operations
     * @return the complete batch to propose, or null if the batch is unfinished or rejected
     */
    StreamOp.@Nullable Batch stage(StreamConfig config, PublishRequest publish, Inbox reply, long nextSeq, long lseq) {
        String id = publish.headers().get(ID);
        String commit = publish.headers().get(COMMIT);
        ApiError error = validate(config, publish);
        if (error != null) {
            return reject(config, reply, error);
        }
        Batch batch = staged.computeIfAbsent(id, this::startBatch);
        error = validate(publish.headers(), batch);
        batch.messages.add(publish);
        batch.lastMessageAt = env.now();
        if (error == null && commit.isEmpty()) {
            env.outbox().reply(reply, new ApiResponse.Success(""));
            return null;
        }
        staged.remove(id);
        if (TOO_LARGE.equals(error)) {
            abandonListener.onAbandoned(id, "large");
        } else if (ApiErrors.ATOMIC_PUBLISH_INCOMPLETE.equals(error)) {
            abandonListener.onAbandoned(id, "incomplete");
        }
        List<PublishRequest> messages = commit.equals(END_OF_BATCH) ? withoutEndMarker(batch.messages) : batch.messages;
        error = error == null ? validator.validateBatch(config, messages, nextSeq - 1) : error;
        return error == null ? toOperation(config, messages, reply, nextSeq, lseq) : reject(config, reply, error);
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
            abandonListener.onAbandoned(id, "timeout");
        }
    }

    /** Sends the error to the client and returns null, since there is nothing to propose. */
    private StreamOp.@Nullable Batch reject(StreamConfig config, Inbox reply, ApiError error) {
        env.outbox().reply(reply, new ApiResponse.PubFailed(config.name(), error));
        return null;
    }

    /** Returns the error that rejects a message without affecting its batch, or null. */
    private @Nullable ApiError validate(StreamConfig config, PublishRequest publish) {
        ApiError sizeError = PublishValidator.checkSealedAndSize(config, publish);
        String id = publish.headers().get(ID);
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

    /** Returns the error with which a message aborts its batch, or null. */
    private static @Nullable ApiError validate(Headers headers, Batch batch) {
        String commit = headers.get(COMMIT);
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
        return sequence(headers) - (headers.get(COMMIT).equals(END_OF_BATCH) ? 1 : 0) > MAX_MESSAGES;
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
        return new PublishRequest(last.subject(), last.headers().with(COMMIT, "1"), last.payload(), last.reply());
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
    private static int sequence(Headers headers) {
        return (int) DigitParser.parse(headers.get(SEQUENCE), DigitParser.MAX_INT_DIGITS, -1);
    }
}
