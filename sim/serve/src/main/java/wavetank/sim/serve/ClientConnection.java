package wavetank.sim.serve;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.subject.Subjects;
import wavetank.core.server.JetStreamServer;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.ClientLibrary;
import wavetank.sim.cluster.client.ClientSubscription;
import wavetank.sim.cluster.client.ProtocolClient;
import wavetank.sim.cluster.client.RoutedMessage;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.json.ConnectOptions;
import wavetank.sim.json.WireJson;
import wavetank.sim.wire.ClientOperation;
import wavetank.sim.wire.HeaderBlock;
import wavetank.sim.wire.OutboundBuffer;

/**
 * Server side of one NATS protocol connection (NATS {@code client.go}): INFO, authentication, inbound commands and the
 * outbound buffer.
 */
final class ClientConnection implements ProtocolClient.Receiver {
    private static final String CONTROL_PREFIX = "$WAVETANK.CTL.";
    private static final String SYSTEM_ACCOUNT = "$SYS";
    private static final String USER_INFO = "$SYS.REQ.USER.INFO";
    private static final String RESERVED_QUEUE = "_sys_";
    private static final byte[] EMPTY = new byte[0];

    private static final String CLIENT_CLOSED = "Client Closed";
    private static final String AUTH_TIMEOUT = "Authentication Timeout";
    private static final String STALE_CONNECTION = "Stale Connection";

    /**
     * Maps a protocol error to the close reason that the monitoring endpoints report (NATS {@code ClosedState}). All
     * other errors are reported as a protocol violation.
     */
    private static final Map<String, String> CLOSE_REASONS = Map.of(
            STALE_CONNECTION,
            STALE_CONNECTION,
            "maximum control line exceeded",
            "Maximum Control Line Exceeded",
            "Maximum Payload Violation",
            "Maximum Message Payload Exceeded");

    /** NATS {@code DEFAULT_PING_MAX_OUT}. */
    private static final int MAX_PINGS_OUT = 2;

    /** Receives the connection's events, other than protocol output. */
    interface Listener {
        /**
         * Handles a control request, which a system account user publishes to {@code $WAVETANK.CTL.<verb>}.
         *
         * @param verb the subject after the control prefix
         * @param reply the reply subject, or an empty string
         */
        void onControlRequest(ClientConnection connection, String verb, String body, String reply);

        /** Called when the outbound buffer becomes non-empty. */
        void onOutputPending(ClientConnection connection);

        /**
         * Called when the connection has closed. Buffered output is still sent.
         *
         * @param reset whether the connection was lost to a power failure or a cut link rather than closed cleanly
         */
        void onClosed(ClientConnection connection, boolean reset);
    }

    private final SimCluster cluster;
    private final SimServer server;
    private final InfoMessages infoMessages;
    private final Listener listener;
    private final long number;
    private final long clientId;
    private final OutboundBuffer out = new OutboundBuffer(this::notifyOutputPending);

    private ConnectOptions options = ConnectOptions.NONE;
    private @Nullable ProtocolClient client;
    private boolean accepted;
    private boolean firstPingSeen;
    private boolean closed;
    private int pingsOutstanding;
    private boolean activeSinceLastPingTimer;
    private List<String> knownAddresses = List.of();
    private boolean lameDuckAnnounced;

    ClientConnection(
            SimCluster cluster,
            SimServer server,
            InfoMessages infoMessages,
            Listener listener,
            long number,
            long clientId) {
        this.cluster = cluster;
        this.server = server;
        this.infoMessages = infoMessages;
        this.listener = listener;
        this.number = number;
        this.clientId = clientId;
    }

    /** Returns the connection number assigned by the network frontend. */
    long number() {
        return number;
    }

    SimServer server() {
        return server;
    }

    private void notifyOutputPending() {
        listener.onOutputPending(this);
    }

    /** Returns the outbound buffer. */
    OutboundBuffer out() {
        return out;
    }

    boolean isClosed() {
        return closed;
    }

    // ---- lifecycle

    /** Sends the initial INFO once the server has accepted the connection. */
    void onAccepted() {
        accepted = true;
        out.info(WireJson.info(infoMessages.create(server, clientId, "")));
        knownAddresses = infoMessages.connectUrls(server);
    }

