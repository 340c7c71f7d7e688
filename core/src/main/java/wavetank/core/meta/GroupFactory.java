package wavetank.core.meta;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.placement.PeerSelector;
import wavetank.core.placement.PlacementError;
import wavetank.core.placement.PlacementRequest;
import wavetank.core.placement.PlacementResult;
import wavetank.core.placement.ServerView;
import wavetank.core.raft.RaftView;

/** Creates the groups of streams and consumers, choosing their peers, name and preferred leader. */
final class GroupFactory {
    private final ClusterView clusterView;

    GroupFactory(ClusterView clusterView) {
        this.clusterView = clusterView;
    }

    /** Returns a new group name such as {@code S-R3F-Mk2NmMLw} (NATS {@code groupName}). */
    String newName(String prefix, int peers, Storage storage) {
        return prefix + "-R" + peers + StreamConfigValidator.storageLetter(storage) + "-" + clusterView.randomId();
    }

    /**
     * Creates the group of a new stream in the requested cluster, or else in the first of the client's clusters that
     * can hold it (NATS {@code createGroupForStream}).
     */
    ApiResult<GroupAssignment> forStream(StreamConfig config, ClientInfo client) {
        PlacementError error = new PlacementError();
        for (String cluster : candidateClusters(config, client)) {
            PlacementResult result = select(config, cluster, config.numReplicas(), List.of(), 0, List.of());
            if (result instanceof PlacementResult.Placed placed) {
                List<Integer> peers = includePreferredLeader(config, cluster, placed.peers());
                String name = newName("S", peers.size(), config.storage());
                GroupAssignment group = new GroupAssignment(name, peers, config.storage(), cluster);
                return new ApiResult.Ok<>(withPreferredLeader(group));
            }
            error.add(((PlacementResult.Rejected) result).error());
        }
        return ApiResult.failed(ApiErrors.noPeers(error.description()));
    }

    /**
     * Returns the peers unchanged if they include the preferred leader or that server is not eligible. Otherwise,
     * repeats the selection with that server included.
     */
    private List<Integer> includePreferredLeader(StreamConfig config, String cluster, List<Integer> peers) {
        int preferred = clusterView.preferredLeader();
        if (preferred == RaftView.NO_PEER || peers.contains(preferred)) {
            return peers;
        }
        List<ServerView> preferredOnly = clusterView.servers(config.storage()).stream()
                .filter(server -> server.peer() == preferred)
                .toList();
        PlacementRequest singlePeer = request(config, cluster, 1, List.of(), 0, List.of());
        if (PeerSelector.select(singlePeer, preferredOnly) instanceof PlacementResult.Rejected) {
            return peers;
        }
        PlacementResult reselected = select(config, cluster, peers.size(), List.of(preferred), 0, List.of());
        return reselected instanceof PlacementResult.Placed placed ? placed.peers() : peers;
    }

    private static List<String> candidateClusters(StreamConfig config, ClientInfo client) {
        Placement placement = config.placement();
        if (placement != null && !placement.cluster().isEmpty()) {
            return List.of(placement.cluster());
        }
        List<String> clusters = new ArrayList<>();
        clusters.add(client.cluster());
        clusters.addAll(client.alternates());
        return clusters;
    }

    /**
     * Selects peers for a stream, keeping the existing ones first (NATS {@code selectPeerGroup}). The parameters
     * correspond to the components of {@link PlacementRequest}.
     */
    PlacementResult select(
            StreamConfig config,
            String cluster,
            int replicas,
            List<Integer> existing,
            int replacedPeerCount,
            List<Integer> excludedPeers) {
        return PeerSelector.select(
                request(config, cluster, replicas, existing, replacedPeerCount, excludedPeers),
                clusterView.servers(config.storage()));
    }

    private PlacementRequest request(
            StreamConfig config,
            String cluster,
            int replicas,
            List<Integer> existing,
            int replacedPeerCount,
            List<Integer> excludedPeers) {
        Placement placement = config.placement();
        return new PlacementRequest(
                replicas,
                config.numReplicas(),
                cluster,
                config.maxBytes(),
                placement == null ? List.of() : placement.tags(),
                existing,
                replacedPeerCount,
                excludedPeers,
                clusterView.uniqueTag(),
                clusterView.maxHaAssets());
    }

