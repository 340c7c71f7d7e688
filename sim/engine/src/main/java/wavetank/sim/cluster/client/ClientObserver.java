package wavetank.sim.cluster.client;

import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;

/** Receives the traffic between clients and servers. Times are virtual µs, and servers are identified by index. */
public interface ClientObserver {
    /** An observer that ignores all events. */
    ClientObserver NONE = new ClientObserver() {};

    /** Called when a client sends a message on the subject. */
    default void onClientSend(long now, String user, String subject) {}

    /**
     * Called after {@link #onClientSend} with the full message.
     *
     * @param request the request number on the connection; 0 if no response is expected
     */
    default void onRequest(
            long now, SimClient client, long request, String subject, Headers headers, Payload payload) {}

    /** Called when a response from {@code server} reaches the client. */
    default void onResponse(long now, SimClient client, long request, int server, ApiResponse response) {}

    /** Called when a message or status from {@code server} reaches the client that requested it. */
    default void onDeliveryReceived(long now, SimClient client, long request, int server, Delivery message) {}

    /**
     * Called when a server sends a PubAck.
     *
     * @param account the publisher's account
     */
    default void onPubAckSent(long now, int server, String account, Inbox to, ApiResponse.PubAck ack) {}

    /** Called when a server has looked up a requested message and is about to respond. */
    default void onMessageLookup(long now, int server, Inbox to) {}

    /** Called when a server delivers a consumer's message or status to a client of {@code account}. */
    default void onDeliverySent(long now, int server, String account, Delivery message) {}
}
