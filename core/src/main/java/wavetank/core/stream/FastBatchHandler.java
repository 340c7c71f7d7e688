package wavetank.core.stream;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.stream.StreamConfig;

/**
 * Handler for fast batch publishes, in which the client does not wait for each acknowledgment. The leader sends
 * periodic flow control acknowledgments and a final PubAck (NATS {@code processJetStreamFastBatchMsg}). Every replica
 * tracks the progress of each batch so that a new leader can continue it.
 */
final class FastBatchHandler {
    private static final int MAX_BATCHES = 1_000;

    /** The maximum acknowledgment interval in messages, which is divided equally among the open batches. */
    private static final int MAX_UNACKED_MESSAGES = 500;

    private static final class Batch {
        final FastBatchReply firstReply;
        Inbox reply = Inbox.NONE;

        /** Batch sequence of the last message received. */
        long lastReceived;

        long lastStored;
        long lastAcked;

        /** Stream sequence of the last stored message. */
        long lastStreamSeq;

        /** Number of messages proposed but not yet stored. */
        int pending;

        /** Number of messages between flow control acknowledgments. */
        int ackInterval;

        /** Whether the batch accepts no more messages. It is acknowledged once all of them are stored. */
        boolean committing;

        long lastActivityAt;

        /** Whether the idle timer is armed. */
        boolean timerArmed;

        Batch(FastBatchReply firstReply) {
            this.firstReply = firstReply;
        }
    }

    private final ServerContext env;
    private final PublishValidator validator;
    private final SortedMap<String, Batch> batches = new TreeMap<>();

    FastBatchHandler(ServerContext env, PublishValidator validator) {
        this.env = env;
        this.validator = validator;
    }

    // ---- leader only

    /**
     * Handles one message of a fast batch.
     *
     * @param lastSeq the stream sequence before the one that the message would receive
     * @return whether to propose the message
     */
    boolean accept(StreamConfig config, PublishRequest publish, Inbox reply, long lastSeq) {
        FastBatchReply batchReply = FastBatchReply.parse(publish.reply());
        ApiError error = validate(config, publish, batchReply);
        if (error != null) {
            env.outbox().reply(reply, new ApiResponse.PubFailed(config.name(), error));
            return false;
        }
        Batch batch = batches.computeIfAbsent(batchReply.id(), id -> startBatch(batchReply));
        recordActivity(batch);
        if (batchReply.op() == FastBatchReply.BatchOp.PING) {
            handlePing(config, batch, batchReply, reply);
            return false;
        }
        if (batch.committing || !checkSequence(config, batch, batchReply, reply)) {
            return false;
        }
        if (batchReply.op() == FastBatchReply.BatchOp.END) {
            discardLast(batch);
            finish(config, batch, reply);
            return false;
        }
        batch.committing = batchReply.isLast();
        if (batchReply.op() == FastBatchReply.BatchOp.START) {
            env.outbox().reply(reply, new ApiResponse.FlowAck(0, batch.ackInterval));
        }
        if (validator.validate(config, publish, lastSeq) instanceof ValidationResult.Declined declined) {
            onDeclined(config, batch, batchReply, reply, declined);
            return false;
        }
        batch.pending++;
        return true;
    }

    private @Nullable ApiError validate(StreamConfig config, PublishRequest publish, FastBatchReply batchReply) {
        ApiError sizeError = PublishValidator.checkSealedAndSize(config, publish);
        if (sizeError != null) {
            return sizeError;
        }
        if (!config.allowBatched()) {
            return ApiErrors.BATCH_PUBLISH_DISABLED;
        }
        if (batchReply.equals(FastBatchReply.INVALID)) {
            return ApiErrors.BATCH_PUBLISH_INVALID_PATTERN;
        }
        if (batchReply.id().length() > BatchPublishHandler.MAX_ID_LENGTH) {
            return ApiErrors.BATCH_PUBLISH_INVALID_ID;
        }
        if (batches.containsKey(batchReply.id())) {
            return null;
        }
        if (batchReply.seq() != 1) {
            return ApiErrors.BATCH_PUBLISH_UNKNOWN_ID;
        }
        return batches.size() == MAX_BATCHES ? ApiErrors.BATCH_PUBLISH_TOO_MANY : null;
    }

