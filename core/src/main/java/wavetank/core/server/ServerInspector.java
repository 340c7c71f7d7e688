package wavetank.core.server;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.placement.ServerView;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.env.NodeRegistry;
import wavetank.core.server.handler.ApiContext;
import wavetank.core.server.meta.LeaderClusterView;
import wavetank.core.server.meta.MetaGroup;
import wavetank.core.server.replica.HostedConsumer;
import wavetank.core.server.replica.HostedStream;
import wavetank.core.server.replica.ReplicaRegistry;
import wavetank.core.server.replica.StreamManager;
import wavetank.core.stream.StreamNode;

/**
 * Read-only view of a server's internal state, for scenario conditions, invariant checks and the simulator's diagnostic
 * explanations. The simulated {@code nats} CLI does not use this view; it uses only the server's API.
 */
public final class ServerInspector {
    private final ApiContext api;
    private final NodeRegistry nodes;
    private final MetaGroup meta;
    private final LeaderClusterView clusterView;
    private final ReplicaRegistry replicas;
    private final StreamManager streamManager;

    ServerInspector(
            ApiContext api,
            NodeRegistry nodes,
            MetaGroup meta,
            LeaderClusterView clusterView,
            ReplicaRegistry replicas,
            StreamManager streamManager) {
        this.api = api;
        this.nodes = nodes;
        this.meta = meta;
        this.clusterView = clusterView;
        this.replicas = replicas;
        this.streamManager = streamManager;
    }

    /** Returns the meta group node, or null if JetStream is disabled. */
    public @Nullable RaftView meta() {
        RaftMember member = meta.memberOrNull();
        return member == null ? null : member.view();
    }

    /** Returns whether the server is acting as the meta leader. */
    public boolean isMetaLeader() {
        return meta.isLeader();
    }

    /** Returns the assignments that the server has applied. */
    public MetaState assignments() {
        return meta.state();
    }

    /** Returns whether the server reports a peer as offline. */
    public boolean considersOffline(int peer) {
        return nodes.isOffline(peer);
    }

    /**
     * Returns whether the server reports a group as leaderless to clients.
     *
     * @param group this server's Raft node in the group
     */
    public boolean considersLeaderless(RaftView group) {
        return api.isLeaderless(group);
    }

    /** Returns whether the server has received a peer's usage statistics, which placement requires. */
    public boolean hasStatsFor(int peer) {
        NodeInfo node = nodes.get(peer);
        return node != null && node.stats() != null;
    }

    /**
     * Returns the placement inputs for each meta group member, in peer order.
     *
     * @param storage the storage type whose free space is reported
     */
    public List<ServerView> placementViews(Storage storage) {
        return clusterView.serversInPeerOrder(storage);
    }

    /** Returns the {@code unique_tag} option, or an empty string. */
    public String uniqueTag() {
        return clusterView.uniqueTag();
    }

    /** Returns the {@code max_ha_assets} option, or 0 for no limit. */
    public int maxHaAssets() {
        return clusterView.maxHaAssets();
    }

    /** Returns whether the server has exceeded its limit for the storage type. */
    public boolean isFull(Storage storage) {
        return streamManager.exceedsLimit(storage);
    }

    /** Returns the local replica of a stream, or null. */
    public @Nullable StreamNode stream(String account, String stream) {
        HostedStream hosted = replicas.stream(account, stream);
        return hosted == null ? null : hosted.node();
    }

    /** Returns the assignment of the local stream replica, or null. */
    public @Nullable StreamAssignment hostedAssignment(String account, String stream) {
        HostedStream hosted = replicas.stream(account, stream);
        return hosted == null ? null : hosted.assignment();
    }

    /** Returns the local replica of a consumer, or null. */
    public @Nullable ConsumerNode consumer(String account, String stream, String consumer) {
        HostedConsumer hosted = replicas.consumer(account, stream, consumer);
        return hosted == null ? null : hosted.node();
    }

    /** Returns the assignment of the local consumer replica, or null. */
    public @Nullable ConsumerAssignment hostedAssignment(String account, String stream, String consumer) {
        HostedConsumer hosted = replicas.consumer(account, stream, consumer);
        return hosted == null ? null : hosted.assignment();
    }

    /** Returns the info of the local stream replica as {@code STREAM.INFO} reports it, without alternates, or null. */
    public @Nullable StreamInfo streamInfo(String account, String stream) {
        HostedStream hosted = replicas.stream(account, stream);
        return hosted == null ? null : api.assetInfoFactory().stream(hosted);
    }

    /** Returns the info of the local consumer replica as {@code CONSUMER.INFO} reports it, or null. */
    public @Nullable ConsumerInfo consumerInfo(String account, String stream, String consumer) {
        HostedConsumer hosted = replicas.consumer(account, stream, consumer);
        return hosted == null ? null : api.assetInfoFactory().consumer(hosted, true);
    }

    /** Returns all local stream replicas. */
    public List<StreamNode> streams() {
        List<StreamNode> streamNodes = new ArrayList<>();
        for (HostedStream hosted : replicas.streams()) {
            streamNodes.add(hosted.node());
        }
        return streamNodes;
    }
}
