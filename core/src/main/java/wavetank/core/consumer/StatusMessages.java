package wavetank.core.consumer;

import wavetank.core.api.consumer.Delivery;

/**
 * Factory for the status messages that a consumer sends to clients: heartbeats, flow control requests and pull request
 * errors.
 */
final class StatusMessages {
    /** The consumer's last delivered consumer and stream sequences, which heartbeats report. */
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

    /**
     * Creates the final status of a pull request, with the number of messages and bytes that were requested but not
     * delivered.
     */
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

    /**
     * Creates a heartbeat that repeats the reply subject of an outstanding flow control request, unless that subject is
     * empty.
     */
    Delivery heartbeat(String stalledReply) {
        return stalledReply.isEmpty() ? heartbeat() : heartbeat().withHeader("Nats-Consumer-Stalled", stalledReply);
    }

    /** Creates a flow control request to which the client responds on {@code reply}. */
    Delivery flowControl(String reply) {
        return status(CONTROL_STATUS, "FlowControl Request").withReply(reply);
    }
}
