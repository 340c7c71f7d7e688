package wavetank.core.raft;

/**
 * The Raft dissertation, §4.1 and its correction of 2015: the last configuration in the log is in force, committed or not; a leader begins a
 * change only when an entry of its own term is committed; acknowledgements count for members of the configuration in force. While fewer servers are known
 * than the cluster has, all that answer count, and as many are needed as of all. Otherwise as {@link SpeculativeChanges}.
 */
final class StrictChanges extends SpeculativeChanges {
    @Override
    public MembershipResult admits(RaftNode n, int peer, boolean removal) {
        return n.announced ? super.admits(n, peer, removal) : MembershipResult.IN_PROGRESS;
    }

    /** A newcomer is written down at once: who loses its log must not take itself for all there are. */
    @Override
    public void stored(RaftNode n, long now, int peer, boolean removal, RaftEffects out) {
        super.stored(n, now, peer, removal, out);
        if (!removal) {
            n.persistPeers(out);
        }
    }

    /** It became part of the set when it was stored; a later one in the log stays in flight. */
    @Override
    public void committed(RaftNode n, long now, long index, int peer, boolean removal, RaftEffects out) {
        Reconfiguration.remember(n, now, peer, removal);
        if (n.members.changeIndex() <= index) {
            super.committed(n, now, index, peer, removal, out);
        }
    }

    /** What the log changes after it remains in force. */
    @Override
    public void committed(RaftNode n, long now, long index, Entry.PeerState state, RaftEffects out) {
        long peers = state.peers();
        int changes = 0;
        for (long later = index + 1; later <= n.lastIndex; later++) {
            EntryBatch entries = n.log.entriesAt(later);
            peers = entries.change(peers);
            changes += entries.membershipChanges();
        }
        int clusterSize = changes > 0 ? Long.bitCount(peers) : state.clusterSize();
        Reconfiguration.adoptPeerState(n, now, peers, clusterSize, out);
    }

    /** §4.2.2: who is being removed may be the only one whose log is long enough. Who has been removed is out, where peers are decreed. */
    @Override
    public boolean mayStand(RaftNode n) {
        return n.rare.decreed == 0 || n.members.contains(n.self) || n.members.isChanging(n.self);
    }

    @Override
    public void decree(RaftNode n, long now, long peers, RaftEffects out) {
        n.ownRare().decreed = peers;
    }

    @Override
    public long decreed(long peers, RareState rare) {
        return rare.decreed;
    }

    /** Where peers are decreed, it may be wanted again. */
    @Override
    public boolean leaderLeaves(RaftNode n, long now, RaftEffects out) {
        if (n.rare.decreed != 0) {
            n.becomeFollower(now, RaftView.NOBODY, out);
        }
        return n.rare.decreed == 0;
    }

    private static boolean knowsAll(RaftNode n) {
        return n.members.size() >= n.members.clusterSize;
    }

    @Override
    public boolean hears(RaftNode n, int peer) {
        return super.hears(n, peer) || !knowsAll(n);
    }

    @Override
    public int clusterSize(int before, int size, boolean grown) {
        int known = grown ? size - 1 : size + 1;
        return known < before ? Math.max(before, size) : size;
    }

    @Override
    public int holders(RaftNode n, long index) {
        if (!knowsAll(n)) {
            return super.holders(n, index);
        }
        return Long.bitCount(n.office.acks.of(index, n.commit) & n.members.peers)
                + (n.members.contains(n.self) ? 1 : 0);
    }
}
