package wavetank.core.server.env;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamUsage;

/** One server's table of the servers that it knows, including itself (NATS {@code nodeToInfo}). */
public final class NodeRegistry {
    /** A server that has not reported for this long is marked offline (NATS {@code orphMax}). */
    static final long OFFLINE_AFTER = 150 * SECOND;

    /** Interval of the check for servers that have stopped reporting (NATS {@code chkOrph}). */
    public static final long OFFLINE_CHECK_INTERVAL = 90 * SECOND;

    private final ServerDirectory directory;
    private @Nullable NodeInfo[] nodes;

    /**
     * Time of the last report by server id (NATS {@code sys.servers}). A graceful shutdown removes the entry. A killed
     * server restarts with a new id, so it counts twice until the old id expires.
     */
    private final SortedMap<String, Long> lastReportById = new TreeMap<>();

    /** Bit set of the connected peers. */
    private long connections;

    public NodeRegistry(ServerDirectory directory) {
        this.directory = directory;
        this.nodes = new NodeInfo[directory.size()];
    }

    /** Returns the entry of a server, or null if the server is unknown. */
    public @Nullable NodeInfo get(int peer) {
        return peer < nodes.length ? nodes[peer] : null;
    }

    private void put(NodeInfo node) {
        if (node.peer() >= nodes.length) {
            nodes = Arrays.copyOf(nodes, directory.size());
        }
        nodes[node.peer()] = node;
    }

    /** Updates this server's own entry. */
    public void updateSelf(ServerSpec spec, JetStreamConfig config, @Nullable JetStreamUsage stats, long now) {
        put(new NodeInfo(spec.index(), spec.name(), spec.cluster(), spec.tags(), config, stats, false, now));
    }

    /**
     * Resets a server's entry when a route connects. Its tags, configuration and usage are unknown until its next
     * report.
     */
    public void onRouteUp(int peer, String cluster, long now) {
        put(new NodeInfo(peer, directory.name(peer), cluster, List.of(), null, null, false, now));
    }

    public void setConnected(int peer, boolean up) {
        connections = up ? connections | 1L << peer : connections & ~(1L << peer);
    }

    public boolean isConnected(int peer) {
        return (connections & 1L << peer) != 0;
    }

    /** Records a STATSZ report, and returns true if the server was unknown. */
    public boolean onStatsz(int peer, SystemMessage.Statsz report, long now) {
        boolean isNew = get(peer) == null;
        put(new NodeInfo(
                peer, report.name(), report.cluster(), report.tags(), report.config(), report.stats(), false, now));
        lastReportById.put(report.id(), now);
        return isNew;
    }

    /**
     * Marks a server offline because it announced its shutdown.
     *
     * @param id server id of the stopping process
     */
    public void onShutdown(int peer, String id) {
        markOffline(peer);
        lastReportById.remove(id);
    }

    private void markOffline(int peer) {
        NodeInfo node = get(peer);
        if (node != null) {
            put(node.withOffline(true));
        }
    }

    /** Marks as offline every server that has not reported for longer than {@link #OFFLINE_AFTER}. */
    public void markUnresponsiveServersOffline(int self, long now) {
        for (NodeInfo node : nodes.clone()) {
            if (node != null && node.peer() != self && now - node.lastSeenAt() > OFFLINE_AFTER) {
                markOffline(node.peer());
            }
        }
        lastReportById.values().removeIf(lastSeenAt -> now - lastSeenAt > OFFLINE_AFTER);
    }

    /** Returns whether a server is marked offline or unknown. */
    public boolean isOffline(int peer) {
        NodeInfo node = get(peer);
        return node == null || node.offline();
    }

    /** Returns the bit set of the known servers that are not marked offline. */
    public long online() {
        long online = 0;
        for (NodeInfo node : nodes) {
            if (node != null && !node.offline()) {
                online |= 1L << node.peer();
            }
        }
        return online;
    }

    /** Returns whether every server in a bit set is offline or unknown. */
    public boolean areAllOffline(long peers) {
        return (peers & online()) == 0;
    }

    /** Returns the number of known servers, including this one. */
    int size() {
        int size = 0;
        for (NodeInfo node : nodes) {
            size += node == null ? 0 : 1;
        }
        return size;
    }

    /**
     * Returns the number of server processes that have reported recently, plus this one (NATS {@code active_servers}).
     */
    public int activeServerCount() {
        return lastReportById.size() + 1;
    }

    /** Returns a peer's name, or the NATS placeholder text if the peer is unknown. */
    public String nameOf(int peer) {
        NodeInfo node = get(peer);
        return node == null ? "Server name unknown at this time (peerID: " + directory.id(peer) + ")" : node.name();
    }
}
