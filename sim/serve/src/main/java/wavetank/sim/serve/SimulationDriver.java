package wavetank.sim.serve;

import static wavetank.core.kernel.Micros.MILLISECOND;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.host.ServerState;

/**
 * Deterministic core of a simulated cluster that real clients connect to: applies inputs to the cluster and its client
 * connections at virtual times.
 *
 * <p>The same seed, times and inputs produce the same output bytes, and therefore the same {@link #digest}.
 */
final class SimulationDriver implements ClientConnection.Listener {
    private static final long FNV_PRIME = 0x100000001b3L;
    private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;

    /** Interval in µs at which server state changes are propagated to listeners and clients. */
    private static final long SYNC_INTERVAL_MICROS = 10 * MILLISECOND;

    private final SimCluster cluster;
    private final InfoMessages infoMessages;
    private final ControlInterpreter control;
    private final NetworkFrontend network;
    private final SortedMap<Long, ClientConnection> connections = new TreeMap<>();
    private final List<ListenerState> listeners = new ArrayList<>();

    /** Control commands from clients. They run between events, because they may advance time. */
    private final Deque<Runnable> pendingCommands = new ArrayDeque<>();

    /** Connections with unsent output. */
    private final List<ClientConnection> connectionsWithPendingOutput = new ArrayList<>();

    private volatile boolean cancelled;

    /** Digest of the output to closed connections and of the monitoring responses. */
    private long digest = FNV_OFFSET_BASIS;

    /** A server's state as last reported to the network frontend. */
    private static final class ListenerState {
        int incarnation;

        boolean accepting = true;
        boolean monitoringEnabled = true;
        boolean reading = true;

        ListenerState(int incarnation) {
            this.incarnation = incarnation;
        }
    }

    SimulationDriver(SimCluster cluster, ControlInterpreter control, List<Integer> ports, NetworkFrontend network) {
        this.cluster = cluster;
        this.infoMessages = new InfoMessages(cluster, ports);
        this.control = control;
        this.network = network;
        cluster.servers().forEach(server -> listeners.add(new ListenerState(server.incarnation())));
        cluster.loop().at(now() + SYNC_INTERVAL_MICROS, this::syncServerStatesPeriodically);
    }

    private void syncServerStatesPeriodically() {
        if (cancelled) {
            throw new CancellationException("the simulation was cancelled");
        }
        syncServerStates();
        cluster.loop().at(now() + SYNC_INTERVAL_MICROS, this::syncServerStatesPeriodically);
    }

    /**
     * Makes a long-running {@link #advanceTo} or {@link #handle} throw {@link CancellationException}. May be called
     * from any thread.
     */
    void cancel() {
        cancelled = true;
    }

    /** Returns the current virtual time in µs. */
    long now() {
        return cluster.now();
    }

    int connectionCount() {
        return connections.size();
    }

    /** Returns a digest of all output to clients and of the cluster's state changes. */
    long digest() {
        long total = digest;
        for (ClientConnection client : connections.values()) {
            total += digest(client);
        }
        return total ^ cluster.digest();
    }

    private static long digest(ClientConnection client) {
        return (client.out().digest() ^ client.number()) * FNV_PRIME;
    }

    /** Advances virtual time to {@code time}. A control command from a client runs at the moment it is received. */
    void advanceTo(long time) {
        while (time > now() && cluster.loop().runUntilAllowingSkips(time, () -> !pendingCommands.isEmpty())) {
            runPendingCommands();
        }
    }

    private void runPendingCommands() {
        for (Runnable command = pendingCommands.poll(); command != null; command = pendingCommands.poll()) {
            command.run();
            syncServerStates();
        }
    }

    /** Handles an input at the current virtual time. */
    void handle(ExternalInput input) {
        if (input instanceof ExternalInput.Connected connected) {
            open(connected);
        } else if (input instanceof ExternalInput.MonitoringRequest request) {
            SimServer server = cluster.servers().get(request.server());
            runOnServer(
                    server,
                    () -> sendHttpResponse(
                            server, request.connection(), MonitoringEndpoint.handle(server, request.target())));
        } else if (input instanceof ExternalInput.ControlCommand command) {
            command.callback().accept(control.execute(command.line()));
        } else if (input instanceof ExternalInput.CommandReceived received) {
            ClientConnection client = connections.get(received.connection());
            if (client != null) {
                runOnServer(client.server(), () -> client.onCommand(received.command()));
            }
        } else if (input instanceof ExternalInput.Disconnected closed) {
            ClientConnection client = connections.remove(closed.connection());
            if (client != null) {
                send(client);
                addToDigest(client);
                runOnServer(client.server(), client::onClientClosed);
            }
        } else if (input instanceof ExternalInput.AuthTimeout timeout) {
            fireTimer(timeout.connection(), ClientConnection::onAuthTimeout);
        } else if (input instanceof ExternalInput.PingTimer timer) {
            fireTimer(timer.connection(), ClientConnection::onPingTimer);
        } else if (input instanceof ExternalInput.ListenerStarted started) {
            infoMessages.addPort(started.port());
        } else {
            throw new AssertionError(input);
        }
        if (input instanceof ExternalInput.ControlCommand) {
            syncServerStates();
        }
        runPendingCommands();
    }

