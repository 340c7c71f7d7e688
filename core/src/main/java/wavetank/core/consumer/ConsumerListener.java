package wavetank.core.consumer;

import java.time.Instant;

/** Callbacks from a consumer replica to the server that hosts it. */
public interface ConsumerListener {
    /** Called when the replica gains or loses leadership, or observes a leader change as a follower. */
    void onLeaderChanged(ConsumerNode consumer, boolean leader);

    /** Called when this consumer no longer needs a message. */
    void onAcknowledged(ConsumerNode consumer, long streamSeq);

    /** Called when the consumer has been idle for its inactive threshold. */
    void onInactive(ConsumerNode consumer);

    /** Called when a message has reached the delivery limit after {@code deliveries} attempts. */
    void onMaxDeliveriesExceeded(ConsumerNode consumer, long streamSeq, int deliveries);

    /** Called when a client negatively acknowledges a message. */
    void onNak(ConsumerNode consumer, Acknowledgment ack);

    /** Called when a client terminates a message or a pending message is deleted. The reason may be empty. */
    void onTerminated(ConsumerNode consumer, Acknowledgment ack);

    /** Called for each sampled acknowledgment. {@code micros} is the time from delivery to acknowledgment. */
    void onAckSampled(ConsumerNode consumer, Acknowledgment ack, long micros);

    /** Called when the consumer is paused or resumed. {@code until} is the pause deadline. */
    void onPauseChanged(ConsumerNode consumer, boolean isPaused, Instant until);

    /** Called when the priority group is pinned to a client, which then receives all of the group's messages. */
    void onPinned(ConsumerNode consumer, String group, String client);

    /**
     * Called when the priority group is no longer pinned to a client. {@code reason} is {@code admin} or
     * {@code timeout}.
     */
    void onUnpinned(ConsumerNode consumer, String group, String reason);

    /** Called on the leader when a reset has been applied. */
    void onReset(ConsumerNode consumer, ConsumerOp.Reset reset);

    /** Called when the Raft node has shut down permanently. */
    void onClosed(ConsumerNode consumer);
}
