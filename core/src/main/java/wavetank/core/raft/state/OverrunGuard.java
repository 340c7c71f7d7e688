package wavetank.core.raft.state;

/**
 * Overrun protection. A node is <em>overrun</em> when its backlog of uncommitted or unapplied entries is too large. An
 * overrun follower drops append entries until its backlog has shrunk, and an overrun leader steps down.
 */
public final class OverrunGuard {
    /** The backlog, in entries, above which a node is overrun (NATS {@code pauseQuorumThreshold}). */
    private static final long PAUSE_THRESHOLD = 100_000;

    /** The backlog, in entries, at which an overrun follower accepts entries again (NATS {@code paeWarnThreshold}). */
    private static final long RESUME_THRESHOLD = 10_000;

    private boolean quorumPaused;
    private int overrunCount;

    /** Returns whether this follower is currently dropping entries (NATS {@code quorumPaused}). */
    public boolean isQuorumPaused() {
        return quorumPaused;
    }

    /**
     * Returns whether a backlog of that many entries overruns the node. The limit is lower while the node is dropping
     * entries.
     */
    public boolean isOverrun(long backlog) {
        return backlog > (quorumPaused ? RESUME_THRESHOLD : PAUSE_THRESHOLD);
    }

    /** Records that this follower starts dropping entries and therefore stops contributing to the quorum. */
    public void pauseQuorum() {
        assert !quorumPaused : "already paused";
        quorumPaused = true;
        overrunCount++;
    }

    public void resumeQuorum() {
        quorumPaused = false;
    }

    public void recordLeaderStepDown() {
        overrunCount++;
    }

    /** Returns how often the node has been overrun, as follower or leader. */
    public int overrunCount() {
        return overrunCount;
    }

    /** Restores the count when an idle node, whose state was stored in compact form, becomes active again. */
    public void restore(int savedOverrunCount) {
        overrunCount = savedOverrunCount;
    }
}