    /**
     * Sets the preferred leader: the one that {@link ClusterView#preferredLeader} names if it is a member, else a
     * random online peer, or a random peer if none is online (NATS {@code setPreferred}).
     */
    GroupAssignment withPreferredLeader(GroupAssignment group) {
        if (group.peers().size() == 1) {
            return group.withPreferred(group.peers().get(0));
        }
        int preferred = clusterView.preferredLeader();
        if (group.isMember(preferred)) {
            return group.withPreferred(preferred);
        }
        List<Integer> online = online(group.peers());
        List<Integer> candidates = online.isEmpty() ? group.peers() : online;
        return group.withPreferred(candidates.get(clusterView.random(candidates.size())));
    }

    /**
     * Creates a consumer's group from its stream's peers. Fails if too few of them are online (NATS
     * {@code createGroupForConsumer}).
     */
    ApiResult<GroupAssignment> forConsumer(GroupAssignment streamGroup, int replicas, Storage storage) {
        List<Integer> peers = streamGroup.peers();
        List<Integer> online = new ArrayList<>(online(peers));
        if (peers.isEmpty() || replicas > peers.size() || online.size() < replicas / 2 + 1) {
            return ApiResult.failed(ApiErrors.INSUFFICIENT_RESOURCES);
        }
        List<Integer> chosen = peers;
        if (replicas < peers.size()) {
            if (online.size() < replicas) {
                return ApiResult.failed(ApiErrors.INSUFFICIENT_RESOURCES);
            }
            shuffle(online);
            int preferred = online.indexOf(clusterView.preferredLeader());
            Collections.swap(online, 0, Math.max(0, preferred));
            chosen = online.subList(0, replicas);
        }
        if (chosen.size() > 1 && anyExceedsHaLimit(chosen, storage)) {
            return ApiResult.failed(ApiErrors.INSUFFICIENT_RESOURCES);
        }
        GroupAssignment group =
                new GroupAssignment(newName("C", chosen.size(), storage), chosen, storage, streamGroup.cluster());
        return new ApiResult.Ok<>(withPreferredLeader(group));
    }

    /** Returns whether any of the peers has reported more Raft nodes than the leader's {@code max_ha_assets} allows. */
    private boolean anyExceedsHaLimit(List<Integer> peers, Storage storage) {
        int limit = clusterView.maxHaAssets();
        if (limit <= 0) {
            return false;
        }
        for (ServerView server : clusterView.servers(storage)) {
            if (peers.contains(server.peer()) && server.haAssets() > limit) {
                return true;
            }
        }
        return false;
    }

    /** Returns the group reduced to {@code replicas} peers, with its current leader as the preferred one. */
    GroupAssignment shrink(GroupAssignment group, int leader, int replicas) {
        return group.withPeers(peersToKeep(group, leader, replicas))
                .withScaleUp(false)
                .withPreferred(group.isMember(leader) ? leader : RaftView.NO_PEER);
    }

    /** Returns the peers that remain after a scale-down: the leader, then online peers, then the others. */
    private List<Integer> peersToKeep(GroupAssignment group, int leader, int replicas) {
        Set<Integer> kept = new LinkedHashSet<>();
        if (group.isMember(leader)) {
            kept.add(leader);
        }
        kept.addAll(online(group.peers()));
        kept.addAll(group.peers());
        return List.copyOf(kept).subList(0, Math.min(replicas, kept.size()));
    }

    List<Integer> online(List<Integer> peers) {
        List<Integer> online = new ArrayList<>();
        for (int peer : peers) {
            if (clusterView.isOnline(peer)) {
                online.add(peer);
            }
        }
        return online;
    }

    void shuffle(List<Integer> list) {
        for (int i = list.size() - 1; i > 0; i--) {
            Collections.swap(list, i, clusterView.random(i + 1));
        }
    }
}
