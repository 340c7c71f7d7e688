package wavetank.core.raft.node;

import static wavetank.core.kernel.PeerSets.NO_PEER;

import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/**
 * Membership changes as in the Raft dissertation (§4.1, with its 2015 correction).
 *
 * <p>The latest configuration in the log applies, committed or not. A leader starts a change only after committing an
 * entry of its own term, and counts only acknowledgements from current members. During bootstrap, while fewer peers are
 * known than the cluster size, all acknowledgements count towards a quorum of the full size. Everything else is
 * inherited from {@link SpeculativeMembershipProtocol}.
 */
final class TextbookMembershipProtocol extends SpeculativeMembershipProtocol {
    @Override
    public MembershipResult validate(RaftState node, int peer, boolean removal) {
        return node.isLeader() ? super.validate(node, peer, removal) : MembershipResult.IN_PROGRESS;
    }

    /** Persists an addition immediately, so that a member that later loses its log does not assume a smaller group. */
    @Override
    public void onStored(RaftState node, long now, int peer, boolean removal, RaftEffects out) {
        super.onStored(node, now, peer, removal, out);
        if (!removal) {
            node.persistPeers(out);
        }
    }

    /** Completes the change, which took effect when it was stored. A later change in the log stays pending. */
    @Override
    public void onCommitted(RaftState node, long now, long index, int peer, boolean removal, RaftEffects out) {
        PeerSetUpdater.updateRemovalMark(node, now, peer, removal);
        if (node.members.pendingChangeIndex() <= index) {
            super.onCommitted(node, now, index, peer, removal, out);
        }
    }

    /** Adopts the peer state, and reapplies the changes that follow it in the log. */
    @Override
    public void onPeerStateCommitted(RaftState node, long now, long index, Entry.PeerState state, RaftEffects out) {
        long peers = state.peers();
        int changes = 0;
        for (long laterIndex = index + 1; laterIndex <= node.lastIndex(); laterIndex++) {
            EntryBatch entries = node.log.entriesAt(laterIndex);
            peers = entries.applyMembershipChanges(peers);
            changes += entries.membershipChangeCount();
        }
        int clusterSize = changes > 0 ? Long.bitCount(peers) : state.clusterSize();
        PeerSetUpdater.replace(node, now, peers, clusterSize, out);
    }

    /**
     * A peer whose removal is pending may campaign, because it may have the only up-to-date log (Raft dissertation
     * §4.2.2). Once the removal is committed, it may no longer campaign if the state machine has assigned a desired
     * peer set to the group.
     */
    @Override
    public boolean canCampaign(RaftState node) {
        return !node.admission.hasDesiredPeers()
                || node.members.contains(node.self())
                || node.hasPendingChange(node.self());
    }

    @Override
    public void updateKnownPeers(RaftState node, long now, long peers, RaftEffects out) {
        node.admission.setDesiredPeers(peers);
    }

    /**
     * If the state machine has assigned a desired peer set, the removed leader becomes a follower instead of closing,
     * because it may be added again.
     */
    @Override
    public boolean onLeaderRemoved(RaftState node, long now, RaftEffects out) {
        if (node.admission.hasDesiredPeers()) {
            node.becomeFollower(now, NO_PEER, TransitionReason.REMOVED, out);
        }
        return !node.admission.hasDesiredPeers();
    }

    @Override
    public boolean countsAcksFrom(RaftState node, int peer) {
        return super.countsAcksFrom(node, peer) || !node.members.isComplete();
    }

    @Override
    public int clusterSize(int previousSize, int size, boolean isAddition) {
        int previouslyKnown = isAddition ? size - 1 : size + 1;
        boolean bootstrapping = previouslyKnown < previousSize;
        return bootstrapping ? Math.max(previousSize, size) : size;
    }

    @Override
    public int countReplicas(RaftState node, long index) {
        if (!node.members.isComplete()) {
            return super.countReplicas(node, index);
        }
        return Long.bitCount(node.leaderState.acks().peersAt(index, node.commit()) & node.peers())
                + (node.members.contains(node.self()) ? 1 : 0);
    }
}
