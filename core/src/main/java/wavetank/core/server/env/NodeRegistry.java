package wavetank.core.server.env;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamUsage;

/** One server's table of the servers that it has heard of, itself included (NATS {@code nodeToInfo}; section 2 of the spec). */
public final class NodeRegistry {
    /** A server that has not reported for so long is called offline, NATS {@code orphMax}. */
    static final long ORPHAN_AFTER = 150 * SECOND;

    /** How often that is looked for, NATS {@code chkOrph}. */
    public static final long SWEEP_PERIOD = 90 * SECOND;

    private final ServerDirectory directory;
    private @Nullable NodeInfo[] nodes;

    /**
     * When each process reported last, by its server's id, until it takes its leave: a server that was killed and came back has a new one, and both count
     * until the old one is an orphan (NATS {@code sys.servers}).
     */
    private final SortedMap<String, Long> lastReportById = new TreeMap<>();

    /** Who is connected to this server, a bit each. */
    private long connections;

    public NodeRegistry(ServerDirectory directory) {
        this.directory = directory;
        this.nodes = new NodeInfo[directory.size()];
    }

    /** The entry of a server, or null if it has never been heard of. */
    public @Nullable NodeInfo get(int peer) {
        return peer < nodes.length ? nodes[peer] : null;
    }

    private void put(NodeInfo node) {
        if (node.peer() >= nodes.length) {
            nodes = Arrays.copyOf(nodes, directory.size());
        }
        nodes[node.peer()] = node;
    }

    /** The server's own entry, from its configuration. */
    public void updateSelf(ServerSpec spec, JetStreamConfig config, @Nullable JetStreamUsage stats, long now) {
        put(new NodeInfo(spec.index(), spec.name(), spec.cluster(), spec.tags(), config, stats, false, now));
    }

    /** A route has come up: the entry is made anew, without what only reports tell. */
    public void onRouteUp(int peer, String cluster, long now) {
        put(new NodeInfo(peer, directory.name(peer), cluster, List.of(), null, null, false, now));
    }

    /** Whether there is a connection to it. */
    public void setConnected(int peer, boolean up) {
        connections = up ? connections | 1L << peer : connections & ~(1L << peer);
    }

    public boolean isConnected(int peer) {
        return (connections & 1L << peer) != 0;
    }

    /** A report; returns true if the server was not known before. */
    public boolean onStatsz(int peer, SystemMessage.Statsz report, long now) {
        boolean isNew = get(peer) == null;
        put(new NodeInfo(
                peer, report.name(), report.cluster(), report.tags(), report.config(), report.stats(), false, now));
        lastReportById.put(report.id(), now);
        return isNew;
    }

    /** A server has said that it stops; {@code id}: of its process. */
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

    /** Calls offline who has been silent too long. */
    public void markOrphansOffline(int self, long now) {
        for (NodeInfo node : nodes.clone()) {
            if (node != null && node.peer() != self && now - node.lastSeenAt() > ORPHAN_AFTER) {
                markOffline(node.peer());
            }
        }
        lastReportById.values().removeIf(lastSeenAt -> now - lastSeenAt > ORPHAN_AFTER);
    }

    /** Whether reports should say that it is offline: marked so, or never heard of. */
    public boolean isOffline(int peer) {
        NodeInfo node = get(peer);
        return node == null || node.offline();
    }

    /** The servers that are not called offline, as a set of bits. */
    public long online() {
        long online = 0;
        for (NodeInfo node : nodes) {
            if (node != null && !node.offline()) {
                online |= 1L << node.peer();
            }
        }
        return online;
    }

    /** How many servers are known, itself included. */
    int size() {
        int size = 0;
        for (NodeInfo node : nodes) {
            size += node == null ? 0 : 1;
        }
        return size;
    }

    /** The servers that count as running, this one included (NATS {@code active_servers}). */
    public int activeServerCount() {
        return lastReportById.size() + 1;
    }

    /** The name to print for a peer. */
    public String nameOf(int peer) {
        NodeInfo node = get(peer);
        return node == null ? "Server name unknown at this time (peerID: " + directory.id(peer) + ")" : node.name();
    }
}
