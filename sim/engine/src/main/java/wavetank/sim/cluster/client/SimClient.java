package wavetank.sim.cluster.client;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.kernel.NameHash;
import wavetank.core.kernel.RandomSource;
import wavetank.core.server.env.ServerSockets;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.wire.HeaderBlock;

/** A simulated client connection to one server, authenticated as one user. */
public final class SimClient {
    private static final int INBOX_ID_LENGTH = 22;
    private static final String CLIENT_CLOSED = "Client Closed";
    private static final int FIRST_PORT = 40_000;
    private static final int PORT_COUNT = 20_000;

    private final long id;
    private final ClientTransport transport;
    private final Host host;
    private final String account;
    private final String user;
    private final ClientLibrary library;
    private final long connectedAt;
    private final ClientChannel toServer;
    private final ClientChannel fromServer;

    /**
     * Listeners of outstanding requests, by request number. The map is used only for lookups, so its iteration order
     * does not affect determinism.
     */
    private final Long2ObjectOpenHashMap<ResponseListener> pendingRequests = new Long2ObjectOpenHashMap<>();

    /** Traffic counters from the server's point of view. */
    record Traffic(DataStats in, DataStats out) {}

    private long lastActivity;
    private Traffic traffic = new Traffic(DataStats.NONE, DataStats.NONE);
    private long requestCount;
    private boolean connected = true;
    private @Nullable Consumer<SimClient> disconnectListener;

    /** The NATS protocol state set by {@link #attachProtocol}, or null if that method has not been called. */
    private @Nullable ProtocolClient attachedClient;

    SimClient(
            long id,
            ClientTransport transport,
            RandomSource random,
            Host host,
            String account,
            String user,
            ClientLibrary library) {
        this.id = id;
        this.transport = transport;
        this.host = host;
        this.account = account;
        this.user = user;
        this.library = library;
        this.connectedAt = transport.now();
        this.lastActivity = connectedAt;
        this.toServer = new ClientChannel(random, -2 * id - 2);
        this.fromServer = new ClientChannel(random, -2 * id - 3);
    }

    public long id() {
        return id;
    }

    /** Returns the index of the client's server. */
    public int server() {
        return host.index();
    }

    Host host() {
        return host;
    }

    public String account() {
        return account;
    }

    public String user() {
        return user;
    }

    /** Returns whether the client sent a name, language or version in its CONNECT, as the {@code nats} CLI does. */
    public boolean hasClientInfo() {
        return library.hasAnyField();
    }

    ClientLibrary library() {
        return library;
    }

    /** Returns the connection time in virtual µs. */
    long connectedAt() {
        return connectedAt;
    }

    long roundTripNanos() {
        return transport.roundTripNanos(this);
    }

    public boolean isConnected() {
        return connected;
    }

    Traffic traffic() {
        return traffic;
    }

    /** Counts a message that the server received from this client. As in NATS, the size covers headers and payload. */
    void countInbound(int bytes) {
        traffic = new Traffic(traffic.in().plus(new DataStats(1, bytes)), traffic.out());
        lastActivity = transport.now();
    }

    /** Counts a message that the server sent to this client. */
    private void countOutbound(int bytes) {
        traffic = new Traffic(traffic.in(), traffic.out().plus(new DataStats(1, bytes)));
        lastActivity = transport.now();
    }

    /** Returns one direction of the connection. */
    ClientChannel channel(boolean upstream) {
        return upstream ? toServer : fromServer;
    }

    /**
     * Makes this a connection that speaks the NATS protocol.
     *
     * @param receiver receives the messages of the client's subscriptions, without further latency
     * @param echo whether the client receives its own messages
     * @param wantsNoResponders whether the client receives status 503 when a request has no subscriber
     */
    public ProtocolClient attachProtocol(ProtocolClient.Receiver receiver, boolean echo, boolean wantsNoResponders) {
        ProtocolClient client = new ProtocolClient(transport, this, receiver, echo, wantsNoResponders);
        attachedClient = client;
        return client;
    }

    /** Counts a message delivered to a subscription of the attached protocol client. */
    void countDelivery(ProtocolClient client, int bytes) {
        if (client == attachedClient) {
            countOutbound(bytes);
        }
    }