    private Batch startBatch(FastBatchReply batchReply) {
        Batch batch = new Batch(batchReply);
        batch.ackInterval = initialAckInterval(batchReply, batches.size() + 1);
        return batch;
    }

    private void recordActivity(Batch batch) {
        batch.lastActivityAt = env.now();
        if (!batch.timerArmed) {
            batch.timerArmed = true;
            env.scheduler().schedule(BatchPublishHandler.IDLE_TIMEOUT, () -> checkTimeout(batch));
        }
    }

    /** Returns the initial acknowledgment interval, which is 1 if other batches are open. */
    private static int initialAckInterval(FastBatchReply batchReply, int batchCount) {
        return batchCount > 1 ? 1 : Math.min(MAX_UNACKED_MESSAGES, batchReply.maxAckInterval());
    }

    /** Drops a batch that has been idle for too long. A committing batch is kept until its messages are stored. */
    private void checkTimeout(Batch batch) {
        long remaining = batch.lastActivityAt + BatchPublishHandler.IDLE_TIMEOUT - env.now();
        batch.timerArmed = remaining > 0 && batches.get(batch.firstReply.id()) == batch;
        if (batch.timerArmed) {
            env.scheduler().schedule(remaining, () -> checkTimeout(batch));
        } else if (!batch.committing) {
            batches.remove(batch.firstReply.id(), batch);
        }
    }

    /** Responds to a ping with the batch's progress, and reports a gap if messages are missing. */
    private void handlePing(StreamConfig config, Batch batch, FastBatchReply batchReply, Inbox reply) {
        boolean responded = false;
        if (batchReply.seq() > batch.lastReceived) {
            env.outbox().reply(reply, new ApiResponse.FlowGap(batch.lastReceived + 1, batchReply.seq() + 1));
            if (batch.firstReply.allowsGaps()) {
                batch.lastReceived = batchReply.seq();
                advanceIfNonePending(batch);
                responded = sendFlowAckIfDue(batch, reply);
            } else {
                responded = finish(config, batch, reply);
            }
        }
        if (!responded) {
            env.outbox().reply(reply, new ApiResponse.FlowAck(batch.lastAcked, batch.ackInterval));
        }
    }

    /** Returns whether the message is next in sequence or follows an allowed gap. Otherwise ends the batch. */
    private boolean checkSequence(StreamConfig config, Batch batch, FastBatchReply batchReply, Inbox reply) {
        long expectedSeq = batch.lastReceived + 1;
        if (batchReply.seq() > expectedSeq) {
            env.outbox().reply(reply, new ApiResponse.FlowGap(expectedSeq, batchReply.seq()));
        }
        if (batchReply.seq() == expectedSeq || batchReply.seq() > expectedSeq && batch.firstReply.allowsGaps()) {
            batch.lastReceived = batchReply.seq();
            return true;
        }
        finish(config, batch, reply);
        return false;
    }

    private static void discardLast(Batch batch) {
        batch.lastReceived--;
        advanceIfNonePending(batch);
    }

    /**
     * Advances the batch sequence of the last stored message to that of the last received one if no message is in
     * flight.
     */
    private static void advanceIfNonePending(Batch batch) {
        if (batch.pending == 0) {
            batch.lastStored = batch.lastReceived;
        }
    }

    /** Closes the batch to new messages. If all messages are stored, acknowledges the batch and returns true. */
    private boolean finish(StreamConfig config, Batch batch, Inbox reply) {
        batch.committing = true;
        if (batch.lastReceived != batch.lastStored) {
            return false;
        }
        batches.remove(batch.firstReply.id());
        env.outbox().reply(reply, finalPubAck(config, batch, batch.lastStreamSeq, false, batch.lastReceived));
        return true;
    }

    private static ApiResponse finalPubAck(StreamConfig config, Batch batch, long seq, boolean duplicate, long count) {
        return new ApiResponse.PubAck(config.name(), "", seq, duplicate, batch.firstReply.id(), (int) count, "");
    }

