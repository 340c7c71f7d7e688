package wavetank.core.raft.node;

import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/**
 * The Raft dissertation, §4.1 and its correction of 2015: the last configuration in the log is in force, committed or not; a leader begins a
 * change only when an entry of its own term is committed; acknowledgements count for members of the configuration in force. While fewer servers are known
 * than the cluster has, all that answer count, and as many are needed as of all. Otherwise as {@link SpeculativeMembershipProtocol}.
 */
public final class TextbookMembershipProtocol extends SpeculativeMembershipProtocol {
    @Override
    public MembershipResult validate(RaftNode node, int peer, boolean removal) {
        return node.announced ? super.validate(node, peer, removal) : MembershipResult.IN_PROGRESS;
    }

    /** A newcomer is written down at once: who loses its log must not take itself for all there are. */
    @Override
    public void onStored(RaftNode node, long now, int peer, boolean removal, RaftEffects out) {
        super.onStored(node, now, peer, removal, out);
        if (!removal) {
            node.persistPeers(out);
        }
    }

    /** It became part of the set when it was stored; a later one in the log stays in flight. */
    @Override
    public void onCommitted(RaftNode node, long now, long index, int peer, boolean removal, RaftEffects out) {
        MembershipHandler.recordRemoval(node, now, peer, removal);
        if (node.members.changeIndex() <= index) {
            super.onCommitted(node, now, index, peer, removal, out);
        }
    }

    /** What the log changes after it remains in force. */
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

    /** §4.2.2: who is being removed may be the only one whose log is long enough. Who has been removed is out, where peers are decreed. */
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

    /** Where peers are decreed, it may be wanted again. */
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
