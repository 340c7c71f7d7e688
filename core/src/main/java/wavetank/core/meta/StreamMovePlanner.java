package wavetank.core.meta;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.placement.PlacementError;
import wavetank.core.placement.PlacementResult;
import wavetank.core.placement.ServerView;
import wavetank.core.raft.RaftView;

/**
 * Computes the meta log entries that move a stream at an operator's request, or cancel such a move (NATS
 * {@code jsLeaderServerStreamMoveRequest}, {@code jsLeaderServerStreamCancelMoveRequest}).
 */
public final class StreamMovePlanner {
    private final ClusterView clusterView;
    private final StreamPlanner planner;
    private final GroupFactory groupFactory;

    public StreamMovePlanner(ClusterView clusterView, StreamPlanner planner) {
        this.clusterView = clusterView;
        this.planner = planner;
        this.groupFactory = new GroupFactory(clusterView);
    }

    /**
     * Plans a move.
     *
     * @param from the server from which the replica is moved, or {@link RaftView#NO_PEER} if the request names none
     */
    public ApiResult<List<MetaEntry>> move(
            String account, String stream, ApiRequest.StreamMove request, int from, Inbox reply) {
        StreamAssignment current = clusterView.inflight().stream(account, stream);
        if (current == null) {
            return ApiResult.failed(ApiErrors.STREAM_NOT_FOUND);
        }
        List<Integer> peers = new ArrayList<>(current.group().peers());
        if (from != RaftView.NO_PEER) {
            if (!peers.remove((Integer) from)) {
                return ApiResult.failed(ApiErrors.PEER_NOT_MEMBER);
            }
            peers.add(0, from);
        }
        ApiResult<List<Integer>> expandedPeers =
                expandPeers(current, peers, withTags(current.config(), request), request.cluster());
        if (expandedPeers instanceof ApiResult.Failed<List<Integer>> failed) {
            return ApiResult.failed(failed.error());
        }
        return planner.planMove(
                current.withRequest(current.client(), reply), ((ApiResult.Ok<List<Integer>>) expandedPeers).value());
    }

    /** Adds the request's tags to the stream's placement, for this peer selection only. */
    private static StreamConfig withTags(StreamConfig config, ApiRequest.StreamMove request) {
        if (request.tags().isEmpty()) {
            return config;
        }
        Placement placement = config.placement();
        List<String> tags = new ArrayList<>(placement == null ? List.of() : placement.tags());
        tags.addAll(request.tags());
        return config.toBuilder()
                .placement(new Placement(placement == null ? "" : placement.cluster(), List.copyOf(tags), ""))
                .build();
    }

    /** Adds one peer in the same cluster or, if that fails, a full peer set in another cluster. */
    private ApiResult<List<Integer>> expandPeers(
            StreamAssignment current, List<Integer> peers, StreamConfig config, String requestedCluster) {
        int replicas = config.numReplicas();
        PlacementError error = new PlacementError();
        String currentCluster = current.group().cluster();
        if (requestedCluster.isEmpty() || requestedCluster.equals(currentCluster)) {
            PlacementResult local = groupFactory.select(config, currentCluster, replicas + 1, peers, 1, List.of());
            if (local instanceof PlacementResult.Placed placed) {
                return new ApiResult.Ok<>(placed.peers());
            }
            error.add(((PlacementResult.Rejected) local).error());
        }
        for (String cluster : otherClusters(currentCluster, config.storage())) {
            if (!requestedCluster.isEmpty() && !requestedCluster.equals(cluster)) {
                continue;
            }
            PlacementResult remote = groupFactory.select(config, cluster, replicas, List.of(), 0, List.of());
            if (remote instanceof PlacementResult.Placed placed) {
                List<Integer> combinedPeers = new ArrayList<>(peers);
                combinedPeers.addAll(placed.peers());
                return new ApiResult.Ok<>(combinedPeers);
            }
            error.add(((PlacementResult.Rejected) remote).error());
        }
        return ApiResult.failed(ApiErrors.noPeers(error.description()));
    }

    private Set<String> otherClusters(String currentCluster, Storage storage) {
        Set<String> clusters = new TreeSet<>();
        for (ServerView server : clusterView.servers(storage)) {
            if (!server.cluster().isEmpty() && !server.cluster().equals(currentCluster)) {
                clusters.add(server.cluster());
            }
        }
        return clusters;
    }

    /** Plans the return of a moving stream to its original peers. */
    public ApiResult<List<MetaEntry>> cancel(String account, String stream, Inbox reply) {
        StreamAssignment current = clusterView.inflight().stream(account, stream);
        if (current == null) {
            return ApiResult.failed(ApiErrors.STREAM_NOT_FOUND);
        }
        int replicas = current.config().numReplicas();
        List<Integer> peers = current.group().peers();
        if (peers.size() <= replicas) {
            return ApiResult.failed(ApiErrors.STREAM_MOVE_NOT_IN_PROGRESS);
        }
        List<Integer> originalPeers = List.copyOf(peers.subList(0, replicas));
        StreamAssignment next = current.withRequest(current.client(), reply);
        return matchesPlacement(current.config(), originalPeers)
                ? planner.planMove(next, originalPeers)
                : planner.planMove(next.withConfig(withoutPlacement(current.config())), originalPeers);
    }

    /** Returns whether all peers match the cluster and tags of the stream's placement. */
    private boolean matchesPlacement(StreamConfig config, List<Integer> peers) {
        Placement placement = config.placement();
        if (placement == null) {
            return true;
        }
        for (ServerView server : clusterView.servers(config.storage())) {
            boolean inCluster =
                    placement.cluster().isEmpty() || placement.cluster().equals(server.cluster());
            if (peers.contains(server.peer()) && !(inCluster && server.tags().containsAll(placement.tags()))) {
                return false;
            }
        }
        return true;
    }

    private static StreamConfig withoutPlacement(StreamConfig config) {
        return config.toBuilder().placement(null).build();
    }
}
