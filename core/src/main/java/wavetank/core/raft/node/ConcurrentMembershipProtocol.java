package wavetank.core.raft.node;

import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.log.Entry;

/**
 * Membership changes as in nats-server v2.12.1, which allows any number of concurrent changes.
 *
 * <p>Additions and removals take effect on commit, except that the leader applies a removal as soon as it proposes it
 * and never reverts it. The leader counts acknowledgements from members and non-members, and always counts itself.
 */
final class ConcurrentMembershipProtocol implements MembershipProtocol {
    @Override
    public MembershipResult validate(RaftState node, int peer, boolean removal) {
        return MembershipResult.PROPOSED;
    }

    /**
     * Queues the change and applies a removal immediately (NATS {@code ProposeAddPeer}, {@code ProposeRemovePeer} with
     * {@code doRemovePeerAsLeader}).
     */
    @Override
    public void propose(RaftState node, long now, int peer, boolean removal, RaftEffects out) {
        if (!removal) {
            node.leaderState.proposals().add(new Entry.AddPeer(peer));
            return;
        }
        node.leaderState.proposals().add(new Entry.RemovePeer(peer));
        PeerSetUpdater.updateRemovalMark(node, now, peer, true);
        PeerSetUpdater.apply(node, now, peer, true);
    }

    @Override
    public void onStored(RaftState node, long now, int peer, boolean removal, RaftEffects out) {
        // The change takes effect on commit.
    }

    /** Applies the change and persists the peer set unless it is empty (NATS {@code applyCommit}). */
    @Override
    public void onCommitted(RaftState node, long now, long index, int peer, boolean removal, RaftEffects out) {
        PeerSetUpdater.updateRemovalMark(node, now, peer, removal);
        PeerSetUpdater.apply(node, now, peer, removal);
        boolean noPeersLeft = node.peers() == 0;
        if (!noPeersLeft) {
            node.persistPeers(out);
        }
    }

    /** Steps down in favor of the most up-to-date peer and keeps running as a follower. */
    @Override
    public boolean onLeaderRemoved(RaftState node, long now, RaftEffects out) {
        node.becomeFollower(now, node.members.mostUpToDatePeer(node.self()), TransitionReason.REMOVED, out);
        return false;
    }

    @Override
    public boolean countsAcksFrom(RaftState node, int peer) {
        return true;
    }

    /** Counts the acknowledgements plus the leader itself (NATS {@code trackResponse}). */
    @Override
    public int countReplicas(RaftState node, long index) {
        return node.leaderState.acks().count(index, node.commit()) + 1;
    }
}