    private void sendHttpResponse(SimServer server, long connection, MonitoringEndpoint.Response response) {
        long hash = FNV_OFFSET_BASIS ^ connection;
        for (byte b : response.body().getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ b) * FNV_PRIME;
        }
        digest += hash;
        cluster.clientLinks().fromServer(server.index(), () -> network.sendHttpResponse(connection, response));
    }

    /** Runs a connection timer in the server's process. */
    private void fireTimer(long connection, Consumer<ClientConnection> action) {
        ClientConnection client = connections.get(connection);
        if (client != null) {
            cluster.runInProcess(client.server(), () -> action.accept(client));
        }
    }

    /**
     * Runs an action in the server's process. The action is deferred while a network fault blocks traffic from clients
     * to the server, or while the server is paused.
     */
    private void runOnServer(SimServer server, Runnable action) {
        cluster.clientLinks().toServer(server.index(), () -> cluster.runInProcess(server, action));
    }

    private void open(ExternalInput.Connected connected) {
        SimServer server = cluster.servers().get(connected.server());
        if (!server.isRunning()) {
            network.close(connected.connection(), true);
            return;
        }
        long id = cluster.nextConnectionId();
        ClientConnection client = new ClientConnection(cluster, server, infoMessages, this, connected.connection(), id);
        connections.put(connected.connection(), client);
        runOnServer(server, client::onAccepted);
    }

    // ---- output

    /**
     * Propagates server state changes: opens or closes listeners, closes the connections of servers whose process has
     * exited, and sends INFO updates to clients.
     */
    private void syncServerStates() {
        for (SimServer server : cluster.servers()) {
            syncServerState(server);
        }
        List<List<String>> addresses =
                cluster.servers().stream().map(infoMessages::connectUrls).toList();
        for (ClientConnection client : connections.values()) {
            if (!client.server().isPaused()) {
                client.sendInfoIfChanged(addresses.get(client.server().index()));
            }
        }
    }

    private void syncServerState(SimServer server) {
        int index = server.index();
        if (index == listeners.size()) {
            listeners.add(new ListenerState(server.incarnation()));
            network.addServer(index);
        }
        ListenerState listener = listeners.get(index);
        boolean accepting = server.state() == ServerState.UP || server.isPaused();
        if (!server.isRunning() || server.incarnation() != listener.incarnation) {
            listener.incarnation = server.incarnation();
            closeConnectionsOf(server);
        }
        if (listener.accepting != accepting) {
            listener.accepting = accepting;
            network.setAccepting(index, accepting);
        }
        if (listener.monitoringEnabled != server.isRunning()) {
            listener.monitoringEnabled = server.isRunning();
            network.setMonitoringEnabled(index, listener.monitoringEnabled);
        }
        if (listener.reading == server.isPaused()) {
            listener.reading = !server.isPaused();
            network.setReading(index, listener.reading);
        }
    }

    /** Sends all pending output to the clients. */
    void flush() {
        connectionsWithPendingOutput.forEach(this::send);
        connectionsWithPendingOutput.clear();
    }

    @Override
    public void onOutputPending(ClientConnection client) {
        connectionsWithPendingOutput.add(client);
    }

    private void closeConnectionsOf(SimServer server) {
        for (ClientConnection client : List.copyOf(connections.values())) {
            if (client.server() == server) {
                client.onServerExit();
            }
        }
    }

    private void send(ClientConnection client) {
        if (!client.out().isEmpty()) {
            byte[] bytes = client.out().drain();
            sendWhenUnblocked(client, () -> network.send(client.number(), bytes));
        }
    }

    /**
     * Runs an output action. The action is deferred while a network fault blocks traffic from the server to its
     * clients.
     */
    private void sendWhenUnblocked(ClientConnection client, Runnable action) {
        cluster.clientLinks().fromServer(client.server().index(), action);
    }

    /** Adds the connection's output so far to the digest. Later output is not included. */
    private void addToDigest(ClientConnection client) {
        digest += digest(client);
    }

    @Override
    public void onClosed(ClientConnection client, boolean reset) {
        send(client);
        connections.remove(client.number());
        addToDigest(client);
        if (reset) {
            network.close(client.number(), true);
        } else {
            sendWhenUnblocked(client, () -> network.close(client.number(), false));
        }
    }

    @Override
    public void onControlRequest(ClientConnection client, String verb, String body, String reply) {
        pendingCommands.add(() -> {
            client.respond(
                    reply,
                    control.execute(ControlInterpreter.toCommandLine(verb, body))
                            .toJson());
            if (!client.out().isEmpty()) {
                // Send directly, because the command itself may have blocked the simulated link to this client.
                network.send(client.number(), client.out().drain());
            }
        });
    }
}
