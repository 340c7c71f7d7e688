package wavetank.core.consumer;

import wavetank.core.api.ApiRequest;

/**
 * A client's acknowledgment of a message. The sequences and delivery count are those of the delivery.
 *
 * @param delayMicros for {@link AckKind#NAK}, the delay before redelivery
 * @param reason for {@link AckKind#TERM}, the reason or an empty string
 * @param next for {@link AckKind#NEXT}, the pull request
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
