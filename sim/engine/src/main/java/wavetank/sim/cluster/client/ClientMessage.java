package wavetank.sim.cluster.client;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;

/**
 * A message that a client has published, whether the client is simulated or connected through a socket.
 *
 * @param reply the destination of responses; {@link Inbox#NONE} if the client expects none
 * @param encoded the message as the client wrote it, or null if it was never encoded
 */
record ClientMessage(
        SimClient sender,
        String subject,
        Headers headers,
        Payload payload,
        Inbox reply,
        @Nullable RoutedMessage encoded) {
    /** Returns the index of the server where the message enters the cluster. */
    int server() {
        return sender.server();
    }

    String account() {
        return sender.account();
    }

    /** Returns the message as subscribers receive it. This may copy the payload, so check for interest first. */
    RoutedMessage toRoutedMessage() {
        if (encoded != null) {
            return encoded;
        }
        String replySubject = reply.isNone() ? "" : sender.replySubject(reply);
        return RoutedMessage.of(subject, subject, replySubject, headers, payload.toBytes());
    }
}
