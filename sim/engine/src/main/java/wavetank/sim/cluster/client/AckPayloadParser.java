package wavetank.sim.cluster.client;

import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Payload;
import wavetank.core.consumer.AckKind;
import wavetank.core.consumer.Acknowledgment;
import wavetank.core.kernel.Micros;
import wavetank.sim.json.NakDelay;
import wavetank.sim.json.RequestReader;

/** Parser for the payloads that clients send to ack subjects (NATS {@code processAck}). */
final class AckPayloadParser {
    /** The subject prefix of pull requests. The body of a {@code +NXT} ack is parsed as such a request. */
    private static final String NEXT_SUBJECT = "$JS.API.CONSUMER.MSG.NEXT.";

    private static final String NEXT_PREFIX = "+NXT";
    private static final String NAK_PREFIX = "-NAK";
    private static final String TERM_PREFIX = "+TERM";

    private AckPayloadParser() {}

    /** Parses an ack payload for the message with these sequence numbers and delivery count. */
    static Acknowledgment parse(String text, long streamSeq, long consumerSeq, int deliveries) {
        AckKind kind = parseKind(text);
        Acknowledgment ack = Acknowledgment.of(kind, streamSeq, consumerSeq, deliveries);
        return switch (kind) {
            case NEXT -> {
                ApiRequest request = RequestReader.read(NEXT_SUBJECT, Payload.of(text.substring(NEXT_PREFIX.length())));
                yield request instanceof ApiRequest.Next next ? ack.withNext(next) : ack;
            }
            case NAK ->
                ack.withDelay(
                        NakDelay.parseNanos(Payload.of(text.substring(NAK_PREFIX.length()))) / Micros.NANOS_PER_MICRO);
            case TERM -> ack.withReason(text.substring(TERM_PREFIX.length()).strip());
            default -> ack;
        };
    }

    private static AckKind parseKind(String text) {
        if (text.isEmpty() || text.equals("+ACK") || text.equals("+OK")) {
            return AckKind.ACK;
        } else if (text.startsWith(NEXT_PREFIX)) {
            return AckKind.NEXT;
        } else if (text.startsWith(NAK_PREFIX)) {
            return AckKind.NAK;
        } else if (text.equals("+WPI")) {
            return AckKind.PROGRESS;
        }
        return text.startsWith(TERM_PREFIX) ? AckKind.TERM : AckKind.UNKNOWN;
    }
}
