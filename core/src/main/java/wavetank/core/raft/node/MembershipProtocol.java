package wavetank.core.raft.node;

import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.log.Entry;

/**
 * Strategy for membership changes: when a change takes effect, and which acknowledgements count while it is pending.
 */
interface MembershipProtocol {
    /**
     * Returns {@link MembershipResult#PROPOSED} if the leader may start the change, otherwise the reason for rejecting
     * it.
     */
    MembershipResult validate(RaftState node, int peer, boolean removal);

    /** Starts a validated change on the leader. */
    void propose(RaftState node, long now, int peer, boolean removal, RaftEffects out);

    /** Called when a follower has stored the change as its last entry, or when recovery replays it from the log. */
    void onStored(RaftState node, long now, int peer, boolean removal, RaftEffects out);

    /** Called when the change at {@code index} is committed on this node. */
    void onCommitted(RaftState node, long now, long index, int peer, boolean removal, RaftEffects out);

    /** Called when a peer state entry is committed on a node that is not the leader. */
    default void onPeerStateCommitted(RaftState node, long now, long index, Entry.PeerState state, RaftEffects out) {
        PeerSetUpdater.replace(node, now, state.peers(), state.clusterSize(), out);
    }

    /**
     * Called when the leader's own removal is committed. Returns whether the node must now leave the group and close.
     */
    boolean onLeaderRemoved(RaftState node, long now, RaftEffects out);

    /** Returns whether the leader counts acknowledgements from {@code peer}. */
    boolean countsAcksFrom(RaftState node, int peer);

    /** Returns whether the membership state allows this node to become a candidate. */
    default boolean canCampaign(RaftState node) {
        return true;
    }

    /**
     * Returns the cluster size for quorums after a peer was added or removed.
     *
     * @param previousSize the previous cluster size, which exceeds the number of known peers while a meta group
     *     bootstraps
     * @param size the number of peers known now
     * @param isAddition true after an addition, false after a removal
     */
    default int clusterSize(int previousSize, int size, boolean isAddition) {
        return size;
    }

    /** Handles the peer set assigned by the state machine (NATS {@code UpdateKnownPeers}). */
    default void updateKnownPeers(RaftState node, long now, long peers, RaftEffects out) {
        PeerSetUpdater.replace(node, now, peers, Long.bitCount(peers), out);
    }

    /** Returns the number of replicas of {@code index} that count towards the quorum, including the leader's own. */
    int countReplicas(RaftState node, long index);
}
