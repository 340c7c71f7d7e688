package wavetank.core.stream;

import wavetank.core.api.ApiResponse;
import wavetank.core.api.ServerContext;
import wavetank.core.stream.store.PurgeResult;
import wavetank.core.stream.store.StreamStore;

/** Applies committed purges, deletes and rollups to a replica's store. */
final class RemovalHandler {
    private static final String DELETE_RESPONSE_TYPE = "stream_msg_delete_response";

    private final ServerContext env;
    private final StreamNode stream;
    private final StreamStore store;
    private final StreamListener listener;
    private final PublishValidator validator;

    RemovalHandler(ServerContext env, StreamNode stream, StreamListener listener, PublishValidator validator) {
        this.env = env;
        this.stream = stream;
        this.store = stream.store();
        this.listener = listener;
        this.validator = validator;
    }

    void apply(StreamOp.Purge op) {
        long purgeBelowSeq = op.seq() > 0 ? op.seq() : op.upTo() + 1;
        boolean isUnfiltered = op.filter().isEmpty() && op.keep() == 0;
        PurgeResult purged = PurgeResult.EMPTY;
        if (!isUnfiltered) {
            purged = store.purge(op.filter(), purgeBelowSeq, op.keep());
        } else if (purgeBelowSeq > 1 || stream.memberOrNull() == null && op.seq() == 0) {
            // On an empty replicated stream, a full purge means "below sequence 1" and has no effect.
            purged = new PurgeResult(store.compact(purgeBelowSeq), null);
        }
        notifyPurged(op.filter(), purged);
        if (stream.isResponder()) {
            env.outbox().reply(op.reply(), new ApiResponse.Purged(purged.count()));
        }
    }

    void apply(StreamOp.DeleteMessage op) {
        boolean removed = store.remove(op.seq());
        listener.onRemoved(stream);
        if (stream.isResponder()) {
            env.outbox()
                    .reply(
                            op.reply(),
                            removed ? new ApiResponse.Success(DELETE_RESPONSE_TYPE) : deleteFailure(op.seq()));
        }
    }

    /** Returns the response for deleting a message that does not exist. */
    ApiResponse deleteFailure(long seq) {
        return new ApiResponse.Failed(DELETE_RESPONSE_TYPE, validator.missingMessageError(stream.config(), seq), null);
    }

    /** Applies the message's rollup header, if any, by purging all earlier messages or those on its subject. */
    void rollUp(StreamOp.Message op, long seq) {
        boolean isAllowed = stream.config().allowRollup() && stream.config().mirror() == null;
        String mode = isAllowed ? PublishValidator.rollup(op.headers()) : "";
        if (!mode.isEmpty()) {
            String filter = mode.equals("all") ? "" : op.subject();
            notifyPurged(filter, store.purge(filter, seq, 0));
        }
    }

    /** Purges the subject's messages below {@code seq}. */
    void purgeSubject(String subject, long seq) {
        PurgeResult purged = store.purge(subject, seq, 0);
        if (purged.count() > 0) {
            notifyPurged(subject, purged);
        }
    }

    private void notifyPurged(String filter, PurgeResult purged) {
        listener.onRemoved(stream);
        listener.onPurged(stream, filter, purged);
    }
}
