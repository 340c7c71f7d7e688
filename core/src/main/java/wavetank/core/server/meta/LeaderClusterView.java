package wavetank.core.server.meta;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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
import wavetank.core.server.replica.StreamManager;

/** What this server, as meta leader, knows of its cluster. */
public final class LeaderClusterView implements ClusterView {
    private final ServerSpec spec;
    private final ServerContext env;
    private final NodeRegistry nodes;
    private final MetaController meta;
    private final StreamManager streamManager;

    /** Number of the next draw; a process that is started again begins with numbers that the one before has not reached. */
    private long drawCount;

    private PlacementOverride override = PlacementOverride.NONE;

    public LeaderClusterView(
            ServerSpec spec, ServerContext env, NodeRegistry nodes, MetaController meta, StreamManager streamManager) {
        this.spec = spec;
        this.env = env;
        this.nodes = nodes;
        this.meta = meta;
        this.streamManager = streamManager;
        this.drawCount = env.now();
    }

    /** From now on chance is helped by that wish. */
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

    /** The members of the meta group by peer, without those that are about to leave. */
    public List<ServerView> serversInPeerOrder(Storage storage) {
        List<ServerView> servers = new ArrayList<>();
        long peers = meta.member().view().peers();
        for (long remaining = peers; remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            if (!meta.drainer().isDraining(peer)) {
                servers.add(view(peer, storage));
            }
        }
        return servers;
    }

    /** Only the wished servers, in the order of the wish; the rules of placement still hold for them. */
    private List<ServerView> filterByOverride(List<ServerView> servers) {
        List<ServerView> chosen = new ArrayList<>();
        for (int peer : override.servers()) {
            for (ServerView server : servers) {
                if (server.peer() == peer) {
                    chosen.add(server);
                }
            }
        }
        return chosen;
    }

    private ServerView view(int peer, Storage storage) {
        NodeInfo node = nodes.get(peer);
        int replicated = applied().replicatedStreamsOn(peer);
        int streams = applied().streamsOn(peer);
        if (node == null) {
            return new ServerView(peer, nodes.nameOf(peer), "", List.of(), false, true, 0, 0, replicated, streams);
        }
        JetStreamConfig config = node.config();
        JetStreamUsage stats = node.stats();
        boolean reporting = config != null && stats != null;
        return new ServerView(
                peer,
                node.name(),
                node.cluster(),
                node.tags(),
                reporting,
                node.offline(),
                config == null || stats == null ? 0 : available(config, stats, storage),
                stats == null ? 0 : stats.haAssets(),
                replicated,
                streams);
    }

    private static long available(JetStreamConfig config, JetStreamUsage stats, Storage storage) {
        boolean file = storage == Storage.FILE;
        long limit = file ? config.maxStorage() : config.maxMemory();
        long used = file
                ? Math.max(stats.reservedStorage(), stats.storage())
                : Math.max(stats.reservedMemory(), stats.memory());
        return Math.max(0, limit - used);
    }

    @Override
    public long reservableBytes(Storage storage) {
        return (storage == Storage.FILE ? spec.maxStorage() : spec.maxMemory()) - streamManager.reserved(storage);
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
    public boolean usesLogReconfiguration() {
        return meta.member().view().profile().changesPeersOnlyThroughLog();
    }

    @Override
    public boolean hostsRaftNode(String account, String stream) {
        HostedStream hosted = streamManager.stream(account, stream);
        return hosted != null && hosted.node.memberOrNull() != null;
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
        return NameHash.random(env.random().bits(RandomStream.IDS, spec.index(), drawCount++, 0), 8);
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
