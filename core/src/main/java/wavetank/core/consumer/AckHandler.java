package wavetank.core.consumer;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.Outbox;

/**
 * Processes client acknowledgments (NATS {@code processAck}). If an acknowledgment has a reply subject, a confirmation
 * is sent to that subject.
 */
final class AckHandler {
    private final ConsumerNode node;
    private final PendingMessages pending;
    private final Outbox outbox;

    /**
     * The reply subjects that receive a confirmation once their acknowledgment commits, by stream sequence. The map is
     * never iterated, so its hash order cannot affect determinism.
     */
    private final Long2ObjectOpenHashMap<Inbox> awaitingCommit = new Long2ObjectOpenHashMap<>(1);

    AckHandler(ConsumerNode node, PendingMessages pending, Outbox outbox) {
        this.node = node;
        this.pending = pending;
        this.outbox = outbox;
    }

    /**
     * Handles an acknowledgment and sends a confirmation to {@code reply}. Returns whether more messages may have
     * become deliverable.
     */
    boolean handle(Acknowledgment ack, Inbox reply, long now) {
        boolean wasAtMaxAckPending = pending.isFull();
        switch (ack.kind()) {
            case ACK -> acknowledge(ack, reply, now);
            case NEXT -> acknowledge(ack, Inbox.NONE, now);
            case TERM -> {
                acknowledge(ack, reply, now);
                node.onTerminated(ack);
            }
            case NAK -> {
                boolean isPending = pending.nak(ack, now);
                if (isPending) {
                    node.onNak(ack);
                }
                sendConfirmation(reply);
                return isPending;
            }
            case PROGRESS -> {
                pending.markInProgress(ack.streamSeq(), now);
                sendConfirmation(reply);
            }
            case UNKNOWN -> sendConfirmation(reply);
        }
        return wasAtMaxAckPending;
    }

    private void acknowledge(Acknowledgment ack, Inbox reply, long now) {
        PendingMessages.PendingMessage message = pending.find(ack.streamSeq());
        if (node.isReplicated() && !reply.isNone()) {
            awaitingCommit.put(ack.streamSeq(), reply);
        }
        PendingMessages.AckOutcome outcome = pending.acknowledge(ack.streamSeq(), ack.consumerSeq());
        boolean isSubmitted = outcome == PendingMessages.AckOutcome.SUBMITTED;
        if (isSubmitted && message != null && ack.kind() != AckKind.TERM) {
            node.sampleAck(ack, now - message.since());
        }
        if (!isSubmitted) {
            awaitingCommit.remove(ack.streamSeq());
        }
        if (outcome == PendingMessages.AckOutcome.DUPLICATE || isSubmitted && !node.isReplicated()) {
            sendConfirmation(reply);
        }
    }

    private void sendConfirmation(Inbox reply) {
        outbox.reply(reply, new ApiResponse.Success(""));
    }

    /** Confirms an acknowledgment that has been committed. */
    void onCommitted(long streamSeq) {
        Inbox reply = awaitingCommit.remove(streamSeq);
        if (reply != null) {
            sendConfirmation(reply);
        }
    }
}
