package wavetank.sim.cluster.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.subject.Subjects;
import wavetank.core.server.env.ServerSockets;
import wavetank.sim.cluster.SimCluster;

/** A client that subscribes to subjects and publishes on them, connected to one server: what stands behind a connection of the NATS protocol. */
public final class ProtocolClient {
    /** Takes what its subscriptions get. */
    public interface Receiver {
        void onMessage(ClientSubscription subscription, RoutedMessage message);

        /** Whether messages come with their headers. */
        default boolean supportsHeaders() {
            return true;
        }

        /** Nobody listens on that subject: status 503 for the subscription that waits at {@code reply}. */
        void onNoResponders(ClientSubscription subscription, String reply, String subject);
    }

    private final SimCluster cluster;
    private final SimClient identity;
    private final Receiver receiver;
    private final boolean echo;
    private final boolean wantsNoResponders;
    private final Map<String, ClientSubscription> subscriptions = new LinkedHashMap<>();

    public ProtocolClient(
            SimCluster cluster, SimClient identity, Receiver receiver, boolean echo, boolean wantsNoResponders) {
        this.cluster = cluster;
        this.identity = identity;
        this.receiver = receiver;
        this.echo = echo;
        this.wantsNoResponders = wantsNoResponders;
    }

    /** Who it is. */
    public SimClient identity() {
        return identity;
    }

    boolean isEchoEnabled() {
        return echo;
    }

    /** Another one of a name that is in use is not taken notice of. */
    public void subscribe(String subject, String queue, String sid) {
        if (!subscriptions.containsKey(sid)) {
            ClientSubscription subscription = new ClientSubscription(this, subject, queue, sid);
            subscriptions.put(sid, subscription);
            interestTable().subscribe(subscription);
        }
    }

    /** Ends a subscription, or lets it end when it has had {@code max} messages in all; 0 = now. */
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

    /** A message of so many bytes has come from it, whatever becomes of that (NATS {@code processInboundClientMsg}). */
    public void countInbound(int bytes) {
        identity.countInbound(bytes);
    }

    public void publish(String subject, String reply, byte[] block, byte[] body) {
        RoutedMessage message = RoutedMessage.of(subject, reply, block, body);
        if (!cluster.onSocketMessage(this, message) && wantsNoResponders && !reply.isEmpty()) {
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

    /** Who has left hears no more, not even that he has. */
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

    /** What it has subscribed to, in that order. */
    List<ServerSockets.Subscription> describeSubscriptions() {
        return subscriptions.values().stream().map(ClientSubscription::describe).toList();
    }

    /** How many subscriptions it has. */
    public int subscriptionCount() {
        return subscriptions.size();
    }

    /** Leaves; {@code reason}: in NATS's words. */
    public void close(String reason) {
        identity.close(reason);
        for (ClientSubscription subscription : List.copyOf(subscriptions.values())) {
            remove(subscription);
        }
    }

    private InterestTable interestTable() {
        return cluster.interestTable(identity.server());
    }
}
