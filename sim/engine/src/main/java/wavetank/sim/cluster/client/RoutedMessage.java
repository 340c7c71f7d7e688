package wavetank.sim.cluster.client;

import wavetank.core.api.common.Headers;
import wavetank.sim.wire.HeaderBlock;

/**
 * A message between clients, or from a server to clients.
 *
 * @param target the subject that decides who gets it
 * @param subject the subject that receivers see: another than the target for what a consumer delivers
 * @param reply where an answer may go, or empty
 * @param headerBlock the header block as receivers get it, empty when there is none
 * @param headers what it says in a server's own message
 */
@SuppressWarnings("ArrayRecordComponent") // compared by nobody, changed by nobody
public record RoutedMessage(
        String target, String subject, String reply, byte[] headerBlock, Headers headers, byte[] body) {
    /** A client's message. */
    static RoutedMessage of(String subject, String reply, byte[] headerBlock, byte[] body) {
        return new RoutedMessage(subject, subject, reply, headerBlock, Headers.NONE, body);
    }

    /** A server's message. */
    public static RoutedMessage of(String target, String subject, String reply, Headers headers, byte[] body) {
        return new RoutedMessage(target, subject, reply, HeaderBlock.write(headers), headers, body);
    }

    /** Bytes on the wire, about. */
    int size() {
        return subject.length() + reply.length() + headerBlock.length + body.length;
    }
}
