package wavetank.core.api.consumer;

import java.time.Instant;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;

/**
 * A stream message or a status message that a consumer sends to a client. A status message has a {@code streamSeq} of 0
 * and carries its status code in the headers.
 *
 * @param stream stream name
 * @param consumer consumer name
 * @param subject subject of the stored message; empty for a status message
 * @param reply subject for the acknowledgment or response; empty if none is expected
 * @param streamSeq stream sequence
 * @param consumerSeq consumer sequence
 * @param delivered delivery count, including this delivery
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

    /** Creates a status message, such as {@code 404 No Messages} or {@code 409 Leadership Change}. */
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

    /**
     * Builds the acknowledgment subject of a delivery (NATS {@code ackReply}).
     *
     * @param pending number of messages not yet delivered
     */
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

    /** Returns a copy with the given reply subject. */
    public Delivery withReply(String subject) {
        return with(headers, payload, subject);
    }

    /** Returns a headers-only copy that reports the payload size in {@code Nats-Msg-Size}. */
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

    /**
     * Returns the size in bytes that counts toward a client's byte limits, such as {@code max_bytes} of a pull request.
     * It includes the subject, reply subject, headers and payload, but not the deliver subject.
     */
    public int size() {
        return subject.length() + reply.length() + headers.size() + payload.size();
    }
}
