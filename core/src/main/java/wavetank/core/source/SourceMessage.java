package wavetank.core.source;

import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.Delivery;

/** What a copying stream's leader and the consumer that feeds it say to each other. The consumer's deliver subject tells attempts apart. */
public sealed interface SourceMessage {
    /**
     * To all servers: whoever leads the origin shall make that consumer for {@code targetStream}, a stream that the sender leads. Where messages go when they
     * are acknowledged, the meta leader makes {@code durable} instead.
     */
    record CreateConsumer(String targetStream, ConsumerConfig consumer, ConsumerConfig durable)
            implements SourceMessage {}

    /** The consumer is there; {@code startAfterSeq}: the last sequence that it passes over. */
    record ConsumerCreated(String deliverSubject, String consumer, long startAfterSeq) implements SourceMessage {}

    /** The copy listens to its durable consumer, and wants what comes from {@code nextSeq} on; 0 = from where the consumer is. */
    record Subscribe(String consumer, String deliverSubject, long nextSeq) implements SourceMessage {}

    /** A message, a heartbeat, or the question whether the copy keeps up. */
    record Deliver(String deliverSubject, Delivery delivery) implements SourceMessage {}

    /** The copy keeps up: the answer to the question that came with that subject, if there was one; and the last message that it has, 0 = none. */
    record FlowControlResponse(String consumer, String subject, long streamSeq, long consumerSeq)
            implements SourceMessage {}

    /** The consumer is needed no more. */
    record ReleaseConsumer(String consumer) implements SourceMessage {}
}
