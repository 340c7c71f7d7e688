package wavetank.core.source;

import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.Delivery;

/**
 * The protocol between the leader of a mirror or sourcing stream and its consumer on the origin stream (the stream
 * being copied). Each request for a consumer uses a new deliver subject, which distinguishes its messages from those of
 * earlier consumers.
 */
public sealed interface SourceMessage {
    /**
     * A broadcast request for the origin stream's leader to create {@code consumer} for the sender's stream. If the
     * origin has interest or work-queue retention, the meta leader creates {@code durable} instead.
     */
    record CreateConsumer(String targetStream, ConsumerConfig consumer, ConsumerConfig durable)
            implements SourceMessage {}

    /** The response to a create request. {@code startAfterSeq} is the last sequence that the consumer skips. */
    record ConsumerCreated(String deliverSubject, String consumer, long startAfterSeq) implements SourceMessage {}

    /**
     * A subscription to the durable consumer, starting at {@code nextSeq}, or at the consumer's current position if it
     * is 0.
     */
    record Subscribe(String consumer, String deliverSubject, long nextSeq) implements SourceMessage {}

    /** A message, heartbeat or flow control request from the consumer. */
    record Deliver(String deliverSubject, Delivery delivery) implements SourceMessage {}

    /**
     * A flow control response. {@code subject} is the request's reply subject, or empty. {@code streamSeq} is the last
     * origin sequence to acknowledge, or 0.
     */
    record FlowControlResponse(String consumer, String subject, long streamSeq, long consumerSeq)
            implements SourceMessage {}

    /** A notification that the consumer is no longer needed. */
    record ReleaseConsumer(String consumer) implements SourceMessage {}
}
