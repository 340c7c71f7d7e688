package wavetank.core.consumer;

import java.time.Instant;

/** Who is told what happens in a consumer's replica. */
public interface ConsumerListener {
    /** This replica leads its consumer from now on, or does not (any more). */
    void onLeaderChanged(ConsumerNode consumer, boolean leader);

    /** A message needs no more from this consumer. */
    void onAcknowledged(ConsumerNode consumer, long streamSeq);

    /** Nobody has used the consumer for as long as it may be left alone. */
    void onInactive(ConsumerNode consumer);

    /** A message has been given out as often as it may be, {@code deliveries} times, and is given up. */
    void onMaxDeliveriesExceeded(ConsumerNode consumer, long streamSeq, int deliveries);

    /** A client refuses a message for now. */
    void onNak(ConsumerNode consumer, Acknowledgment ack);

    /** A message will not be given out again: a client does not want it, or it is gone; its reason may be empty. */
    void onTerminated(ConsumerNode consumer, Acknowledgment ack);

    /** A client has acknowledged a message, {@code micros} after it got it; told of the share of messages that the consumer wants sampled. */
    void onAckSampled(ConsumerNode consumer, Acknowledgment ack, long micros);

    /** The consumer pauses from now on, or goes on; {@code until}: when the pause ends or ended. */
    void onPauseChanged(ConsumerNode consumer, boolean isPaused, Instant until);

    /** One client of that group has the consumer for itself. */
    void onPinned(ConsumerNode consumer, String group, String client);

    /** It has it no more; {@code reason}: {@code admin} or {@code timeout}. */
    void onUnpinned(ConsumerNode consumer, String group, String reason);

    /** The consumer begins again as a client has asked. */
    void onReset(ConsumerNode consumer, ConsumerOp.Reset reset);

    /** The RAFT node has closed itself for good. */
    void onClosed(ConsumerNode consumer);
}
