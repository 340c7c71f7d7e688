package wavetank.core.meta;

import java.util.List;
import wavetank.core.api.stream.Storage;
import wavetank.core.raft.RaftView;

/**
 * Who holds an asset (NATS {@code raftGroup}).
 *
 * @param name for example {@code S-R3F-Mk2NmMLw}; R is that of creation
 * @param peers in order; while a stream moves, the last R are where it goes
 * @param cluster where it was placed
 * @param preferred who shall lead first, or {@link RaftView#NO_PEER}
 * @param scaleUp whether new peers wait for state before they may campaign
 * @param leaving who holds a replica until the group's log has let it go; nobody unless a profile is careful about that ({@link ReplicaHandoff})
 * @param bootstrapPeer in such a profile, who was alone with the asset before and begins the group alone; {@link RaftView#NO_PEER} if all begin together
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

    /** The peers as a set of bits. */
    public long peerSet() {
        return toBitSet(peers);
    }

    /** Servers as a set of bits. */
    public static long toBitSet(List<Integer> servers) {
        long set = 0;
        for (int server : servers) {
            set |= 1L << server;
        }
        return set;
    }

    /** Who belongs to the group as far as one knows who has nothing of it yet, as a set of bits: an only peer would else begin without those who leave. */
    public long bootstrapPeers() {
        return bootstrapPeer == RaftView.NO_PEER ? peerSet() | toBitSet(leaving) : 1L << bootstrapPeer;
    }

    public boolean isMember(int peer) {
        return peers.contains(peer);
    }

    /** Whether that server has a replica: as a peer, or as one that leaves. */
    public boolean hasReplicaOn(int server) {
        return peers.contains(server) || leaving.contains(server);
    }

    /** Whether there is a RAFT group at all. */
    public boolean isReplicated() {
        return peers.size() + leaving.size() > 1;
    }

    /** Whether that server is all there is of the group. */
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

    public GroupAssignment withName(String newName) {
        return new GroupAssignment(newName, peers, storage, cluster, preferred, scaleUp, leaving, bootstrapPeer);
    }

    public GroupAssignment withCluster(String newCluster) {
        return new GroupAssignment(name, peers, storage, newCluster, preferred, scaleUp, leaving, bootstrapPeer);
    }

    /** Whether its log has still to bring about what is assigned ({@link ReplicaHandoff}). */
    public boolean isInHandoff() {
        return !leaving.isEmpty() || bootstrapPeer != RaftView.NO_PEER;
    }

    GroupAssignment withHandoff(List<Integer> newLeaving, int newBootstrapPeer) {
        return new GroupAssignment(name, peers, storage, cluster, preferred, scaleUp, newLeaving, newBootstrapPeer);
    }
}
