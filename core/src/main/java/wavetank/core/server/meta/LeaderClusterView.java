package wavetank.core.server.meta;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import wavetank.core.api.ServerContext;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.stream.Storage;
import wavetank.core.kernel.NameHash;
import wavetank.core.kernel.RandomStream;
import wavetank.core.meta.ClusterView;
import wavetank.core.meta.InflightTracker;
import wavetank.core.meta.MetaState;
import wavetank.core.placement.ServerView;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.env.NodeRegistry;
import wavetank.core.server.env.PlacementOverride;
import wavetank.core.server.env.ServerSpec;
import wavetank.core.server.replica.HostedStream;
import wavetank.core.server.replica.ReplicaRegistry;

/** The {@link ClusterView} of this server, built from its node registry and meta state. */
public final class LeaderClusterView implements ClusterView {
    private final ServerSpec spec;
    private final ServerContext env;
    private final NodeRegistry nodes;
    private final MetaGroup meta;
    private final ReplicaRegistry replicas;
    private final IntPredicate isDraining;

    /**
     * Counter for random draws. It starts at the current virtual time, so a restarted process does not repeat earlier
     * draws.
     */
    private long drawCount;

    private PlacementOverride override = PlacementOverride.NONE;

    /** Creates a view that excludes from placement the peers for which {@code isDraining} holds. */
    public LeaderClusterView(
            ServerSpec spec,
            ServerContext env,
            NodeRegistry nodes,
            MetaGroup meta,
            ReplicaRegistry replicas,
            IntPredicate isDraining) {
        this.spec = spec;
        this.env = env;
        this.nodes = nodes;
        this.meta = meta;
        this.replicas = replicas;
        this.isDraining = isDraining;
        this.drawCount = env.now();
    }

    public void setOverride(PlacementOverride newOverride) {
        override = newOverride;
    }

    @Override
    public int preferredLeader() {
        return override.leader();
    }

    @Override
    public boolean isStandalone() {
        return !spec.isClustered();
    }

    @Override
    public MetaState applied() {
        return meta.state();
    }

    @Override
    public InflightTracker inflight() {
        return meta.inflight();
    }

    @Override
    public List<ServerView> servers(Storage storage) {
        List<ServerView> servers = serversInPeerOrder(storage);
        for (int i = servers.size() - 1; i > 0; i--) {
            Collections.swap(servers, i, random(i + 1));
        }
        return override.servers().isEmpty() ? servers : filterByOverride(servers);
    }

    /**
     * Returns the members of the meta group in peer order, excluding servers whose replicas are being moved away in
     * preparation for their removal.
     */
    public List<ServerView> serversInPeerOrder(Storage storage) {
        List<ServerView> servers = new ArrayList<>();
        long peers = meta.member().view().peers();
        for (long remaining = peers; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            if (!isDraining.test(peer)) {
                servers.add(view(peer, storage));
            }
        }
        return servers;
    }

    /** Returns only the servers that the override names, in its order. The placement rules still apply to them. */
    private List<ServerView> filterByOverride(List<ServerView> servers) {
        List<ServerView> selectedServers = new ArrayList<>();
        for (int peer : override.servers()) {
            for (ServerView server : servers) {
                if (server.peer() == peer) {
                    selectedServers.add(server);
                }
            }
        }
        return selectedServers;
    }

    private ServerView view(int peer, Storage storage) {
        NodeInfo node = nodes.get(peer);
        int replicatedStreamCount = applied().replicatedStreamCountOn(peer);
        int streamCount = applied().streamCountOn(peer);
        if (node == null) {
            return new ServerView(
                    peer, nodes.nameOf(peer), "", List.of(), false, true, 0, 0, replicatedStreamCount, streamCount);
        }
        JetStreamConfig config = node.config();
        JetStreamUsage stats = node.stats();
        boolean hasReported = config != null && stats != null;
        return new ServerView(
                peer,
                node.name(),
                node.cluster(),
                node.tags(),
                hasReported,
                node.offline(),
                config == null || stats == null ? 0 : availableBytes(config, stats, storage),
                stats == null ? 0 : stats.haAssets(),
                replicatedStreamCount,
                streamCount);
    }

    private static long availableBytes(JetStreamConfig config, JetStreamUsage stats, Storage storage) {
        boolean isFileStorage = storage == Storage.FILE;
        long limit = isFileStorage ? config.maxStorage() : config.maxMemory();
        long used = isFileStorage
                ? Math.max(stats.reservedStorage(), stats.storage())
                : Math.max(stats.reservedMemory(), stats.memory());
        return Math.max(0, limit - used);
    }

    @Override
    public long reservableBytes(Storage storage) {
        return spec.maxBytes(storage) - replicas.reservedBytes(storage);
    }

    @Override
    public boolean isOnline(int peer) {
        return !nodes.isOffline(peer);
    }

    @Override
    public String clusterOf(int peer) {
        NodeInfo node = nodes.get(peer);
        return node == null ? "" : node.cluster();
    }

    @Override
    public boolean hostsRaftNode(String account, String stream) {
        HostedStream hosted = replicas.stream(account, stream);
        return hosted != null && hosted.node().memberOrNull() != null;
    }

    @Override
    public int random(int bound) {
        return (int) env.random().below(bound, RandomStream.PLACEMENT, spec.index(), drawCount++, 0);
    }

    @Override
    public boolean hasInterest(String account, String subject) {
        return env.outbox().hasInterest(account, subject);
    }

    @Override
    public String randomId() {
        return NameHash.fromRandomBits(env.random().bits(RandomStream.IDS, spec.index(), drawCount++, 0), 8);
    }

    @Override
    public Instant wallTime() {
        return env.clock().at(env.now());
    }

    @Override
    public String uniqueTag() {
        return spec.uniqueTag();
    }

    @Override
    public int maxHaAssets() {
        return spec.maxHaAssets();
    }
}
