package wavetank.sim.check;

import java.util.List;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.RaftView;

/** What the logs of a group hold and have committed, and whether they agree (S2, S4, S5). */
final class Entries {
    /** As much of an entry as a report shows. */
    private static final int MAX_TEXT = 160;

    private final Findings findings;
    private final History history = new History();
    private long highestCommitted;

    Entries(Findings findings) {
        this.findings = findings;
    }

    /** Whether anything has ever been committed. */
    boolean hasCommitted() {
        return highestCommitted > 0;
    }

    /** Nobody will ask below {@code index} any more. */
    void forgetBelow(long index) {
        history.forgetBelow(index);
    }

    // ---- stored

    /** Looks at what is new at the end of the log; after a truncation, at all that is not committed. */
    void stored(RaftView view, MemberWatch watch) {
        boolean grown = watch.matched <= view.lastIndex() && view.termAt(watch.matched) == watch.matchedTerm;
        long from = grown ? watch.matched : Math.min(watch.compared, view.commit());
        for (long index = Math.max(from + 1, view.firstIndex()); index <= view.lastIndex(); index++) {
            match(view, index);
        }
        watch.matched = view.lastIndex();
        watch.matchedTerm = view.lastTerm();
    }

    private void match(RaftView view, long index) {
        if (index < history.first()) {
            return;
        }
        History.Slot slot = history.at(index);
        History.Known known = slot.ofTerm(view.termAt(index));
        if (known == null) {
            slot.add(view, index);
        } else if (!known.isIn(view, index)) {
            findings.violated(
                    Invariant.S2,
                    List.of(known.holder, view.self()),
                    "entry " + index + " of term " + known.term + " is " + text(known.prevTerm, known.entries),
                    text(History.prevTermOf(view, index), view.entriesAt(index)));
        }
    }

    private static String text(long prevTerm, EntryBatch entries) {
        String all = entries.toString();
        String shown = all.length() <= MAX_TEXT ? all : all.substring(0, MAX_TEXT) + "…";
        return (prevTerm == History.UNKNOWN ? "" : "after term " + prevTerm + " ") + shown;
    }

    // ---- leaders

    /** By log matching, which is held at every entry, a leader that has the last committed entry has all before it. */
    boolean isComplete(RaftView leader) {
        return hasCommitted(leader, lastThatBinds(leader));
    }

    private long lastThatBinds(RaftView leader) {
        long last = highestCommitted;
        while (last >= history.first() && !bindsLeaderOf(leader.term(), last)) {
            last--;
        }
        return last;
    }

    /** What a leader lacks that is not {@linkplain #isComplete complete} is reported once; its log is what counts from there on. */
    void reportMissing(RaftView view, int server) {
        long last = lastThatBinds(view);
        long lost = 0;
        long first = last;
        for (long index = last; index >= history.first() && !hasCommitted(view, index); index--) {
            first = index;
            lost++;
        }
        History.Slot slot = history.at(first);
        long wanted = slot.committed == null ? 0 : slot.committed.term;
        highestCommitted = first - 1;
        findings.violated(
                Invariant.S4,
                server,
                "entry " + first + " of term " + wanted + ", committed in term " + slot.committedIn
                        + ", in the log of the leader of term " + view.term(),
                missing(view, first) + (lost == 1 ? "" : ", and so on to " + last + " (" + lost + " entries)"));
    }

    private static String missing(RaftView view, long index) {
        long term = view.termAt(index);
        return term == 0 ? "its log ends at " + view.lastIndex() : "it has one of term " + term;
    }

    private boolean bindsLeaderOf(long term, long index) {
        History.Slot slot = history.find(index);
        return slot != null && slot.committed != null && slot.committedIn < term;
    }

    private boolean hasCommitted(RaftView view, long index) {
        History.Slot slot = history.find(index);
        History.Known wanted = slot == null ? null : slot.committed;
        return wanted == null || index <= view.snapshotIndex() || wanted.term == view.termAt(index);
    }

    // ---- committed

    /** What is committed stays so, unless the replica is reset or goes back to its snapshot to replay from there. */
    void commitGoesOn(RaftView view, MemberWatch watch, int server) {
        if (view.commit() < watch.commit) {
            if (view.lastIndex() != 0 && !isReplaying(view)) {
                findings.violated(
                        Invariant.S5, server, "a commit of at least " + watch.commit, "commit " + view.commit());
            }
            watch.compared = Math.min(watch.compared, view.commit());
        }
    }

    /** Whether it goes back to its snapshot, to apply what follows again. */
    static boolean isReplaying(RaftView view) {
        return view.isPaused() && view.commit() == view.snapshotIndex();
    }

    void committed(RaftView view, MemberWatch watch, int server) {
        long from = Math.max(Math.max(watch.compared, view.snapshotIndex()) + 1, view.firstIndex());
        for (long index = Math.max(from, history.first()); index <= view.commit(); index++) {
            commit(view, server, index);
        }
        watch.compared = view.commit();
        highestCommitted = Math.max(highestCommitted, view.commit());
    }

    private void commit(RaftView view, int server, long index) {
        History.Slot slot = history.at(index);
        History.Known before = slot.committed;
        if (before == null || !before.isIn(view, index)) {
            History.Known mine = slot.ofTerm(view.termAt(index));
            slot.committed = mine == null || !mine.isIn(view, index) ? slot.add(view, index) : mine;
            slot.committedIn = view.term();
        }
        if (before != null && before != slot.committed) {
            findings.violated(
                    Invariant.S5,
                    List.of(before.holder, server),
                    "entry " + index + " of term " + before.term + " is " + text(History.UNKNOWN, before.entries),
                    "term " + view.termAt(index) + ": " + text(History.UNKNOWN, view.entriesAt(index)));
        }
    }
}
