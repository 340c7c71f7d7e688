package wavetank.core.api.consumer;

import java.time.Instant;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;

/**
 * What a consumer sends to a client: a message, or a status (then {@code streamSeq} is 0 and the headers say which).
 *
 * @param stream name of the stream
 * @param consumer name of the consumer
 * @param subject the one that the message was stored under; empty for a status
 * @param reply where the client says something about it; empty when nothing is expected
 * @param streamSeq its sequence in the stream
 * @param consumerSeq its sequence in the consumer
 * @param delivered how often it has been delivered, this time included
 */
public record Delivery(
        String stream,
        String consumer,
        String subject,
        String reply,
        Headers headers,
        Payload payload,
        long streamSeq,
        long consumerSeq,
        int delivered) {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** A status message, such as {@code 404 No Messages} or {@code 409 Leadership Change}. */
    public static Delivery status(String stream, String consumer, int code, String text) {
        return new Delivery(
                stream,
                consumer,
                "",
                "",
                Headers.of("Status", Integer.toString(code)).with("Description", text),
                Payload.EMPTY,
                0,
                0,
                0);
    }

    /** Where a message is acknowledged that was stored then; {@code pending}: messages still to come (NATS {@code ackReply}). */
    public static String ackSubject(
            String stream,
            String consumer,
            int delivered,
            long streamSeq,
            long consumerSeq,
            Instant storedAt,
            long pending) {
        long nanos = storedAt.getEpochSecond() * NANOS_PER_SECOND + storedAt.getNano();
        return "$JS.ACK." + stream + "." + consumer + "." + delivered + "." + streamSeq + "." + consumerSeq + "."
                + nanos + "." + pending;
    }

    public Delivery withHeader(String name, String value) {
        return with(headers.with(name, value), payload, reply);
    }

    /** The same, answered at that subject. */
    public Delivery withReply(String subject) {
        return with(headers, payload, subject);
    }

    /** Its headers only, with the size of what is left out. */
    public Delivery withoutPayload() {
        return with(headers.with("Nats-Msg-Size", Integer.toString(payload.size())), Payload.EMPTY, reply);
    }

    private Delivery with(Headers newHeaders, Payload newPayload, String newReply) {
        return new Delivery(
                stream, consumer, subject, newReply, newHeaders, newPayload, streamSeq, consumerSeq, delivered);
    }

    public boolean isStatus() {
        return streamSeq == 0;
    }

    /** What it counts for in limits of clients: all that is sent but the subject that it is sent to. */
    public int size() {
        return subject.length() + reply.length() + headers.size() + payload.size();
    }
}
