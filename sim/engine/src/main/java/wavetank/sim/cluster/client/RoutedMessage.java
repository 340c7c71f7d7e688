package wavetank.sim.cluster.client;

import wavetank.core.api.common.Headers;
import wavetank.sim.wire.HeaderBlock;

/**
 * A core NATS message on its way to subscribers.
 *
 * @param target the subject used for routing
 * @param subject the subject that subscribers see; differs from the target for consumer deliveries
 * @param reply the reply subject, or an empty string
 * @param headerBlock the encoded headers; empty if there are none
 * @param headers the parsed headers; empty if a protocol client published the message
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
public record RoutedMessage(
        String target, String subject, String reply, byte[] headerBlock, Headers headers, byte[] body) {
    /** Returns a message that a protocol client has encoded. */
    static RoutedMessage ofEncoded(String subject, String reply, byte[] headerBlock, byte[] body) {
        return new RoutedMessage(subject, subject, reply, headerBlock, Headers.NONE, body);
    }

    /** Returns a message with its headers encoded. */
    static RoutedMessage of(String target, String subject, String reply, Headers headers, byte[] body) {
        return new RoutedMessage(target, subject, reply, HeaderBlock.write(headers), headers, body);
    }

    /** Returns the approximate wire size in bytes. */
    int size() {
        return subject.length() + reply.length() + headerBlock.length + body.length;
    }
}
