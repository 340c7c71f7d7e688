package wavetank.core.raft.state;

import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;

/**
 * Recovery state of a member that has lost its log, used only by the {@code textbook} profile.
 *
 * <p>Such a member may have forgotten which entries it acknowledged and for whom it voted, so its acknowledgements and
 * votes do not count toward a quorum until all of the following are true. A member that joins an existing group is
 * treated the same way.
 * <ul>
 *   <li>The member has caught up with a leader.
 *   <li>That leader has committed a later entry, which needed a quorum of other members.
 *   <li>The member has applied that entry.
 *   <li>Every election in which the member may have voted has timed out.
 * </ul>
 */
public final class LogLossRecovery {
    /** The time (virtual µs) until which a forgotten vote may still count in an election. */
    private final long earliestCompletionTime;

    private final boolean joining;

    /** The term in which this node caught up with a leader, and the last index at that time. */
    private long caughtUpTerm;

    private long caughtUpIndex;

    /** The index that must be applied to complete recovery, or 0 if it is not known yet. */
    private long targetIndex;

    /**
     * Starts a recovery.
     *
     * @param joining whether the node joins an existing group, whose initial state arrives in a snapshot
     */
    public LogLossRecovery(long now, RaftTimings timings, boolean joining) {
        this.earliestCompletionTime = now + 2 * timings.electionMax();
        this.joining = joining;
    }

    /**
     * Advances the recovery after the node has accepted the entry that follows {@code prevIndex} through normal
     * replication rather than a catch-up. Returns whether the recovery is complete.
     */
    public boolean onLiveEntry(RaftView node, long now, long prevIndex) {
        if (prevIndex == 0 && !joining) {
            return true; // the group's log starts with this entry, so nothing was lost
        }
        if (caughtUpTerm != node.term()) {
            caughtUpTerm = node.term();
            caughtUpIndex = node.lastIndex();
            targetIndex = 0;
            return false;
        }
        boolean committedLaterEntry = node.commit() > caughtUpIndex && node.termAt(node.commit()) == caughtUpTerm;
        if (now < earliestCompletionTime || !committedLaterEntry) {
            return false;
        }
        if (targetIndex == 0) {
            targetIndex = node.commit();
            return false;
        }
        return !node.isPaused() && node.applied() >= targetIndex;
    }
}
