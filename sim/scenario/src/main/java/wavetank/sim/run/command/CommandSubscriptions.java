package wavetank.sim.run.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.client.ClientSubscription;
import wavetank.sim.cluster.client.ProtocolClient;
import wavetank.sim.cluster.client.RoutedMessage;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.natscli.client.CliConnection.Message;
import wavetank.sim.wire.HeaderBlock;

/**
 * The subscriptions of one {@code nats} CLI command. They can outlive the command; such background subscriptions move
 * to another server if the connection is lost.
 */
final class CommandSubscriptions implements ProtocolClient.Receiver {
    /** Delay in µs between reconnection attempts (the first backoff step of natscli). */
    private static final long RECONNECT_DELAY = Micros.SECOND / 2;

    private record SubscriptionSpec(String subject, String queue, Consumer<Message> listener) {}

    private final SimCluster cluster;
    private final Supplier<Optional<SimClient>> dialer;
    private final long createdAt;
    private final Map<String, SubscriptionSpec> subscriptions = new LinkedHashMap<>();
    private SimClient client;
    private @Nullable ProtocolClient subscriber;
    private @Nullable Runnable onDisconnect;
    private Runnable onReconnect = () -> {};
    private long lastSid;

    CommandSubscriptions(SimCluster cluster, SimClient client, Supplier<Optional<SimClient>> dialer) {
        this.cluster = cluster;
        this.client = client;
        this.dialer = dialer;
        this.createdAt = cluster.now();
    }

    Runnable add(String subject, String queue, Consumer<Message> listener) {
        String sid = Long.toString(++lastSid);
        SubscriptionSpec spec = new SubscriptionSpec(subject, queue, listener);
        subscriptions.put(sid, spec);
        subscribe(sid, spec);
        return () -> remove(sid);
    }

    private void subscribe(String sid, SubscriptionSpec spec) {
        subscriber().subscribe(spec.subject(), spec.queue(), sid);
    }

    private ProtocolClient subscriber() {
        if (subscriber == null) {
            subscriber = client.newSubscriber(this);
        }
        return subscriber;
    }

    /** Returns the current client connection. */
    SimClient client() {
        return client;
    }

    void publish(String subject, String reply, Headers headers, Payload body) {
        subscriber().publish(subject, reply, HeaderBlock.write(headers), body.toBytes());
    }

    private void remove(String sid) {
        if (subscriptions.remove(sid) != null && subscriber != null) {
            subscriber.unsubscribe(sid, 0);
        }
        if (subscriptions.isEmpty() && isInBackground()) {
            client.close();
        }
    }

    /** Removes all subscriptions. */
    void unsubscribeAll() {
        for (String sid : List.copyOf(subscriptions.keySet())) {
            remove(sid);
        }
    }

    // ---- background operation

    /** Keeps the subscriptions active after the command has returned, and reconnects if the connection is lost. */
    void keepInBackground(Runnable disconnectCallback, Runnable reconnectCallback) {
        onDisconnect = disconnectCallback;
        onReconnect = reconnectCallback;
        client.setDisconnectListener(disconnected -> handleDisconnect());
    }

    boolean isInBackground() {
        return onDisconnect != null;
    }

    private void handleDisconnect() {
        if (onDisconnect != null && !subscriptions.isEmpty()) {
            onDisconnect.run();
            reconnect();
        }
    }

    private void reconnect() {
        if (subscriptions.isEmpty()) {
            return;
        }
        Optional<SimClient> newClient = dialer.get();
        if (newClient.isEmpty()) {
            cluster.loop().at(cluster.now() + RECONNECT_DELAY, this::reconnect);
            return;
        }
        client = newClient.get();
        client.setDisconnectListener(disconnected -> handleDisconnect());
        subscriber = null;
        subscriptions.forEach(this::subscribe);
        onReconnect.run();
    }

    // ---- incoming messages

    @Override
    public void onMessage(ClientSubscription subscription, RoutedMessage message) {
        SubscriptionSpec spec = subscriptions.get(subscription.sid());
        if (spec != null) {
            Headers headers =
                    message.headers().isEmpty() ? HeaderBlock.parse(message.headerBlock()) : message.headers();
            spec.listener()
                    .accept(new Message(
                            headers,
                            Payload.of(message.body()),
                            message.subject(),
                            message.reply(),
                            cluster.now() - createdAt));
        }
    }

    @Override
    public void onNoResponders(ClientSubscription subscription, String reply, String subject) {}
}
