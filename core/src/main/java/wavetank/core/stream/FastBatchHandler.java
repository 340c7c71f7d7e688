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
 * Messages that clients send without waiting for each one's acknowledgment: now and then the leader says how far it has come, and at the end it acknowledges all (NATS
 * {@code processJetStreamFastBatchMsg}). Each replica knows how far batches have come, so that the next leader can go on.
 */
final class FastBatchHandler {
    private static final int MAX_BATCHES = 1_000;

    /** All clients together hear of each so many messages. */
    private static final int MAX_UNACKED_MESSAGES = 500;

    private static final class Batch {
        final FastBatchReply start;
        Inbox reply = Inbox.NONE;

        /** Number of the last message that came, of the last one that is stored, and of the last one that the client was told of. */
        long lastReceived;

        long lastStored;
        long lastAcked;

        /** The sequence of the last one that is stored. */
        long lastStreamSeq;

        /** How many are under way into the store. */
        int pending;

        /** The client hears of each so many. */
        int ackInterval;

        /** Nothing more is taken: it is acknowledged when all is stored. */
        boolean committing;

        long lastActivityAt;

        /** Whether somebody looks after it, should its client fall silent. */
        boolean timerArmed;

        Batch(FastBatchReply start) {
            this.start = start;
        }
    }

    private final ServerContext env;
    private final PublishValidator validator;
    private final SortedMap<String, Batch> batches = new TreeMap<>();

    FastBatchHandler(ServerContext env, PublishValidator validator) {
        this.env = env;
        this.validator = validator;
    }

    // ---- at the leader

    /**
     * Takes a message.
     *
     * @param lastSeq the sequence before the one that it would get
     * @return whether it is to be proposed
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
        ApiResponse response = validator.validate(config, publish, lastSeq);
        if (response != null) {
            handleNotStored(config, batch, batchReply, reply, response);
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

    /** Beside others, a client begins slowly. */
    private static int initialAckInterval(FastBatchReply batchReply, int batchCount) {
        return batchCount > 1 ? 1 : Math.min(MAX_UNACKED_MESSAGES, batchReply.flow());
    }

    /** Forgets a batch that has heard nothing for too long; one that ends waits for what is under way. */
    private void checkTimeout(Batch batch) {
        long remaining = batch.lastActivityAt + BatchPublishHandler.IDLE_TIMEOUT - env.now();
        batch.timerArmed = remaining > 0 && batches.get(batch.start.id()) == batch;
        if (batch.timerArmed) {
            env.scheduler().schedule(remaining, () -> checkTimeout(batch));
        } else if (!batch.committing) {
            batches.remove(batch.start.id(), batch);
        }
    }

    /** The client has heard nothing, or wants to know whether all has come. */
    private void handlePing(StreamConfig config, Batch batch, FastBatchReply batchReply, Inbox reply) {
        boolean responded = false;
        if (batchReply.seq() > batch.lastReceived) {
            env.outbox().reply(reply, new ApiResponse.FlowGap(batch.lastReceived + 1, batchReply.seq() + 1));
            if (batch.start.gapOk()) {
                batch.lastReceived = batchReply.seq();
                advanceIfIdle(batch);
                responded = sendFlowAckIfDue(batch, reply);
            } else {
                responded = finish(config, batch, reply);
            }
        }
        if (!responded) {
            env.outbox().reply(reply, new ApiResponse.FlowAck(batch.lastAcked, batch.ackInterval));
        }
    }

    /** Whether nothing is missing before a message, or that does not matter; if it does, the batch ends. */
    private boolean checkSequence(StreamConfig config, Batch batch, FastBatchReply batchReply, Inbox reply) {
        long expected = batch.lastReceived + 1;
        if (batchReply.seq() > expected) {
            env.outbox().reply(reply, new ApiResponse.FlowGap(expected, batchReply.seq()));
        }
        if (batchReply.seq() == expected || batchReply.seq() > expected && batch.start.gapOk()) {
            batch.lastReceived = batchReply.seq();
            return true;
        }
        finish(config, batch, reply);
        return false;
    }

