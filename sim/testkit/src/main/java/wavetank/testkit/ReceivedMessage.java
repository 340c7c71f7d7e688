package wavetank.testkit;

import java.time.Duration;
import wavetank.core.api.common.Headers;
import wavetank.core.api.consumer.Delivery;
import wavetank.sim.model.ClientAction;

/**
 * One delivery of a message by {@link ConsumerHandle#fetch}.
 *
 * <p>Each acknowledgment method waits up to 5 s of virtual time for the server's confirmation, like {@code ackSync} in
 * the client libraries, and throws a {@link JetStreamException} if there is none. It throws
 * {@link IllegalStateException} if the consumer's ack policy is {@code NONE}. The consumer redelivers a message that is
 * not acknowledged within its ack wait, which is 30 s by default.
 */
public final class ReceivedMessage {
    private final ConsumerHandle consumer;
    private final Delivery delivery;

    ReceivedMessage(ConsumerHandle consumer, Delivery delivery) {
        this.consumer = consumer;
        this.delivery = delivery;
    }

    /** {@return the message's sequence in its stream, as in {@link PublishAck#sequence()}} */
    public long sequence() {
        return delivery.streamSeq();
    }

    /** {@return the number of this delivery among all deliveries of the consumer, including redeliveries} */
    public long consumerSequence() {
        return delivery.consumerSeq();
    }

    /** {@return how often the consumer has delivered this message: 1 for the first delivery} */
    public int deliveryCount() {
        return delivery.delivered();
    }

    /** {@return the subject under which the message is stored} */
    public String subject() {
        return delivery.subject();
    }

    /** {@return the headers} {@code headers().get(name)} returns an empty string for a missing header. */
    public Headers headers() {
        return delivery.headers();
    }

    /** {@return a copy of the payload} */
    public byte[] data() {
        return delivery.payload().toBytes();
    }

    /** {@return the payload decoded as UTF-8} */
    public String text() {
        return delivery.payload().text();
    }

    /** Acknowledges that the message has been processed. */
    public void ack() {
        consumer.acknowledge(delivery, ClientAction.AckType.ACK, 0);
    }

    /** Asks for the message to be redelivered at once. */
    public void nak() {
        nak(Duration.ZERO);
    }

    /**
     * Asks for the message to be redelivered later.
     *
     * @param delay the time until the redelivery
     */
    public void nak(Duration delay) {
        consumer.acknowledge(delivery, ClientAction.AckType.NAK, Arguments.micros(delay, "delay"));
    }

    /** Tells the consumer never to redeliver the message, although it has not been processed. */
    public void term() {
        consumer.acknowledge(delivery, ClientAction.AckType.TERM, 0);
    }

    /** Reports that the message is still being processed, which restarts its ack wait. */
    public void inProgress() {
        consumer.acknowledge(delivery, ClientAction.AckType.IN_PROGRESS, 0);
    }

    /** Returns a description such as {@code #1 orders.new (16 B, delivery 2)}. */
    @Override
    public String toString() {
        return "#" + sequence() + " " + subject() + " (" + delivery.payload() + ", delivery " + deliveryCount() + ")";
    }
}
