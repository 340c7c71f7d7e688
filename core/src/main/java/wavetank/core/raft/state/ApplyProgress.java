package wavetank.core.raft.state;

/**
 * The indexes up to which a node's log is committed, processed, applied and covered by a snapshot.
 *
 * <p>NATS distinguishes <em>processed</em> from <em>applied</em> entries. An entry is processed once the state machine
 * has handled it. It is applied once its effect is also safely stored, so that it need not be replayed after a restart
 * and may be compacted.
 */
public final class ApplyProgress {
    private long commit;
    private long processed;
    private long applied;
    private long appliedAt;
    private long snapshotIndex;
    private boolean paused;

    /** The leader's commit index that was received while applying was paused (NATS {@code hcommit}), or 0. */
    private long deferredCommit;

    private long pendingSnapshotEntryIndex;

    public long commit() {
        return commit;
    }

    /**
     * Sets the commit index. Callers lower it only to make the state machine restore the node's snapshot and apply the
     * later entries again.
     */
    public void setCommit(long index) {
        commit = index;
    }

    /** Returns the commit index, or a higher one that was deferred while paused. */
    public long highestKnownCommit() {
        return Math.max(commit, deferredCommit);
    }

    public long processed() {
        return processed;
    }

    public long applied() {
        return applied;
    }

    /** Returns the virtual time (µs) at which the applied index last advanced. */
    public long appliedAt() {
        return appliedAt;
    }

    /** Records the state machine's progress. Neither index moves backwards. */
    public void recordProcessed(long now, long index, long appliedIndex) {
        assert index <= commit : "processed " + index + " beyond commit " + commit;
        processed = Math.max(processed, index);
        long newApplied = Math.min(appliedIndex, index);
        if (newApplied > applied) {
            applied = newApplied;
            appliedAt = now;
        }
    }

    /** Treats all entries up to {@code index} as committed, and as applied at the given time. */
    public void skipTo(long index, long time) {
        commit = index;
        processed = index;
        applied = index;
        appliedAt = time;
    }

    /** Lowers the commit, processed and applied indexes after the log was truncated to {@code lastIndex}. */
    public void truncateTo(long lastIndex) {
        if (pendingSnapshotEntryIndex > lastIndex) {
            pendingSnapshotEntryIndex = 0;
        }
        commit = Math.min(commit, lastIndex);
        processed = Math.min(processed, commit);
        applied = Math.min(applied, processed);
    }

    // ---- snapshots

    public long snapshotIndex() {
        return snapshotIndex;
    }

    public void setSnapshotIndex(long index) {
        snapshotIndex = index;
    }

    /** Returns the commit index, counting entries that the snapshot covers as committed. */
    public long effectiveCommit() {
        return Math.max(commit, snapshotIndex);
    }

    /** Returns the applied index, counting entries that the snapshot covers as applied. */
    public long effectiveApplied() {
        return Math.max(applied, snapshotIndex);
    }

    /** Returns the index of a committed snapshot entry that is to be installed once it is processed, or 0. */
    public long pendingSnapshotEntryIndex() {
        return pendingSnapshotEntryIndex;
    }

    public void setPendingSnapshotEntryIndex(long index) {
        pendingSnapshotEntryIndex = index;
    }

    // ---- pausing

    public boolean isPaused() {
        return paused;
    }

    public void pause() {
        paused = true;
        deferredCommit = highestKnownCommit();
    }

    /** Records the index up to which entries will be committed when the pause ends. */
    public void deferCommit(long index) {
        assert paused : "not paused";
        deferredCommit = index;
    }

    public void resume() {
        paused = false;
        deferredCommit = 0;
    }

    /** Asserts the order of the indexes and returns true, for use in an {@code assert}. */
    public boolean assertInvariants(long lastIndex) {
        assert commit <= lastIndex : "commit " + commit + " > last index " + lastIndex;
        assert processed <= highestKnownCommit() : "processed " + processed + " > commit " + commit;
        assert applied <= processed : "applied " + applied + " > processed " + processed;
        return true;
    }
}
