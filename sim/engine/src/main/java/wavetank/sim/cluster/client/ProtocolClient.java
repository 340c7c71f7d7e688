package wavetank.sim.cluster.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.subject.Subjects;
import wavetank.core.server.env.ServerSockets;

/** Server-side state of a client that speaks the NATS protocol: it subscribes to subjects and publishes on them. */
public final class ProtocolClient {
    /** Receives the messages of the client's subscriptions. */
    public interface Receiver {
        void onMessage(ClientSubscription subscription, RoutedMessage message);

        /** Returns whether the client receives message headers. */
        default boolean supportsHeaders() {
            return true;
        }

        /**
         * Called if {@code subject} has no interest. The client gets status 503 on the subscription that matches
         * {@code reply}.
         */
        void onNoResponders(ClientSubscription subscription, String reply, String subject);
    }

    private final ClientTransport transport;
    private final SimClient identity;
    private final Receiver receiver;
    private final boolean echo;
    private final boolean wantsNoResponders;
    private final Map<String, ClientSubscription> subscriptions = new LinkedHashMap<>();

    ProtocolClient(
            ClientTransport transport, SimClient identity, Receiver receiver, boolean echo, boolean wantsNoResponders) {
        this.transport = transport;
        this.identity = identity;
        this.receiver = receiver;
        this.echo = echo;
        this.wantsNoResponders = wantsNoResponders;
    }

    /** Returns the connection's identity and traffic counters. */
    public SimClient identity() {
        return identity;
    }

    boolean isEchoEnabled() {
        return echo;
    }

    /** Adds a subscription. Does nothing if the sid is already in use. */
    public void subscribe(String subject, String queue, String sid) {
        if (!subscriptions.containsKey(sid)) {
            ClientSubscription subscription = new ClientSubscription(this, subject, queue, sid);
            subscriptions.put(sid, subscription);
            interestTable().subscribe(subscription);
        }
    }

    /**
     * Removes a subscription after it has received {@code max} messages in total, or immediately if {@code max} is 0.
     */
    public void unsubscribe(String sid, long max) {
        ClientSubscription subscription = subscriptions.get(sid);
        if (subscription != null) {
            subscription.setLimit(max);
            if (max == 0 || subscription.isLimitReached()) {
                remove(subscription);
            }
        }
    }

    private void remove(ClientSubscription subscription) {
        subscriptions.remove(subscription.sid());
        interestTable().unsubscribe(subscription);
    }

    /** Counts an inbound message, whether or not it can be routed (NATS {@code processInboundClientMsg}). */
    public void countInbound(int bytes) {
        identity.countInbound(bytes);
    }

    /**
     * Publishes a message that has reached the client's server.
     *
     * @param reply the reply subject, or an empty string
     * @param headerBlock the encoded headers; empty if there are none
     */
    public void publish(String subject, String reply, byte[] headerBlock, byte[] body) {
        RoutedMessage message = RoutedMessage.ofEncoded(subject, reply, headerBlock, body);
        if (!transport.onProtocolMessage(identity, message) && wantsNoResponders && !reply.isEmpty()) {
            ClientSubscription replySubscription = findReplySubscription(reply);
            if (replySubscription != null) {
                receiver.onNoResponders(replySubscription, reply, subject);
            }
        }
    }

    private @Nullable ClientSubscription findReplySubscription(String reply) {
        for (ClientSubscription subscription : subscriptions.values()) {
            if (subscription.queue().isEmpty() && Subjects.matches(subscription.subject(), reply)) {
                return subscription;
            }
        }
        return null;
    }

    /** Delivers a message. A disconnected client gets nothing, not even its own disconnect event. */
    void deliver(ClientSubscription subscription, RoutedMessage message) {
        if (!identity.isConnected()) {
            return;
        }
        identity.countDelivery(
                this, (receiver.supportsHeaders() ? message.headerBlock().length : 0) + message.body().length);
        receiver.onMessage(subscription, message);
        subscription.countDelivery();
        if (subscription.isLimitReached()) {
            remove(subscription);
        }
    }

    /** Returns the subscriptions in creation order, for monitoring. */
    List<ServerSockets.Subscription> describeSubscriptions() {
        return subscriptions.values().stream().map(ClientSubscription::describe).toList();
    }

    public int subscriptionCount() {
        return subscriptions.size();
    }

    /**
     * Closes the connection.
     *
     * @param reason the close reason as NATS reports it
     */
    public void close(String reason) {
        identity.close(reason);
        for (ClientSubscription subscription : List.copyOf(subscriptions.values())) {
            remove(subscription);
        }
    }

    private InterestTable interestTable() {
        return transport.interestTable(identity);
    }
}
