package wavetank.sim.cluster.client;

import it.unimi.dsi.fastutil.longs.Long2ObjectLinkedOpenHashMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.ClientSession;
import wavetank.core.kernel.Micros;
import wavetank.core.server.JetStreamServer;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.transport.ServerTransport;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Latency;

/** The connected clients of the whole cluster. It notifies a client's server when the client connects or leaves. */
public final class ClientRegistry {
    private static final String LOCALHOST = "127.0.0.1";

    private final EventLoop loop;
    private final ServerTransport servers;
    private final Instant epoch;
    private final Latency clientLatency;
    private final Long2ObjectLinkedOpenHashMap<SimClient> clients = new Long2ObjectLinkedOpenHashMap<>();

    /** The connections of each running process, by server index. */
    private final @Nullable ConnectionRegistry[] connections = new ConnectionRegistry[Host.MAX_HOSTS];

    private long lastId;

    /**
     * Creates an empty registry.
     *
     * @param epoch wall-clock time at virtual time 0
     */
    public ClientRegistry(EventLoop loop, ServerTransport servers, Instant epoch, Latency clientLatency) {
        this.loop = loop;
        this.servers = servers;
        this.epoch = epoch;
        this.clientLatency = clientLatency;
    }

    /** Returns a new id for a connection or an inbox, unique across the cluster. */
    public long nextId() {
        return ++lastId;
    }

    /** Creates and returns the connection registry of a server process that is starting. */
    public ConnectionRegistry onProcessStarted(Host server) {
        ConnectionRegistry table = new ConnectionRegistry(
                loop, servers, server, 2 * clientLatency.median(), client -> drop(client, "Kicked"));
        connections[server.index()] = table;
        return table;
    }

    /**
     * Discards the connection registry of a process that has ended. Its clients do not detect the disconnection until
     * {@link #disconnectClientsOf} is called.
     */
    public void onProcessEnded(Host server) {
        connections[server.index()] = null;
    }

    /** Returns the clients of the server's current process, in connection order. */
    public List<SimClient> clientsOf(Host server) {
        ConnectionRegistry table = connections[server.index()];
        return table == null ? List.of() : table.connectedClients();
    }

    /** Returns the connected client with this id, or null. */
    @Nullable
    SimClient find(long id) {
        return clients.get(id);
    }

    void add(SimClient client) {
        clients.put(client.id(), client);
        ConnectionRegistry table = connections[client.server()];
        JetStreamServer process = client.host().serverOrNull();
        if (table != null && process != null) {
            table.onClientConnected(client);
            client.host().runInProcess(() -> process.clientConnected(clientInfo(client)));
        }
    }

    /** Removes a closed client. {@code reason} is the close reason as NATS reports it. */
    void remove(SimClient client, String reason) {
        clients.remove(client.id());
        ConnectionRegistry table = connections[client.server()];
        JetStreamServer process = client.host().serverOrNull();
        if (table != null && process != null && table.onClientClosed(client, reason)) {
            SimClient.Traffic traffic = client.traffic();
            process.clientDisconnected(clientInfo(client), traffic.out(), traffic.in(), reason);
        }
    }

    /** Closes a connection from the server side. {@code reason} is the close reason as NATS reports it. */
    public void drop(SimClient client, String reason) {
        remove(client, reason);
        client.onDisconnected();
    }

    /** Disconnects all clients of a server whose process has ended. */
    public void disconnectClientsOf(Host server) {
        List<SimClient> affected = clients.values().stream()
                .filter(client -> client.host() == server)
                .toList();
        for (SimClient client : affected) {
            clients.remove(client.id());
            client.onDisconnected();
        }
    }

    /** Returns the information about the client that the client's server attaches to its requests. */
    ClientInfo clientInfo(SimClient client) {
        String localCluster = client.host().cluster();
        List<String> otherClusters = new ArrayList<>();
        for (Host server : servers.hosts()) {
            if (!server.cluster().equals(localCluster) && !otherClusters.contains(server.cluster())) {
                otherClusters.add(server.cluster());
            }
        }
        ClientSession session = new ClientSession(
                client.id(),
                epoch.plusNanos(client.connectedAt() * Micros.NANOS_PER_MICRO),
                LOCALHOST,
                client.library().name(),
                client.library().language(),
                client.library().version(),
                client.roundTripNanos(),
                client.host().name());
        return new ClientInfo(client.account(), client.user(), localCluster, List.copyOf(otherClusters), session);
    }
}
