package wavetank.core.stream;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.kernel.Micros;

/** Messages that clients send as parts of a batch, of either kind. */
final class BatchPublishHandler {
    static final int MAX_ID_LENGTH = 64;

    /** A batch that hears nothing for so long is given up, µs. */
    static final long IDLE_TIMEOUT = 10 * Micros.SECOND;

    /** Who puts into the log what is to be stored. */
    interface Proposer {
        void proposeAccepted(PublishRequest publish, Inbox reply);

        void proposeAccepted(StreamOp.Batch batch);
    }

    private final ServerContext env;
    private final PublishValidator validator;
    private final Proposer proposer;
    private final CounterHandler counters;
    private final AtomicBatchHandler.AbandonListener abandonListener;

    // Most streams have neither.
    private @Nullable AtomicBatchHandler atomic;
    private @Nullable FastBatchHandler fast;

    BatchPublishHandler(
            ServerContext env,
            PublishValidator validator,
            CounterHandler counters,
            AtomicBatchHandler.AbandonListener abandonListener,
            Proposer proposer) {
        this.env = env;
        this.validator = validator;
        this.proposer = proposer;
        this.counters = counters;
        this.abandonListener = abandonListener;
    }

    static boolean isBatchMessage(PublishRequest publish) {
        return FastBatchReply.isFastBatch(publish.reply()) || AtomicBatchHandler.isBatchMessage(publish);
    }

    private AtomicBatchHandler atomic() {
        AtomicBatchHandler handler =
                atomic == null ? new AtomicBatchHandler(env, validator, counters, abandonListener) : atomic;
        atomic = handler;
        return handler;
    }

    private FastBatchHandler fast() {
        FastBatchHandler handler = fast == null ? new FastBatchHandler(env, validator) : fast;
        fast = handler;
        return handler;
    }

    /**
     * Takes a part of a batch, and proposes what is to be stored now.
     *
     * @param nextSeq the sequence of the first message that is proposed now
     * @param lseq last sequence before it, failed operations counted
     */
    void onPublish(StreamConfig config, PublishRequest publish, Inbox reply, long nextSeq, long lseq) {
        if (!FastBatchReply.isFastBatch(publish.reply())) {
            StreamOp.Batch batch = atomic().stage(config, publish, reply, nextSeq, lseq);
            if (batch != null) {
                proposer.proposeAccepted(batch);
            }
        } else if (fast().accept(config, publish, reply, nextSeq - 1)) {
            proposer.proposeAccepted(publish, reply);
        }
    }

    /**
     * A message is stored, or counts as such: whoever waits for it hears of it.
     *
     * @param isLeader whether this replica is announced as the leader
     * @param isResponder whether it answers for the group
     */
    void onStored(StreamConfig config, StreamOp.Message op, long seq, boolean isLeader, boolean isResponder) {
        if (FastBatchReply.isFastBatch(op.reply())) {
            fast().onStored(config, op.reply(), seq, isLeader);
        } else if (isResponder) {
            ApiResponse.PubAck acknowledgment = AtomicBatchHandler.acknowledgment(config, op, seq);
            env.outbox().reply(op.reply(), acknowledgment);
        }
    }

    /** Another configuration is in force. */
    void update(StreamConfig config) {
        if (!config.allowBatched()) {
            fast = null;
        }
    }

    /** Another replica leads, or this one: atomic batches that are under way are lost, fast ones go on. */
    void onLeadershipChange(boolean isLeader) {
        if (atomic != null) {
            atomic.discardAll();
        }
        if (isLeader && fast != null) {
            fast.resume();
        }
    }
}
