package wavetank.sim.cluster.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.env.ServerSockets;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.transport.ServerTransport;
import wavetank.sim.loop.EventLoop;

/** The route and client connections of one server process, with client traffic statistics for monitoring. */
public final class ConnectionRegistry implements ServerSockets {
    /** NATS {@code DEFAULT_MAX_CLOSED_CLIENTS}. */
    private static final int MAX_CLOSED_CLIENTS = 10_000;

    private final EventLoop loop;
    private final ServerTransport servers;
    private final Host server;

    /** Round-trip time to clients, in µs. */
    private final long clientRoundTrip;

    private final Consumer<SimClient> kickAction;

    /** Time of the latest connection to each server, by server index. */
    private final SortedMap<Integer, Long> connectedSince = new TreeMap<>();

    private final SortedMap<Long, SimClient> clients = new TreeMap<>();
    private final Deque<ClosedClient> closed = new ArrayDeque<>();
    private long totalConnections;

    /** Traffic of closed connections, by account. */
    private final SortedMap<String, DataStats> receivedFromClosed = new TreeMap<>();

    private final SortedMap<String, DataStats> sentToClosed = new TreeMap<>();

    ConnectionRegistry(
            EventLoop loop,
            ServerTransport servers,
            Host server,
            long clientRoundTrip,
            Consumer<SimClient> kickAction) {
        this.loop = loop;
        this.servers = servers;
        this.server = server;
        this.clientRoundTrip = clientRoundTrip;
        this.kickAction = kickAction;
    }

    public void onRouteConnected(Host other) {
        connectedSince.put(other.index(), loop.now());
    }

    /** Returns the connected clients in connection order. */
    List<SimClient> connectedClients() {
        return List.copyOf(clients.values());
    }

    void onClientConnected(SimClient client) {
        totalConnections++;
        clients.put(client.id(), client);
    }

    /** Records a closed connection. Returns false if the client was not connected to this process. */
    boolean onClientClosed(SimClient client, String reason) {
        if (clients.remove(client.id()) == null) {
            return false;
        }
        closed.add(new ClosedClient(describe(client), loop.now(), reason));
        if (closed.size() > MAX_CLOSED_CLIENTS) {
            closed.remove();
        }
        receivedFromClosed.merge(client.account(), client.traffic().in(), DataStats::plus);
        sentToClosed.merge(client.account(), client.traffic().out(), DataStats::plus);
        return true;
    }

    @Override
    public List<Client> clients() {
        List<Client> all = new ArrayList<>();
        clients.values().forEach(client -> all.add(describe(client)));
        return all;
    }

    private Client describe(SimClient client) {
        return client.describe(clientRoundTrip);
    }

    @Override
    public List<ClosedClient> closedClients() {
        return List.copyOf(closed);
    }

    @Override
    public long totalConnections() {
        return totalConnections;
    }

    @Override
    public DataStats receivedFromClosedClients() {
        return sum(receivedFromClosed);
    }

    @Override
    public DataStats receivedFromClosedClients(String account) {
        return receivedFromClosed.getOrDefault(account, DataStats.NONE);
    }

    @Override
    public DataStats sentToClosedClients() {
        return sum(sentToClosed);
    }

    @Override
    public DataStats sentToClosedClients(String account) {
        return sentToClosed.getOrDefault(account, DataStats.NONE);
    }

    private static DataStats sum(SortedMap<String, DataStats> accounts) {
        return accounts.values().stream().reduce(DataStats.NONE, DataStats::plus);
    }

    @Override
    public List<Peer> peers() {
        List<Peer> peers = new ArrayList<>();
        for (Host other : servers.hosts()) {
            JetStreamServer process = other.serverOrNull();
            boolean connected = other != server && servers.isReachable(server.index(), other.index());
            if (connected && process != null) {
                long since = connectedSince.getOrDefault(other.index(), 0L);
                long outbound = servers.medianLatency(server.index(), other.index());
                long inbound = servers.medianLatency(other.index(), server.index());
                peers.add(new Peer(other.index(), process.spec().id(), since, outbound + inbound));
            }
        }
        return peers;
    }

    @Override
    public boolean kick(long id) {
        SimClient client = clients.get(id);
        if (client == null) {
            return false;
        }
        kickAction.accept(client);
        return true;
    }
}
