package wavetank.core.meta;

import java.util.List;
import wavetank.core.api.stream.Storage;
import wavetank.core.raft.RaftView;

/**
 * The servers assigned to a stream or consumer (NATS {@code raftGroup}).
 *
 * @param name group name such as {@code S-R3F-Mk2NmMLw}, which contains the replica count at creation
 * @param peers ordered peer list; during a move to other servers, the destination servers come last
 * @param cluster the cluster in which the group was placed
 * @param preferred the preferred first leader, or {@link RaftView#NO_PEER}
 * @param scaleUp whether new peers must receive state before they may start an election
 * @param leaving former peers that keep their replica until the Raft group has committed their removal; used only
 *     by {@link ReplicaMigration}
 * @param bootstrapPeer the former sole replica, which bootstraps the group on its own, or {@link RaftView#NO_PEER}
 *     if all peers bootstrap together; used only by {@link ReplicaMigration}
 */
public record GroupAssignment(
        String name,
        List<Integer> peers,
        Storage storage,
        String cluster,
        int preferred,
        boolean scaleUp,
        List<Integer> leaving,
        int bootstrapPeer) {
    public GroupAssignment {
        peers = List.copyOf(peers);
        leaving = List.copyOf(leaving);
    }

    public GroupAssignment(String name, List<Integer> peers, Storage storage, String cluster) {
        this(name, peers, storage, cluster, RaftView.NO_PEER, false, List.of(), RaftView.NO_PEER);
    }

    /** Returns the peers as a bit set. */
    public long peerSet() {
        return toBitSet(peers);
    }

    /** Converts a list of server indexes to a bit set. */
    static long toBitSet(List<Integer> servers) {
        long set = 0;
        for (int server : servers) {
            set |= 1L << server;
        }
        return set;
    }

    /**
     * Returns the initial membership, as a bit set, of a node without stored state. It includes the leaving peers, so
     * that a single new peer cannot elect itself without them.
     */
    public long bootstrapPeers() {
        return bootstrapPeer == RaftView.NO_PEER ? peerSet() | toBitSet(leaving) : 1L << bootstrapPeer;
    }

    public boolean isMember(int peer) {
        return peers.contains(peer);
    }

    /** Returns whether a server has a replica, as a current or a leaving peer. */
    public boolean hasReplicaOn(int server) {
        return peers.contains(server) || leaving.contains(server);
    }

    /** Returns whether the stream or consumer has more than one replica, and therefore a Raft group. */
    public boolean isReplicated() {
        return peers.size() + leaving.size() > 1;
    }

    /** Returns whether a server has the only replica. */
    public boolean isSoleMember(int server) {
        return !isReplicated() && isMember(server);
    }

    public GroupAssignment withPeers(List<Integer> newPeers) {
        return new GroupAssignment(name, newPeers, storage, cluster, preferred, scaleUp, leaving, bootstrapPeer);
    }

    public GroupAssignment withPreferred(int peer) {
        return new GroupAssignment(name, peers, storage, cluster, peer, scaleUp, leaving, bootstrapPeer);
    }

    public GroupAssignment withScaleUp(boolean scaling) {
        return new GroupAssignment(name, peers, storage, cluster, preferred, scaling, leaving, bootstrapPeer);
    }

    GroupAssignment withName(String newName) {
        return new GroupAssignment(newName, peers, storage, cluster, preferred, scaleUp, leaving, bootstrapPeer);
    }

    public GroupAssignment withCluster(String newCluster) {
        return new GroupAssignment(name, peers, storage, newCluster, preferred, scaleUp, leaving, bootstrapPeer);
    }

    /**
     * Returns whether the Raft group has yet to commit a membership change that this assignment requires (see
     * {@link ReplicaMigration}).
     */
    public boolean isInMigration() {
        return !leaving.isEmpty() || bootstrapPeer != RaftView.NO_PEER;
    }

    GroupAssignment withMigration(List<Integer> newLeaving, int newBootstrapPeer) {
        return new GroupAssignment(name, peers, storage, cluster, preferred, scaleUp, newLeaving, newBootstrapPeer);
    }
}
