package wavetank.sim.check.raft;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Waiver;

/**
 * Tracks the uncommitted membership changes in a group's logs. It checks that at most one change is uncommitted (S9),
 * and detects the membership-related waivers (conditions that make a violation a known NATS anomaly).
 */
final class MembershipChangeTracker {
    private final CheckerConfig config;
    private final WaiverTracker waivers;
    private final GroupViolationReporter reporter;

    MembershipChangeTracker(CheckerConfig config, WaiverTracker waivers, GroupViolationReporter reporter) {
        this.config = config;
        this.waivers = waivers;
        this.reporter = reporter;
    }

    void check(RaftView view, MemberObservation observed) {
        LongArrayList changes = observed.changeIndexes;
        boolean onlyAppended =
                observed.lastIndex <= view.lastIndex() && view.termAt(observed.lastIndex) == observed.lastTerm;
        if (!onlyAppended) {
            changes.clear();
        }
        long from = onlyAppended ? Math.max(observed.lastIndex, view.highestKnownCommit()) : view.highestKnownCommit();
        for (long index = Math.max(from + 1, view.firstIndex()); index <= view.lastIndex(); index++) {
            for (int remaining = view.entriesAt(index).membershipChangeCount(); remaining > 0; remaining--) {
                changes.add(index);
            }
            if (view.entriesAt(index).addsPeers()) {
                // The meta group assigns whole peer sets, so an entry that adds a single peer means that a replaced
                // peer has rejoined.
                waivers.grant(Waiver.REPLACED_PEER_REJOINED);
            }
        }
        while (!changes.isEmpty() && changes.getLong(0) <= view.highestKnownCommit()) {
            changes.removeLong(0);
        }
        if ((observed.peers != view.peers() || !changes.isEmpty())
                && config.faultActive().getAsBoolean()) {
            waivers.recordMembershipChangeDuringFault();
        }
        if (!changes.isEmpty() && ignoresChange(view, changes)) {
            waivers.recordIgnoredChange();
        }
        if (changes.size() > 1 && !config.hasVersion(RaftProfile.V2_12_1)) {
            reporter.report(
                    Invariant.S9,
                    view.self(),
                    "at most one uncommitted membership change",
                    changes.size() + " changes at indexes " + changes + ", commit index " + view.highestKnownCommit());
        }
    }

    /** Records whether the member has just replaced its peer set with one from its log or a snapshot. */
    static void trackAdoptedPeers(RaftView view, MemberObservation observed) {
        if (view.peers() == observed.peers) {
            return;
        }
        if (view.snapshotIndex() > observed.commit) {
            observed.adoptedPeers = view.peers();
        }
        for (long index = Math.max(observed.commit + 1, view.firstIndex()); index <= view.commit(); index++) {
            if (peersAt(view, index) == view.peers()) {
                observed.adoptedPeers = view.peers();
            }
        }
    }

    /** Records whether the member starts with an older peer set than the uncommitted one in its log. */
    static void trackInitialPeers(RaftView view, MemberObservation observed) {
        for (long index = Math.max(view.commit() + 1, view.firstIndex()); index <= view.lastIndex(); index++) {
            long peers = peersAt(view, index);
            if (peers != 0 && peers != view.peers()) {
                observed.adoptedPeers = view.peers();
                observed.stalePeers = view.peers();
            }
        }
    }

    /** Returns the peer set stored at the index, or 0 if there is none. */
    private static long peersAt(RaftView view, long index) {
        EntryBatch entries = view.entriesAt(index);
        long peers = 0;
        for (int i = 0; i < entries.entryCount(); i++) {
            if (entries.entry(i) instanceof Entry.PeerState state) {
                peers = state.peers();
            }
        }
        return peers;
    }

    /**
     * Returns whether the member's peer set does not reflect an uncommitted change, or the member has not marked the
     * last change as in progress (NATS {@code membChange}). Later entries for a peer override earlier ones.
     */
    private static boolean ignoresChange(RaftView view, LongArrayList changes) {
        long seenPeers = 0;
        for (int i = changes.size() - 1; i >= 0; i--) {
            EntryBatch entries = view.entriesAt(changes.getLong(i));
            for (int j = entries.entryCount() - 1; j >= 0; j--) {
                int peer = changedPeer(entries.entry(j));
                if (peer == RaftView.NO_PEER) {
                    continue;
                }
                boolean isMember = (view.peers() >>> peer & 1) != 0;
                boolean isLatestChangeForPeer = (seenPeers >>> peer & 1) == 0;
                if ((seenPeers == 0 && !view.hasPendingChange(peer))
                        || (isLatestChangeForPeer && isMember != (entries.entry(j) instanceof Entry.AddPeer))) {
                    return true;
                }
                seenPeers |= 1L << peer;
            }
        }
        return false;
    }

    /** Returns the peer that the entry adds or removes, or {@link RaftView#NO_PEER}. */
    private static int changedPeer(Entry entry) {
        if (entry instanceof Entry.AddPeer add) {
            return add.peer();
        }
        return entry instanceof Entry.RemovePeer remove ? remove.peer() : RaftView.NO_PEER;
    }

    /** Returns the bit set of the peers whose removal is uncommitted. */
    static long peersBeingRemoved(RaftView view, LongArrayList changes) {
        long leaving = 0;
        for (int i = 0; i < changes.size(); i++) {
            EntryBatch entries = view.entriesAt(changes.getLong(i));
            for (int j = 0; j < entries.entryCount(); j++) {
                leaving |= entries.entry(j) instanceof Entry.RemovePeer remove ? 1L << remove.peer() : 0;
            }
        }
        return leaving;
    }

    /** Returns whether the member's log has an uncommitted entry that adds a peer. */
    static boolean isAddingPeer(RaftView view, MemberObservation observed) {
        for (int i = 0; i < observed.changeIndexes.size(); i++) {
            long index = observed.changeIndexes.getLong(i);
            if (view.termAt(index) != 0 && view.entriesAt(index).addsPeers()) {
                return true;
            }
        }
        return false;
    }
}
