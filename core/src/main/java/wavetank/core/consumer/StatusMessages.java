package wavetank.core.consumer;

import wavetank.core.api.consumer.Delivery;

/** What a consumer tells its clients instead of messages: empty ones with a status (section 4.8 of the wire spec). */
final class StatusMessages {
    /** Where a consumer stands, for heartbeats. */
    interface Position {
        long lastConsumerSeq();

        long lastStreamSeq();
    }

    private static final int CONTROL_STATUS = 100;

    private final String stream;
    private final String consumer;
    private final Position position;

    StatusMessages(String stream, String consumer, Position position) {
        this.stream = stream;
        this.consumer = consumer;
        this.position = position;
    }

    Delivery status(int code, String text) {
        return Delivery.status(stream, consumer, code, text);
    }

    /** The end of a request that still wanted so much. */
    Delivery statusWithPending(int code, String text, int messages, int bytes) {
        return status(code, text)
                .withHeader("Nats-Pending-Messages", Integer.toString(messages))
                .withHeader("Nats-Pending-Bytes", Integer.toString(bytes));
    }

    Delivery heartbeat() {
        return status(CONTROL_STATUS, "Idle Heartbeat")
                .withHeader("Nats-Last-Consumer", Long.toString(position.lastConsumerSeq()))
                .withHeader("Nats-Last-Stream", Long.toString(position.lastStreamSeq()));
    }

    /** A heartbeat that repeats a flow-control request, as long as that has not been answered; {@code stalledReply}: where, or empty. */
    Delivery heartbeat(String stalledReply) {
        return stalledReply.isEmpty() ? heartbeat() : heartbeat().withHeader("Nats-Consumer-Stalled", stalledReply);
    }

    /** Asks the client to say, at {@code reply}, that it has got everything up to here. */
    Delivery flowControl(String reply) {
        return status(CONTROL_STATUS, "FlowControl Request").withReply(reply);
    }
}
