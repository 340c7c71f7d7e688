package wavetank.core.raft.node;

import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftView;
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
public final class TextbookMembershipProtocol extends SpeculativeMembershipProtocol {
    @Override
    public MembershipResult validate(RaftNode node, int peer, boolean removal) {
        return node.announced ? super.validate(node, peer, removal) : MembershipResult.IN_PROGRESS;
    }

    /** Persists an addition immediately, so that a member that later loses its log does not assume a smaller group. */
    @Override
    public void onStored(RaftNode node, long now, int peer, boolean removal, RaftEffects out) {
        super.onStored(node, now, peer, removal, out);
        if (!removal) {
            node.persistPeers(out);
        }
    }

    /** The change took effect when it was stored. A later change in the log stays pending. */
    @Override
    public void onCommitted(RaftNode node, long now, long index, int peer, boolean removal, RaftEffects out) {
        MembershipHandler.recordRemoval(node, now, peer, removal);
        if (node.members.changeIndex() <= index) {
            super.onCommitted(node, now, index, peer, removal, out);
        }
    }

    /** Adopts the peer state, and reapplies the changes that follow it in the log. */
    @Override
    public void onCommitted(RaftNode node, long now, long index, Entry.PeerState state, RaftEffects out) {
        long peers = state.peers();
        int changes = 0;
        for (long later = index + 1; later <= node.lastIndex; later++) {
            EntryBatch entries = node.log.entriesAt(later);
            peers = entries.applyMembershipChanges(peers);
            changes += entries.membershipChangeCount();
        }
        int clusterSize = changes > 0 ? Long.bitCount(peers) : state.clusterSize();
        MembershipHandler.adoptPeerState(node, now, peers, clusterSize, out);
    }

    /**
     * A peer whose removal is pending may campaign, because it may have the only up-to-date log (Raft dissertation
     * §4.2.2). In a group with desired peers, a removed peer may not.
     */
    @Override
    public boolean canCampaign(RaftNode node) {
        return node.rare.desiredPeers == 0 || node.members.contains(node.self) || node.members.isChanging(node.self);
    }

    @Override
    public void updateKnownPeers(RaftNode node, long now, long peers, RaftEffects out) {
        node.ownRare().desiredPeers = peers;
    }

    @Override
    public long desiredPeers(long peers, RareState rare) {
        return rare.desiredPeers;
    }

    /** In a group with desired peers, the removed leader becomes a follower because it may be added again. */
    @Override
    public boolean onLeaderRemoved(RaftNode node, long now, RaftEffects out) {
        if (node.rare.desiredPeers != 0) {
            node.becomeFollower(now, RaftView.NO_PEER, out);
        }
        return node.rare.desiredPeers == 0;
    }

    private static boolean knowsAllPeers(RaftNode node) {
        return node.members.size() >= node.members.clusterSize;
    }

    @Override
    public boolean countsAcksFrom(RaftNode node, int peer) {
        return super.countsAcksFrom(node, peer) || !knowsAllPeers(node);
    }

    @Override
    public int clusterSize(int before, int size, boolean grown) {
        int known = grown ? size - 1 : size + 1;
        return known < before ? Math.max(before, size) : size;
    }

    @Override
    public int countReplicas(RaftNode node, long index) {
        if (!knowsAllPeers(node)) {
            return super.countReplicas(node, index);
        }
        return Long.bitCount(node.leaderState.acks.peersAt(index, node.commit) & node.members.peers)
                + (node.members.contains(node.self) ? 1 : 0);
    }
}
