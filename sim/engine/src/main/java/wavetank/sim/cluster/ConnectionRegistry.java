package wavetank.sim.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.env.ServerSockets;
import wavetank.sim.cluster.client.SimClient;

/** The route and client connections of one server process, with client traffic statistics for monitoring. */
final class ConnectionRegistry implements ServerSockets {
    /** NATS {@code DEFAULT_MAX_CLOSED_CLIENTS}. */
    private static final int MAX_CLOSED_CLIENTS = 10_000;

    private final SimCluster cluster;
    private final SimServer server;

    /** Time of the latest connection to each server, by server index. */
    private final SortedMap<Integer, Long> connectedSince = new TreeMap<>();

    private final SortedMap<Long, SimClient> clients = new TreeMap<>();
    private final Deque<ClosedClient> closed = new ArrayDeque<>();
    private long everConnected;

    /** Traffic of closed connections, by account. */
    private final SortedMap<String, DataStats> pastIn = new TreeMap<>();

    private final SortedMap<String, DataStats> pastOut = new TreeMap<>();

    ConnectionRegistry(SimCluster cluster, SimServer server) {
        this.cluster = cluster;
        this.server = server;
    }

    void onRouteConnected(SimServer other) {
        connectedSince.put(other.index(), cluster.now());
    }

    /** Returns the connected clients in connection order. */
    List<SimClient> connectedClients() {
        return List.copyOf(clients.values());
    }

    void onClientConnected(SimClient client) {
        everConnected++;
        clients.put(client.id(), client);
    }

    /** Records a closed connection. Returns false if the client was not connected to this process. */
    boolean onClientClosed(SimClient client, String reason) {
        if (clients.remove(client.id()) == null) {
            return false;
        }
        closed.add(new ClosedClient(describe(client), cluster.now(), reason));
        if (closed.size() > MAX_CLOSED_CLIENTS) {
            closed.remove();
        }
        pastIn.merge(client.account(), client.traffic().in(), DataStats::plus);
        pastOut.merge(client.account(), client.traffic().out(), DataStats::plus);
        return true;
    }

    @Override
    public List<Client> clients() {
        List<Client> all = new ArrayList<>();
        clients.values().forEach(client -> all.add(describe(client)));
        return all;
    }

    private Client describe(SimClient client) {
        return client.describe(2 * cluster.clientTransport().medianLatency());
    }

    @Override
    public List<ClosedClient> closed() {
        return List.copyOf(closed);
    }

    @Override
    public long totalConnections() {
        return everConnected;
    }

    @Override
    public DataStats closedClientsIn() {
        return sum(pastIn);
    }

    @Override
    public DataStats closedClientsIn(String account) {
        return pastIn.getOrDefault(account, DataStats.NONE);
    }

    @Override
    public DataStats closedClientsOut() {
        return sum(pastOut);
    }

    @Override
    public DataStats closedClientsOut(String account) {
        return pastOut.getOrDefault(account, DataStats.NONE);
    }

    private static DataStats sum(SortedMap<String, DataStats> accounts) {
        return accounts.values().stream().reduce(DataStats.NONE, DataStats::plus);
    }

    @Override
    public List<Peer> peers() {
        List<Peer> peers = new ArrayList<>();
        for (SimServer other : cluster.servers()) {
            JetStreamServer process = other.serverOrNull();
            boolean connected = other != server && cluster.links().isConnected(server.index(), other.index());
            if (connected && process != null) {
                long since = connectedSince.getOrDefault(other.index(), 0L);
                long outbound = cluster.serverTransport().medianLatency(server.index(), other.index());
                long inbound = cluster.serverTransport().medianLatency(other.index(), server.index());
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
        cluster.dropClient(client, "Kicked");
        return true;
    }
}