    /**
     * Returns the subscriptions that monitoring reports: those of the attached protocol client or, if there is none,
     * one inbox for each outstanding request.
     */
    private List<ServerSockets.Subscription> subscriptions() {
        ProtocolClient protocolClient = attachedClient;
        if (protocolClient != null) {
            return protocolClient.describeSubscriptions();
        }
        String inbox = "_INBOX." + NameHash.digest("inbox " + id).substring(0, INBOX_ID_LENGTH);
        List<ServerSockets.Subscription> subscriptions = new ArrayList<>();
        for (int i = 0; i < pendingRequests.size(); i++) {
            String subject = pendingRequests.size() == 1 ? inbox + ".*" : inbox + "." + i;
            subscriptions.add(new ServerSockets.Subscription(subject, "", Integer.toString(i + 1), 0, 0));
        }
        return subscriptions;
    }

    /** Returns the connection as the server's monitoring reports it. */
    ServerSockets.Client describe(long rttMicros) {
        int port = FIRST_PORT + (int) (id % PORT_COUNT);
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

    /** Sets the action to run when the server closes the connection or its process ends. */
    public void setDisconnectListener(Consumer<SimClient> action) {
        disconnectListener = action;
    }

    /**
     * Sends a request. Responses go to {@code listener} until {@link #cancelRequest} is called.
     *
     * @return the request number
     */
    public long request(String subject, Headers headers, Payload payload, ResponseListener listener) {
        long request = ++requestCount;
        pendingRequests.put(request, listener);
        transport.sendToServer(
                new ClientMessage(this, subject, headers, payload, new Inbox(server(), id, request), null));
        return request;
    }

    /** Publishes a message without a reply subject. */
    public void publish(String subject, Headers headers, Payload payload) {
        transport.sendToServer(new ClientMessage(this, subject, headers, payload, Inbox.NONE, null));
    }

    /**
     * Returns a handle for subscribing on this connection. Messages reach {@code receiver} in order, after the client
     * link's latency.
     */
    public ProtocolClient newSubscriber(ProtocolClient.Receiver receiver) {
        return new ProtocolClient(transport, this, new OrderedReceiver(receiver), true, false);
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
            lastArrival = transport.sendToClient(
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

    /** Drops all further responses to the request. */
    public void cancelRequest(long request) {
        pendingRequests.remove(request);
    }

    /** Returns the reply subject of the request. */
    String replySubject(Inbox reply) {
        return "_INBOX." + id + "." + reply.request();
    }

    /** Closes the connection from the client side. */
    public void close() {
        close(CLIENT_CLOSED);
    }

    /**
     * Closes the connection.
     *
     * @param reason the close reason as NATS reports it
     */
    void close(String reason) {
        connected = false;
        transport.close(this, reason);
        pendingRequests.clear();
    }

    void onDisconnected() {
        connected = false;
        pendingRequests.clear();
        Consumer<SimClient> action = disconnectListener;
        if (action != null) {
            action.accept(this);
        }
    }

    /** Sends a response from server {@code from} over this connection to the request's listener. */
    void sendResponse(long request, int from, ApiResponse response, Payload payload) {
        countOutbound(payload.size());
        transport.sendToClient(this, 0, payload.size(), () -> {
            transport.observer().onResponse(transport.now(), this, request, from, response);
            listener(request).onResponse(Headers.NONE, payload);
        });
    }

    /** Sends a message or status from server {@code from} over this connection to the request's listener. */
    void sendDelivery(long request, int from, Delivery delivery) {
        Headers headers = delivery.headers();
        int headerBytes = delivery.isStatus() ? HeaderBlock.write(headers).length : headers.size();
        countOutbound(headerBytes + delivery.payload().size());
        transport.sendToClient(this, 0, delivery.size(), () -> {
            transport.observer().onDeliveryReceived(transport.now(), this, request, from, delivery);
            listener(request).onDelivery(delivery);
        });
    }

    void onNoResponders(long request) {
        listener(request).onNoResponders();
    }

    private ResponseListener listener(long request) {
        return pendingRequests.getOrDefault(request, ResponseListener.IGNORE);
    }
}
