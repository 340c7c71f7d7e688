package wavetank.core.consumer;

import wavetank.core.api.ApiRequest;

/**
 * What a client says about a message that it got. Sequences and deliveries are those that the message came with.
 *
 * @param delayMicros for {@link AckKind#NAK}: how long to wait before it is delivered again
 * @param reason for {@link AckKind#TERM}: why, or empty
 * @param next for {@link AckKind#NEXT}: what the client asks for
 */
public record Acknowledgment(
        AckKind kind,
        long streamSeq,
        long consumerSeq,
        int deliveries,
        long delayMicros,
        String reason,
        ApiRequest.Next next) {
    public static Acknowledgment of(AckKind kind, long streamSeq, long consumerSeq, int deliveries) {
        return new Acknowledgment(kind, streamSeq, consumerSeq, deliveries, 0, "", ApiRequest.Next.ONE);
    }

    public Acknowledgment withDelay(long micros) {
        return new Acknowledgment(kind, streamSeq, consumerSeq, deliveries, micros, reason, next);
    }

    public Acknowledgment withReason(String newReason) {
        return new Acknowledgment(kind, streamSeq, consumerSeq, deliveries, delayMicros, newReason, next);
    }

    public Acknowledgment withNext(ApiRequest.Next request) {
        return new Acknowledgment(kind, streamSeq, consumerSeq, deliveries, delayMicros, reason, request);
    }
}
