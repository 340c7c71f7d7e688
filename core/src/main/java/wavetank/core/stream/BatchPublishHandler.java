package wavetank.core.stream;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.kernel.Micros;

/** Entry point for batch publishes, which dispatches to the atomic or the fast batch handler. */
final class BatchPublishHandler {
    static final int MAX_ID_LENGTH = 64;

    /** Idle time after which a batch is abandoned, in µs. */
    static final long IDLE_TIMEOUT = 10 * Micros.SECOND;

    /** Receiver of the validated messages and batches to propose. */
    interface Proposer {
        void proposeAccepted(PublishRequest publish, Inbox reply);

        void proposeAccepted(StreamOp.Batch batch);
    }

    private final ServerContext env;
    private final PublishValidator validator;
    private final Proposer proposer;
    private final CounterHandler counters;
    private final AtomicBatchHandler.AbandonListener abandonListener;

    // Created on first use, because most streams receive no batches.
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
     * Handles one message of a batch and proposes whatever is ready to be stored.
     *
     * @param nextSeq the sequence that the next proposed message receives
     * @param lseq the preceding sequence, including failed operations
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
     * Acknowledges a message that was stored or skipped.
     *
     * @param isLeader whether this replica has been announced as the leader
     * @param isResponder whether this replica responds to clients
     */
    void onStored(StreamConfig config, StreamOp.Message op, long seq, boolean isLeader, boolean isResponder) {
        if (FastBatchReply.isFastBatch(op.reply())) {
            fast().onStored(config, op.reply(), seq, isLeader);
        } else if (isResponder) {
            ApiResponse.PubAck acknowledgment = AtomicBatchHandler.acknowledgment(config, op, seq);
            env.outbox().reply(op.reply(), acknowledgment);
        }
    }

    /** Applies a configuration update. */
    void update(StreamConfig config) {
        if (!config.allowBatched()) {
            fast = null;
        }
    }

    /** Handles a leader change: staged atomic batches are discarded and fast batches are resumed. */
    void onLeadershipChange(boolean isLeader) {
        if (atomic != null) {
            atomic.discardAll();
        }
        if (isLeader && fast != null) {
            fast.resume();
        }
    }
}
