package wavetank.sim.cluster.client;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.kernel.NameHash;
import wavetank.core.server.env.ServerSockets;
import wavetank.sim.cluster.SimCluster;

/** A client connected to one server, as one user. */
public final class SimClient {
    private static final int INBOX_CHARACTERS = 22;
    private static final String CLIENT_CLOSED = "Client Closed";
    private static final int FIRST_PORT = 40_000;
    private static final int PORTS = 20_000;

    private final long id;
    private final SimCluster cluster;
    private final int server;
    private final String account;
    private final String user;
    private final ClientLibrary library;
    private final long connectedAt;
    private final ClientChannel toServer;
    private final ClientChannel fromServer;

    /** Requests that may still be answered; looked up by number only. */
    private final Long2ObjectOpenHashMap<ResponseListener> pendingRequests = new Long2ObjectOpenHashMap<>();

    /** What the client has sent and got. */
    public record Traffic(DataStats in, DataStats out) {}

    private long lastActivity;
    private Traffic traffic = new Traffic(DataStats.NONE, DataStats.NONE);
    private long requestCount;
    private boolean connected = true;
    private @Nullable Consumer<SimClient> onDisconnect;

    /** The connection of the client protocol that it is, if it is one. */
    private @Nullable ProtocolClient connection;

    SimClient(long id, SimCluster cluster, int server, String account, String user, ClientLibrary library) {
        this.id = id;
        this.cluster = cluster;
        this.server = server;
        this.account = account;
        this.user = user;
        this.library = library;
        this.connectedAt = cluster.now();
        this.lastActivity = connectedAt;
        this.toServer = new ClientChannel(cluster.random(), -2 * id - 2);
        this.fromServer = new ClientChannel(cluster.random(), -2 * id - 3);
    }

    public long id() {
        return id;
    }

    /** Index of the server that it is connected to. */
    public int server() {
        return server;
    }

    public String account() {
        return account;
    }

    public String user() {
        return user;
    }

    /** Whether a program of its own speaks through it, as the {@code nats} tool does: it says what library it has. */
    public boolean isExternal() {
        return library.isKnown();
    }

    ClientLibrary library() {
        return library;
    }

    /** When it connected, µs of virtual time. */
    long connectedAt() {
        return connectedAt;
    }

    public boolean isConnected() {
        return connected;
    }

    public Traffic traffic() {
        return traffic;
    }

    /** A message of so many bytes from it has reached its server: headers and payload, as NATS counts them. */
    void countInbound(int bytes) {
        traffic = new Traffic(traffic.in().plus(new DataStats(1, bytes)), traffic.out());
        lastActivity = cluster.now();
    }

    /** Its server has sent it a message of so many bytes. */
    void countOutbound(int bytes) {
        traffic = new Traffic(traffic.in(), traffic.out().plus(new DataStats(1, bytes)));
        lastActivity = cluster.now();
    }

    /** Its connection, one direction. */
    ClientChannel channel(boolean upstream) {
        return upstream ? toServer : fromServer;
    }

    public void attach(ProtocolClient client) {
        connection = client;
    }

    /** A subscription has got a message of so many bytes. */
    void countDelivery(ProtocolClient client, int bytes) {
        if (client == connection) {
            countOutbound(bytes);
        }
    }

    /** What it listens to: one inbox for each request that may still be answered, if it does not say itself. */
    private List<ServerSockets.Subscription> subscriptions() {
        ProtocolClient protocolClient = connection;
        if (protocolClient != null) {
            return protocolClient.describeSubscriptions();
        }
        String inbox = "_INBOX." + NameHash.digest("inbox " + id).substring(0, INBOX_CHARACTERS);
        List<ServerSockets.Subscription> subscriptions = new ArrayList<>();
        for (int i = 0; i < pendingRequests.size(); i++) {
            String subject = pendingRequests.size() == 1 ? inbox + ".*" : inbox + "." + i;
            subscriptions.add(new ServerSockets.Subscription(subject, "", Integer.toString(i + 1), 0, 0));
        }
        return subscriptions;
    }

    /** As its server sees it. */
    public ServerSockets.Client describe(long rttMicros) {
        int port = FIRST_PORT + (int) (id % PORTS);
        return new ServerSockets.Client(
                id,
                account,
                user,
                library.name(),
                library.language(),
                library.version(),
                port,
                connectedAt,
                lastActivity,
                rttMicros,
                traffic.in(),
                traffic.out(),
                subscriptions());
    }

    /** What happens when its server goes away. */
    public void onDisconnect(Consumer<SimClient> action) {
        onDisconnect = action;
    }

    /**
     * Sends a request; what comes goes to {@code listener} until {@link #cancelRequest}.
     *
     * @return the number of the request
     */
    public long request(String subject, Headers headers, Payload payload, ResponseListener listener) {
        long request = ++requestCount;
        pendingRequests.put(request, listener);
        cluster.clientTransport().sendToServer(this, subject, headers, payload, new Inbox(server, id, request));
        return request;
    }

    /** Sends a message that nobody shall answer. */
    public void publish(String subject, Headers headers, Payload payload) {
        cluster.clientTransport().sendToServer(this, subject, headers, payload, Inbox.NONE);
    }

    /** Its ear: what it subscribes to there comes over its connection, in order. */
    public ProtocolClient newSubscriber(ProtocolClient.Receiver receiver) {
        return new ProtocolClient(cluster, this, new OrderedReceiver(receiver), true, false);
    }

    private final class OrderedReceiver implements ProtocolClient.Receiver {
        private final ProtocolClient.Receiver receiver;
        private long lastArrival;

        OrderedReceiver(ProtocolClient.Receiver receiver) {
            this.receiver = receiver;
        }

        @Override
        public void onMessage(ClientSubscription subscription, RoutedMessage message) {
            countOutbound(message.headerBlock().length + message.body().length);
            lastArrival = cluster.clientTransport()
                    .sendToClient(
                            SimClient.this,
                            lastArrival,
                            message.body().length,
                            () -> receiver.onMessage(subscription, message));
        }

        @Override
        public void onNoResponders(ClientSubscription subscription, String reply, String subject) {
            receiver.onNoResponders(subscription, reply, subject);
        }
    }

    /** Whatever still comes for that request is dropped. */
    public void cancelRequest(long request) {
        pendingRequests.remove(request);
    }

    /** The subject under which answers to that request come back to this client. */
    String replySubject(Inbox reply) {
        return "_INBOX." + id + "." + reply.request();
    }

    /** Leaves. */
    public void close() {
        close(CLIENT_CLOSED);
    }

    /** {@code reason}: why its server ends the connection, in NATS's words. */
    void close(String reason) {
        connected = false;
        cluster.onClientClosed(this, reason);
        pendingRequests.clear();
    }

    public void onDisconnected() {
        connected = false;
        pendingRequests.clear();
        Consumer<SimClient> action = onDisconnect;
        if (action != null) {
            action.accept(this);
        }
    }

    void onResponse(long request, Headers headers, Payload payload) {
        ResponseListener listener = pendingRequests.get(request);
        if (listener != null) {
            listener.onResponse(headers, payload);
        }
    }

    void onNoResponders(long request) {
        ResponseListener listener = pendingRequests.get(request);
        if (listener != null) {
            listener.onNoResponders();
        }
    }

    void onDelivery(long request, Delivery delivery) {
        ResponseListener listener = pendingRequests.get(request);
        if (listener != null) {
            listener.onDelivery(delivery);
        }
    }
}