    /** Closes the connection if the client has not authenticated (NATS {@code AUTH_TIMEOUT}). */
    void onAuthTimeout() {
        if (client == null && accepted && !closed) {
            closeWithError(AUTH_TIMEOUT);
        }
    }

    /**
     * Sends a PING unless the client has sent something since the timer last fired. If two PINGs are already
     * outstanding, closes the connection instead (NATS {@code processPingTimer}).
     */
    void onPingTimer() {
        if (closed || !accepted) {
            return;
        }
        if (client == null) {
            closeWithError(AUTH_TIMEOUT);
        } else if (activeSinceLastPingTimer) {
            activeSinceLastPingTimer = false;
            pingsOutstanding = 0;
        } else if (pingsOutstanding >= MAX_PINGS_OUT) {
            closeWithError(STALE_CONNECTION);
        } else {
            pingsOutstanding++;
            out.ping();
        }
    }

    /** Called when the client has closed the connection. */
    void onClientClosed() {
        closed = true;
        closeClient(CLIENT_CLOSED);
    }

    /** Handles a connection that the server closed or lost. */
    private void onDroppedByServer() {
        if (!closed) {
            closed = true;
            closeClient("");
            listener.onClosed(this, isPoweredOff() || cluster.clientLinks().isCut(server.index()));
        }
    }

    /**
     * Handles the end of the server process. The kernel closes the connection cleanly unless the machine lost power.
     */
    void onServerExit() {
        if (!closed) {
            closed = true;
            client = null;
            listener.onClosed(this, isPoweredOff());
        }
    }

    private boolean isPoweredOff() {
        return server.state() == ServerState.POWER_OFF;
    }

    private void closeWithError(String error) {
        if (!error.isEmpty()) {
            out.error(error);
        }
        closed = true;
        closeClient(CLOSE_REASONS.getOrDefault(error, "Protocol Violation"));
        listener.onClosed(this, false);
    }

    private void closeClient(String reason) {
        ProtocolClient authenticatedClient = client;
        client = null;
        if (authenticatedClient != null) {
            authenticatedClient.close(reason);
        }
    }

    /**
     * Sends an asynchronous INFO, to clients that support it, if the cluster's addresses or the lame-duck state have
     * changed.
     *
     * @param addresses the current connect URLs
     */
    void sendInfoIfChanged(List<String> addresses) {
        boolean lameDuck = InfoMessages.isLameDuck(server);
        if (closed || !firstPingSeen || options.protocol() < 1) {
            return;
        }
        if (!addresses.equals(knownAddresses) || lameDuck != lameDuckAnnounced) {
            knownAddresses = addresses;
            lameDuckAnnounced = lameDuck;
            out.info(WireJson.info(infoMessages.create(server, clientId, "")));
        }
    }

    // ---- inbound commands

    void onCommand(ClientOperation command) {
        if (closed) {
            return;
        }
        activeSinceLastPingTimer = true;
        ProtocolClient authenticatedClient = client;
        if (command instanceof ClientOperation.Connect connect) {
            handleConnect(connect.options());
        } else if (command instanceof ClientOperation.Malformed malformed) {
            closeWithError(
                    authenticatedClient == null && !malformed.error().isEmpty()
                            ? "Authorization Violation"
                            : malformed.error());
        } else if (authenticatedClient == null) {
            closeWithError("Authorization Violation");
        } else if (command instanceof ClientOperation.Ping) {
            handlePing();
        } else if (command instanceof ClientOperation.Pong) {
            pingsOutstanding = 0;
        } else if (command instanceof ClientOperation.Publish publish) {
            handlePublish(authenticatedClient, publish);
        } else if (command instanceof ClientOperation.Subscribe subscribe) {
            handleSubscribe(authenticatedClient, subscribe);
        } else if (command instanceof ClientOperation.Unsubscribe unsubscribe) {
            authenticatedClient.unsubscribe(unsubscribe.sid(), unsubscribe.max());
            sendOk();
        } else {
            throw new AssertionError(command);
        }
    }

