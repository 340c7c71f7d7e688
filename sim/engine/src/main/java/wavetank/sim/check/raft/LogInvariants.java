package wavetank.sim.check.raft;

import java.util.List;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.EntryBatch;
import wavetank.sim.check.Invariant;

/**
 * Checks that the logs and commits of a group's members agree: log matching (S2), leader completeness (S4) and state
 * machine safety (S5).
 */
final class LogInvariants {
    /** Maximum length of an entry's description in a violation. */
    private static final int MAX_DESCRIPTION_LENGTH = 160;

    private final GroupViolationReporter reporter;
    private final LogHistory history = new LogHistory();
    private long highestCommitted;

    LogInvariants(GroupViolationReporter reporter) {
        this.reporter = reporter;
    }

    /** Returns whether the group has ever committed an entry. */
    boolean hasCommitted() {
        return highestCommitted > 0;
    }

    /** Discards the history below {@code index}. */
    void pruneBelow(long index) {
        history.pruneBelow(index);
    }

    // ---- log matching

    /** Checks the entries appended since the last check or, after a truncation, all uncommitted entries. */
    void checkStored(RaftView view, MemberObservation observed) {
        boolean onlyAppended =
                observed.matchedIndex <= view.lastIndex() && view.termAt(observed.matchedIndex) == observed.matchedTerm;
        long from = onlyAppended ? observed.matchedIndex : Math.min(observed.comparedCommit, view.commit());
        for (long index = Math.max(from + 1, view.firstIndex()); index <= view.lastIndex(); index++) {
            checkLogMatching(view, index);
        }
        observed.matchedIndex = view.lastIndex();
        observed.matchedTerm = view.lastTerm();
    }

    private void checkLogMatching(RaftView view, long index) {
        if (index < history.firstIndex()) {
            return;
        }
        LogHistory.Slot slot = history.getOrCreate(index);
        LogHistory.ObservedEntry reference = slot.findByTerm(view.termAt(index));
        if (reference == null) {
            slot.add(view, index);
        } else if (!reference.matches(view, index)) {
            reporter.report(
                    Invariant.S2,
                    List.of(reference.firstServer, view.self()),
                    "entry " + index + " of term " + reference.term + " is "
                            + describe(reference.prevTerm, reference.entries),
                    describe(LogHistory.prevTermOf(view, index), view.entriesAt(index)));
        }
    }

    private static String describe(long prevTerm, EntryBatch entries) {
        String full = entries.toString();
        String abbreviated =
                full.length() <= MAX_DESCRIPTION_LENGTH ? full : full.substring(0, MAX_DESCRIPTION_LENGTH) + "…";
        return (prevTerm == LogHistory.UNKNOWN_TERM ? "" : "after term " + prevTerm + " ") + abbreviated;
    }

    // ---- leader completeness

    /**
     * Returns whether the leader has all entries committed in earlier terms. By log matching, it is enough to check the
     * last one.
     */
    boolean isComplete(RaftView leader) {
        return hasCommittedEntry(leader, lastRequiredIndex(leader));
    }

    private long lastRequiredIndex(RaftView leader) {
        long last = highestCommitted;
        while (last >= history.firstIndex() && !isRequiredOfLeader(leader.term(), last)) {
            last--;
        }
        return last;
    }

    /**
     * Reports the entries missing from a leader that is not {@linkplain #isComplete complete}. Later checks no longer
     * treat these entries as committed, so they are reported only once.
     */
    void reportMissing(RaftView view, int server) {
        long last = lastRequiredIndex(view);
        long missingCount = 0;
        long first = last;
        for (long index = last; index >= history.firstIndex() && !hasCommittedEntry(view, index); index--) {
            first = index;
            missingCount++;
        }
        LogHistory.Slot slot = history.getOrCreate(first);
        long expectedTerm = slot.committed == null ? 0 : slot.committed.term;
        highestCommitted = first - 1;
        reporter.report(
                Invariant.S4,
                server,
                "entry " + first + " of term " + expectedTerm + ", committed in term " + slot.commitTerm
                        + ", in the log of the leader of term " + view.term(),
                describeMissing(view, first)
                        + (missingCount == 1
                                ? ""
                                : "; entries up to " + last + " are missing (" + missingCount + " entries)"));
    }

    private static String describeMissing(RaftView view, long index) {
        long term = view.termAt(index);
        return term == 0 ? "the leader's log ends at index " + view.lastIndex() : "the leader's entry has term " + term;
    }

    private boolean isRequiredOfLeader(long term, long index) {
        LogHistory.Slot slot = history.find(index);
        return slot != null && slot.committed != null && slot.commitTerm < term;
    }

    private boolean hasCommittedEntry(RaftView view, long index) {
        LogHistory.Slot slot = history.find(index);
        LogHistory.ObservedEntry committedEntry = slot == null ? null : slot.committed;
        return committedEntry == null || index <= view.snapshotIndex() || committedEntry.term == view.termAt(index);
    }

    // ---- state machine safety

    /**
     * Checks that the commit index does not decrease, unless the replica was reset or is replaying from its snapshot.
     */
    void checkCommitMonotonic(RaftView view, MemberObservation observed, int server) {
        if (view.commit() < observed.commit) {
            if (view.lastIndex() != 0 && !isReplaying(view)) {
                reporter.report(
                        Invariant.S5,
                        server,
                        "a commit index of at least " + observed.commit,
                        "commit index " + view.commit());
            }
            observed.comparedCommit = Math.min(observed.comparedCommit, view.commit());
        }
    }

    /** Returns whether the member has rolled back to its snapshot to reapply its log. */
    static boolean isReplaying(RaftView view) {
        return view.isPaused() && view.commit() == view.snapshotIndex();
    }

    void checkCommitted(RaftView view, MemberObservation observed, int server) {
        long from = Math.max(Math.max(observed.comparedCommit, view.snapshotIndex()) + 1, view.firstIndex());
        for (long index = Math.max(from, history.firstIndex()); index <= view.commit(); index++) {
            checkCommittedEntry(view, server, index);
        }
        observed.comparedCommit = view.commit();
        highestCommitted = Math.max(highestCommitted, view.commit());
    }

    private void checkCommittedEntry(RaftView view, int server, long index) {
        LogHistory.Slot slot = history.getOrCreate(index);
        LogHistory.ObservedEntry previouslyCommitted = slot.committed;
        if (previouslyCommitted == null || !previouslyCommitted.matches(view, index)) {
            LogHistory.ObservedEntry entryWithSameTerm = slot.findByTerm(view.termAt(index));
            slot.committed = entryWithSameTerm == null || !entryWithSameTerm.matches(view, index)
                    ? slot.add(view, index)
                    : entryWithSameTerm;
            slot.commitTerm = view.term();
        }
        if (previouslyCommitted != null && previouslyCommitted != slot.committed) {
            reporter.report(
                    Invariant.S5,
                    List.of(previouslyCommitted.firstServer, server),
                    "entry " + index + " of term " + previouslyCommitted.term + " is "
                            + describe(LogHistory.UNKNOWN_TERM, previouslyCommitted.entries),
                    "term " + view.termAt(index) + ": " + describe(LogHistory.UNKNOWN_TERM, view.entriesAt(index)));
        }
    }
}
