package wavetank.core.stream;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.kernel.Micros;

/** Entry point for batch publishes, which dispatches to the atomic or the fast batch handler. */
final class BatchPublishHandler {
    static final int MAX_ID_LENGTH = 64;

    /** Idle time after which a batch is abandoned, in µs. */
    static final long IDLE_TIMEOUT = 10 * Micros.SECOND;

    /** The stream replica that proposes validated messages and batches. */
    interface Callbacks extends AtomicBatchHandler.Callbacks {
        /** Proposes one message of a fast batch. */
        void proposeMessage(PublishRequest publish, Inbox reply);
    }

    private final ServerContext env;
    private final PublishValidator validator;
    private final CounterHandler counters;
    private final Callbacks callbacks;

    // Created on first use, because most streams receive no batches.
    private @Nullable AtomicBatchHandler atomicHandler;
    private @Nullable FastBatchHandler fastHandler;

    BatchPublishHandler(ServerContext env, PublishValidator validator, CounterHandler counters, Callbacks callbacks) {
        this.env = env;
        this.validator = validator;
        this.counters = counters;
        this.callbacks = callbacks;
    }

    static boolean isBatchMessage(PublishRequest publish) {
        return FastBatchReply.isFastBatch(publish.reply()) || AtomicBatchHandler.isBatchMessage(publish);
    }

    private AtomicBatchHandler atomicHandler() {
        AtomicBatchHandler handler =
                atomicHandler == null ? new AtomicBatchHandler(env, validator, counters, callbacks) : atomicHandler;
        atomicHandler = handler;
        return handler;
    }

    private FastBatchHandler fastHandler() {
        FastBatchHandler handler = fastHandler == null ? new FastBatchHandler(env, validator) : fastHandler;
        fastHandler = handler;
        return handler;
    }

    /**
     * Handles one message of a batch and proposes whatever is ready to be stored.
     *
     * @param nextSeq the sequence that the next proposed message receives
     * @param lseq the number of messages proposed to the stream so far, including those rejected when applied (NATS
     *     {@code lseq})
     */
    void onPublish(StreamConfig config, PublishRequest publish, Inbox reply, long nextSeq, long lseq) {
        if (!FastBatchReply.isFastBatch(publish.reply())) {
            atomicHandler().stage(config, publish, reply, nextSeq, lseq);
        } else if (fastHandler().accept(config, publish, reply, nextSeq - 1)) {
            callbacks.proposeMessage(publish, reply);
        }
    }

    /** Advances a fast batch after one of its messages was stored, and sends any acknowledgment that is due. */
    void onFastBatchMessageStored(StreamConfig config, Inbox reply, long seq, boolean isLeader) {
        fastHandler().onStored(config, reply, seq, isLeader);
    }

    /** Applies a configuration update. */
    void update(StreamConfig config) {
        if (!config.allowBatched()) {
            fastHandler = null;
        }
    }

    /** Handles a leader change: staged atomic batches are discarded and fast batches are resumed. */
    void onLeadershipChange(boolean isLeader) {
        if (atomicHandler != null) {
            atomicHandler.discardAll();
        }
        if (isLeader && fastHandler != null) {
            fastHandler.resume();
        }
    }
}