    private static void discardLast(Batch batch) {
        batch.lastReceived--;
        advanceIfIdle(batch);
    }

    /** With nothing under way, all that came is stored, or never will be. */
    private static void advanceIfIdle(Batch batch) {
        if (batch.pending == 0) {
            batch.lastStored = batch.lastReceived;
        }
    }

    /** Takes nothing more; acknowledges the batch at once if all is stored, and says whether it is. */
    private boolean finish(StreamConfig config, Batch batch, Inbox reply) {
        batch.committing = true;
        if (batch.lastReceived != batch.lastStored) {
            return false;
        }
        batches.remove(batch.start.id());
        env.outbox().reply(reply, acknowledgment(config, batch, batch.lastStreamSeq, false, batch.lastReceived));
        return true;
    }

    private static ApiResponse acknowledgment(
            StreamConfig config, Batch batch, long seq, boolean duplicate, long count) {
        return new ApiResponse.PubAck(config.name(), "", seq, duplicate, batch.start.id(), (int) count, "");
    }

    /** A message is refused, or is there already. */
    private void handleNotStored(
            StreamConfig config, Batch batch, FastBatchReply batchReply, Inbox reply, ApiResponse response) {
        boolean isDuplicate = response instanceof ApiResponse.PubAck;
        if (isDuplicate) {
            if (batch.pending == 0) {
                batch.lastStored = batchReply.seq();
                sendFlowAckIfDue(batch, reply);
            }
            if (!batchReply.isLast()) {
                return;
            }
        }
        if (!batchReply.gapOk() && batch.lastReceived == 1) {
            batches.remove(batchReply.id());
            env.outbox()
                    .reply(
                            reply,
                            response instanceof ApiResponse.PubAck ack
                                    ? acknowledgment(config, batch, ack.seq(), true, batchReply.seq())
                                    : response);
            return;
        }
        if (response instanceof ApiResponse.PubFailed failed) {
            env.outbox().reply(reply, new ApiResponse.FlowError(batchReply.seq(), failed.error()));
        }
        if (batchReply.gapOk() && !batchReply.isLast()) {
            return;
        }
        if (!isDuplicate) {
            discardLast(batch);
        }
        finish(config, batch, reply);
    }

    /** Tells the client how far its batch has come if it was told long enough ago, and adapts its pace to how many others there are. */
    private boolean sendFlowAckIfDue(Batch batch, Inbox reply) {
        if (batch.lastStored < batch.lastAcked + batch.ackInterval) {
            return false;
        }
        batch.lastAcked += (batch.lastStored - batch.lastAcked) / batch.ackInterval * batch.ackInterval;
        int maxInterval = Math.min(batch.start.flow(), Math.max(1, MAX_UNACKED_MESSAGES / Math.max(1, batches.size())));
        batch.ackInterval = batch.ackInterval < maxInterval
                ? Math.min(maxInterval, 2 * batch.ackInterval)
                : Math.max(maxInterval, batch.ackInterval / 2);
        env.outbox().reply(reply, new ApiResponse.FlowAck(batch.lastAcked, batch.ackInterval));
        return true;
    }

    // ---- at every replica

    /**
     * A message that is part of a batch is stored, or counts as such.
     *
     * @param reply where its sender hears something
     * @param isLeader whether this replica answers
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

    /** Keeps up with what the leader does. */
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

    /** This replica leads now: clients go on from what is stored. */
    void resume() {
        for (Batch batch : List.copyOf(batches.values())) {
            batch.ackInterval = initialAckInterval(batch.start, batches.size());
            batch.committing = false;
            batch.pending = 0;
            batch.lastReceived = batch.lastStored;
            batch.lastAcked = batch.lastStored;
            recordActivity(batch);
            env.outbox().reply(batch.reply, new ApiResponse.FlowAck(batch.lastAcked, batch.ackInterval));
        }
    }
}
