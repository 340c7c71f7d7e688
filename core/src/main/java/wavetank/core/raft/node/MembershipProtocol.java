package wavetank.core.raft.node;

import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.log.Entry;

/** When a change of the peer set comes into force, and whom a leader counts meanwhile. */
public interface MembershipProtocol {
    /** Whether this leader may begin it: {@link MembershipResult#PROPOSED}, or why not. */
    MembershipResult validate(RaftNode node, int peer, boolean removal);

    /** This leader begins it. */
    void propose(RaftNode node, long now, int peer, boolean removal, RaftEffects out);

    /** A follower has stored it as its last entry; or a node that starts finds it in its log. */
    void onStored(RaftNode node, long now, int peer, boolean removal, RaftEffects out);

    /** It is committed here. */
    void onCommitted(RaftNode node, long now, long index, int peer, boolean removal, RaftEffects out);

    /** A whole peer set is committed at a node that does not lead. */
    default void onCommitted(RaftNode node, long now, long index, Entry.PeerState state, RaftEffects out) {
        MembershipHandler.adoptPeerState(node, now, state.peers(), state.clusterSize(), out);
    }

    /** The removal of this leader is committed; whether it must leave the group now. */
    boolean onLeaderRemoved(RaftNode node, long now, RaftEffects out);

    /** Whether an acknowledgement of that peer means anything to this leader. */
    boolean countsAcksFrom(RaftNode node, int peer);

    /** Whether this node may become a candidate in spite of the change that is in flight. */
    default boolean canCampaign(RaftNode node) {
        return true;
    }

    /**
     * What quorums are counted with when a peer has come or gone. {@code previousSize}: what they were counted with, more than the peers that are known while a
     * meta group comes into being; {@code size}: how many are known now.
     */
    default int clusterSize(int previousSize, int size, boolean grown) {
        return size;
    }

    /** The layer above says who belongs to the group. */
    default void updateKnownPeers(RaftNode node, long now, long peers, RaftEffects out) {
        MembershipHandler.adoptPeerState(node, now, peers, Long.bitCount(peers), out);
    }

    /** The peers of the last decree, as far as they are still in force. */
    default long desiredPeers(long peers, RareState rare) {
        return peers;
    }

    /** How many hold the entry at that index, itself included. */
    int countReplicas(RaftNode node, long index);
}
