package wavetank.core.raft.node;

import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/**
 * Membership changes as in nats-server v2.14.5 ({@code membChange}). One change is allowed at a time. It takes effect
 * when appended, is persisted when committed and is reverted when truncated.
 *
 * <p>This class reproduces three known defects:
 *
 * <ul>
 *   <li>Committing an older peer state entry reverts the pending change.
 *   <li>Committing any change clears the pending change, even a later one.
 *   <li>Acknowledgements that a peer sent before its removal still count.
 * </ul>
 */
class SpeculativeMembershipProtocol implements MembershipProtocol {
    @Override
    public MembershipResult validate(RaftState node, int peer, boolean removal) {
        if (node.hasPendingChange()) {
            return MembershipResult.IN_PROGRESS;
        }
        if (!removal) {
            return MembershipResult.PROPOSED;
        }
        if (!node.members.contains(peer)) {
            return MembershipResult.NOT_FOUND;
        }
        return node.members.size() <= 1 ? MembershipResult.LAST_PEER : MembershipResult.PROPOSED;
    }

    @Override
    public void propose(RaftState node, long now, int peer, boolean removal, RaftEffects out) {
        if (removal) {
            appendRemove(node, now, peer, out);
        } else if (!node.members.contains(peer)) {
            appendAdd(node, now, peer, out);
        }
    }

    /**
     * Appends an addition (NATS {@code sendMembershipChange}). A single-node group commits it before the new peer
     * counts towards the quorum.
     */
    private static void appendAdd(RaftState node, long now, int peer, RaftEffects out) {
        node.members.beginChange(node.lastIndex() + 1, peer, false);
        if (!Replicator.append(node, now, EntryBatch.of(new Entry.AddPeer(peer)), out)) {
            node.members.endChange();
            return;
        }
        if (PeerSetUpdater.apply(node, now, peer, false)) {
            onClusterShrunk(node, now, out);
        }
    }

    /**
     * Appends a removal (NATS {@code sendMembershipChange}). The peer immediately stops counting towards the quorum,
     * even if it is the leader.
     */
    private static void appendRemove(RaftState node, long now, int peer, RaftEffects out) {
        node.members.beginChange(node.lastIndex() + 1, peer, true);
        if (!Replicator.append(node, now, EntryBatch.of(new Entry.RemovePeer(peer)), out)) {
            node.members.endChange();
            return;
        }
        boolean shrunk = PeerSetUpdater.apply(node, now, peer, true);
        Replicator.commitIfSingleNode(node, now, out);
        if (shrunk) {
            onClusterShrunk(node, now, out);
        }
    }

    /** Sends a heartbeat from the leader, so that the smaller quorum can commit without waiting for the next tick. */
    private static void onClusterShrunk(RaftState node, long now, RaftEffects out) {
        if (node.role() == Role.LEADER) {
            Replicator.sendHeartbeat(node, now, out);
        }
    }

    /** Applies the change before it is committed and marks it as pending (NATS {@code processAppendEntry}). */
    @Override
    public void onStored(RaftState node, long now, int peer, boolean removal, RaftEffects out) {
        node.members.beginChange(node.lastIndex(), peer, removal);
        PeerSetUpdater.apply(node, now, peer, removal);
    }

    /** Applies and persists the change, and clears any pending change (NATS {@code addPeer}, {@code removePeer}). */
    @Override
    public void onCommitted(RaftState node, long now, long index, int peer, boolean removal, RaftEffects out) {
        PeerSetUpdater.updateRemovalMark(node, now, peer, removal);
        boolean shrunk = PeerSetUpdater.apply(node, now, peer, removal);
        node.persistPeers(out);
        node.members.endChange();
        if (shrunk) {
            onClusterShrunk(node, now, out);
        }
    }

    @Override
    public boolean onLeaderRemoved(RaftState node, long now, RaftEffects out) {
        return true;
    }

    @Override
    public boolean countsAcksFrom(RaftState node, int peer) {
        return node.members.contains(peer);
    }

    /**
     * A node does not campaign while its own addition or removal is pending, even if no other node can win (NATS
     * {@code switchToCandidate}).
     */
    @Override
    public boolean canCampaign(RaftState node) {
        return !node.hasPendingChange(node.self());
    }

    /** A leader that is being removed does not count itself (NATS {@code tryCommit}). */
    @Override
    public int countReplicas(RaftState node, long index) {
        return node.leaderState.acks().count(index, node.commit()) + (node.members.contains(node.self()) ? 1 : 0);
    }
}