    /** Handles a message that was rejected or is a duplicate. */
    private void onDeclined(
            StreamConfig config,
            Batch batch,
            FastBatchReply batchReply,
            Inbox reply,
            ValidationResult.Declined result) {
        boolean isDuplicate = result instanceof ValidationResult.Duplicate;
        if (isDuplicate) {
            if (batch.pending == 0) {
                batch.lastStored = batchReply.seq();
                sendFlowAckIfDue(batch, reply);
            }
            if (!batchReply.isLast()) {
                return;
            }
        }
        if (!batchReply.allowsGaps() && batch.lastReceived == 1) {
            batches.remove(batchReply.id());
            ApiResponse response = result instanceof ValidationResult.Duplicate duplicate
                    ? finalPubAck(config, batch, duplicate.seq(), true, batchReply.seq())
                    : result.toResponse(config.name());
            env.outbox().reply(reply, response);
            return;
        }
        if (result instanceof ValidationResult.Rejected rejected) {
            env.outbox().reply(reply, new ApiResponse.FlowError(batchReply.seq(), rejected.error()));
        }
        if (batchReply.allowsGaps() && !batchReply.isLast()) {
            return;
        }
        if (!isDuplicate) {
            discardLast(batch);
        }
        finish(config, batch, reply);
    }

    /**
     * Sends a flow control acknowledgment if one is due and adapts the interval to the number of open batches. Returns
     * whether it sent one.
     */
    private boolean sendFlowAckIfDue(Batch batch, Inbox reply) {
        if (batch.lastStored < batch.lastAcked + batch.ackInterval) {
            return false;
        }
        batch.lastAcked += (batch.lastStored - batch.lastAcked) / batch.ackInterval * batch.ackInterval;
        int maxInterval = Math.min(
                batch.firstReply.maxAckInterval(), Math.max(1, MAX_UNACKED_MESSAGES / Math.max(1, batches.size())));
        batch.ackInterval = batch.ackInterval < maxInterval
                ? Math.min(maxInterval, 2 * batch.ackInterval)
                : Math.max(maxInterval, batch.ackInterval / 2);
        env.outbox().reply(reply, new ApiResponse.FlowAck(batch.lastAcked, batch.ackInterval));
        return true;
    }

    // ---- all replicas

    /**
     * Records that a message of a batch was stored or skipped.
     *
     * @param reply the message's reply subject, which identifies the batch
     * @param isLeader whether this replica responds to the client
     */
    void onStored(StreamConfig config, Inbox reply, long seq, boolean isLeader) {
        FastBatchReply batchReply = FastBatchReply.parse(reply);
        Batch batch = batches.get(batchReply.id());
        if (batch == null || !isLeader) {
            trackAsFollower(batchReply, reply, seq);
            return;
        }
        batch.reply = reply;
        batch.lastStreamSeq = seq;
        batch.pending = Math.max(0, batch.pending - 1);
        batch.lastStored = batch.pending == 0 ? batch.lastReceived : batchReply.seq();
        if (batch.committing) {
            finish(config, batch, reply);
        } else {
            sendFlowAckIfDue(batch, reply);
        }
    }

    /** Tracks the batch's progress without responding. */
    private void trackAsFollower(FastBatchReply batchReply, Inbox reply, long seq) {
        if (batchReply.isLast()) {
            batches.remove(batchReply.id());
            return;
        }
        Batch batch = batches.computeIfAbsent(batchReply.id(), id -> startBatch(batchReply));
        recordActivity(batch);
        batch.reply = reply;
        batch.lastStreamSeq = seq;
        batch.lastStored = batchReply.seq();
        batch.lastReceived = batchReply.seq();
    }

    /** Resumes all batches after this replica becomes the leader. Clients continue from the last stored message. */
    void resume() {
        for (Batch batch : List.copyOf(batches.values())) {
            batch.ackInterval = initialAckInterval(batch.firstReply, batches.size());
            batch.committing = false;
            batch.pending = 0;
            batch.lastReceived = batch.lastStored;
            batch.lastAcked = batch.lastStored;
            recordActivity(batch);
            env.outbox().reply(batch.reply, new ApiResponse.FlowAck(batch.lastAcked, batch.ackInterval));
        }
    }
}