    /** NATS {@code processConnect}. */
    private void handleConnect(ConnectOptions connectOptions) {
        String account = cluster.accountOf(connectOptions.user(), connectOptions.password());
        if (account == null || !connectOptions.account().isEmpty() || connectOptions.newAccount()) {
            closeWithError("Authorization Violation");
        } else if (connectOptions.protocol() < 0 || connectOptions.protocol() > 1) {
            closeWithError("invalid client protocol");
        } else if (connectOptions.noResponders() && !connectOptions.headers()) {
            closeWithError("no responders requires headers support");
        } else if (client == null) {
            options = connectOptions;
            ClientLibrary library =
                    new ClientLibrary(connectOptions.name(), connectOptions.language(), connectOptions.version());
            client = cluster.connectProtocolClient(
                    clientId,
                    server,
                    account,
                    connectOptions.user(),
                    library,
                    this,
                    connectOptions.echo(),
                    connectOptions.noResponders());
            client.identity().setDisconnectListener(disconnected -> onDroppedByServer());
            sendOk();
        }
    }

    /** Sends a PONG. The first one is followed by an INFO with the connection's details (NATS {@code processPing}). */
    private void handlePing() {
        out.pong();
        ProtocolClient authenticatedClient = client;
        if (!firstPingSeen && authenticatedClient != null) {
            firstPingSeen = true;
            if (options.protocol() >= 1) {
                out.info(WireJson.info(infoMessages.create(
                        server, clientId, authenticatedClient.identity().account())));
            }
        }
    }

    private void handlePublish(ProtocolClient authenticatedClient, ClientOperation.Publish publish) {
        authenticatedClient.countInbound(publish.headers().length + publish.body().length);
        if (options.pedantic() && !Subjects.isLiteral(publish.subject())) {
            out.error("Invalid Publish Subject");
        }
        sendOk();
        String account = authenticatedClient.identity().account();
        if (publish.subject().startsWith(CONTROL_PREFIX) && account.equals(SYSTEM_ACCOUNT)) {
            listener.onControlRequest(
                    this,
                    publish.subject().substring(CONTROL_PREFIX.length()),
                    WireJson.decodeUtf8(publish.body()),
                    publish.reply());
        } else if (publish.subject().equals(USER_INFO) && !publish.reply().isEmpty()) {
            JetStreamServer process = server.serverOrNull();
            if (process != null) {
                respond(
                        publish.reply(),
                        WireJson.userInfo(
                                process.nextServerInfo(),
                                authenticatedClient.identity().user(),
                                account));
            }
        } else {
            authenticatedClient.publish(publish.subject(), publish.reply(), publish.headers(), publish.body());
        }
    }

    /**
     * Publishes a response to the {@code reply} subject in the client's account, as if the server that the client is
     * connected to had sent it.
     */
    void respond(String reply, byte[] body) {
        ProtocolClient authenticatedClient = client;
        if (authenticatedClient != null && !reply.isEmpty()) {
            cluster.publish(authenticatedClient, reply, body);
        }
    }

    private void handleSubscribe(ProtocolClient authenticatedClient, ClientOperation.Subscribe subscribe) {
        if (!Subjects.isValid(subscribe.subject())) {
            out.error("Invalid Subject");
        } else if (subscribe.queue().equals(RESERVED_QUEUE)) {
            out.error("Permissions Violation for Subscription to \"" + subscribe.subject() + "\" using queue \""
                    + subscribe.queue() + "\"");
        } else {
            sendOk();
            authenticatedClient.subscribe(subscribe.subject(), subscribe.queue(), subscribe.sid());
        }
    }

    private void sendOk() {
        if (options.verbose()) {
            out.ok();
        }
    }

    // ---- outbound messages

    @Override
    public boolean supportsHeaders() {
        return options.headers();
    }

    @Override
    public void onMessage(ClientSubscription subscription, RoutedMessage message) {
        byte[] headers = supportsHeaders() ? message.headerBlock() : EMPTY;
        out.message(message.subject(), subscription.sid(), message.reply(), headers, message.body());
    }

    @Override
    public void onNoResponders(ClientSubscription subscription, String reply, String subject) {
        out.message(reply, subscription.sid(), "", HeaderBlock.noResponders(subject), EMPTY);
    }
}
