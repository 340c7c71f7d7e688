package wavetank.core.server.handler;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Placement;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.NodeInfo;

/** Selects the successor for a leader step-down request (NATS {@code getStepDownPreferredPlacement}). */
final class StepDownSelector {
    /** The selected peer ({@link RaftView#NO_PEER} for any peer), or an error. */
    sealed interface Successor {
        record Peer(int peer) implements Successor {}

        record Rejected(ApiError error) implements Successor {}
    }

    private StepDownSelector() {}

    static Successor select(ApiContext api, ApiRequest request, RaftView group) {
        if (!(request instanceof ApiRequest.StepDown stepDown)) {
            return new Successor.Peer(api.clusterView.preferredLeader());
        }
        Placement placement = stepDown.placement();
        return placement.preferred().isEmpty()
                ? byPlacement(api, placement, group)
                : byName(api, placement.preferred(), group);
    }

    private static Successor byName(ApiContext api, String name, RaftView group) {
        if (name.equals(api.spec.name())) {
            return rejected("preferred server \"" + name + "\" is already leader");
        }
        int peer = api.directory.indexOfName(name);
        boolean isMember = peer >= 0 && (group.peers() & (1L << peer)) != 0 && api.nodes.get(peer) != null;
        return isMember ? new Successor.Peer(peer) : rejected("preferred server \"" + name + "\" not known");
    }

    private static Successor byPlacement(ApiContext api, Placement placement, RaftView group) {
        List<Integer> candidates = new ArrayList<>();
        for (long remaining = group.peers() & ~(1L << api.spec.index()); remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            NodeInfo node = api.nodes.get(peer);
            if (node != null && !node.offline() && matches(node, placement)) {
                candidates.add(peer);
            }
        }
        if (candidates.isEmpty()) {
            return rejected("no replacement peer connected");
        }
        int preferred = api.clusterView.preferredLeader();
        return new Successor.Peer(
                candidates.contains(preferred) ? preferred : candidates.get(api.clusterView.random(candidates.size())));
    }

    private static boolean matches(NodeInfo node, Placement placement) {
        if (!placement.cluster().isEmpty() && !placement.cluster().equals(node.cluster())) {
            return false;
        }
        for (String tag : placement.tags()) {
            if (node.tags().stream().noneMatch(tag::equalsIgnoreCase)) {
                return false;
            }
        }
        return true;
    }

    private static Successor rejected(String reason) {
        return new Successor.Rejected(ApiErrors.noPeers(reason));
    }
}
