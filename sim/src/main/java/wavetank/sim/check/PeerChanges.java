package wavetank.sim.check;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import wavetank.core.raft.Entry;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftView;

/** The changes of the peer set that are under way in a group's logs (S9). */
final class PeerChanges {
    private final Rules rules;
    private final Circumstances circumstances;
    private final Findings findings;

    PeerChanges(Rules rules, Circumstances circumstances, Findings findings) {
        this.rules = rules;
        this.circumstances = circumstances;
        this.findings = findings;
    }

    void look(RaftView view, MemberWatch watch) {
        LongArrayList changes = watch.changes;
        boolean grown = watch.last <= view.lastIndex() && view.termAt(watch.last) == watch.lastTerm;
        if (!grown) {
            changes.clear();
        }
        long from = grown ? Math.max(watch.last, view.heardCommit()) : view.heardCommit();
        for (long index = Math.max(from + 1, view.firstIndex()); index <= view.lastIndex(); index++) {
            for (int left = view.entriesAt(index).membershipChanges(); left > 0; left--) {
                changes.add(index);
            }
            if (view.entriesAt(index).addsPeers()) {
                circumstances.logged(Excuse.RETURNED_MEMBER); // the meta group tells whole sets
            }
        }
        while (!changes.isEmpty() && changes.getLong(0) <= view.heardCommit()) {
            changes.removeLong(0);
        }
        if ((watch.peers != view.peers() || !changes.isEmpty())
                && rules.faulty().getAsBoolean()) {
            circumstances.membersChangedInFault();
        }
        if (!changes.isEmpty() && disregardsChange(view, changes)) {
            circumstances.changeDisregarded();
        }
        if (changes.size() > 1 && !rules.knows(RaftProfile.V2_12_1)) {
            findings.violated(
                    Invariant.S9,
                    view.self(),
                    "one uncommitted change of the peer set",
                    changes.size() + ", at " + changes + ", commit " + view.heardCommit());
        }
    }

    /** Looks whether the member has just taken over a peer set from its log or from a snapshot, whatever set it had been told of since. */
    static void adopts(RaftView view, MemberWatch watch) {
        if (view.peers() == watch.peers) {
            return;
        }
        if (view.snapshotIndex() > watch.commit) {
            watch.adopted = view.peers();
        }
        for (long index = Math.max(watch.commit + 1, view.firstIndex()); index <= view.commit(); index++) {
            if (peersAt(view, index) == view.peers()) {
                watch.adopted = view.peers();
            }
        }
    }

    /** Looks whether a member starts with an older peer set than its log holds: the newer one is not known to be committed. */
    static void begins(RaftView view, MemberWatch watch) {
        for (long index = Math.max(view.commit() + 1, view.firstIndex()); index <= view.lastIndex(); index++) {
            long peers = peersAt(view, index);
            if (peers != 0 && peers != view.peers()) {
                watch.adopted = view.peers();
                watch.outdated = view.peers();
            }
        }
    }

    /** The peer set that the entries at an index tell, 0 = none. */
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

    /** NATS {@code membChange}: each uncommitted change is in force, and the last is known to be in flight. Later entries may undo earlier ones. */
    private static boolean disregardsChange(RaftView view, LongArrayList changes) {
        long named = 0;
        for (int i = changes.size() - 1; i >= 0; i--) {
            EntryBatch entries = view.entriesAt(changes.getLong(i));
            for (int j = entries.entryCount() - 1; j >= 0; j--) {
                int peer = changedPeer(entries.entry(j));
                if (peer == RaftView.NOBODY) {
                    continue;
                }
                boolean present = (view.peers() >>> peer & 1) != 0;
                boolean latest = (named >>> peer & 1) == 0;
                if ((named == 0 && !view.isChanging(peer))
                        || (latest && present != (entries.entry(j) instanceof Entry.AddPeer))) {
                    return true;
                }
                named |= 1L << peer;
            }
        }
        return false;
    }

    /** The peer that it adds or removes. */
    private static int changedPeer(Entry entry) {
        if (entry instanceof Entry.AddPeer add) {
            return add.peer();
        }
        return entry instanceof Entry.RemovePeer remove ? remove.peer() : RaftView.NOBODY;
    }

    /** Peers whose removal is not committed. */
    static long leaving(RaftView view, LongArrayList changes) {
        long leaving = 0;
        for (int i = 0; i < changes.size(); i++) {
            EntryBatch entries = view.entriesAt(changes.getLong(i));
            for (int j = 0; j < entries.entryCount(); j++) {
                leaving |= entries.entry(j) instanceof Entry.RemovePeer remove ? 1L << remove.peer() : 0;
            }
        }
        return leaving;
    }

    /** Whether a peer is being added there. */
    static boolean isAdding(RaftView view, MemberWatch watch) {
        for (int i = 0; i < watch.changes.size(); i++) {
            long index = watch.changes.getLong(i);
            if (view.termAt(index) != 0 && view.entriesAt(index).addsPeers()) {
                return true;
            }
        }
        return false;
    }
}
