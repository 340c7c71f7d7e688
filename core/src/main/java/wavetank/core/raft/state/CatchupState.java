package wavetank.core.raft.state;

import static wavetank.core.kernel.Micros.SECOND;

/**
 * Follower-side state of a catch-up (NATS {@code catchupState}). During a catch-up the follower drops live append
 * entries and accepts only those sent to its inbox. It stores and commits them but does not acknowledge them.
 */
public final class CatchupState {
    /** NATS {@code catchupStalled}: a catch-up is stalled after 2 s without a new last index. */
    private static final long STALL_TIMEOUT = 2 * SECOND;

    /** The inbox that the leader sends to. Never 0, and unique per node. */
    public long inbox;

    /** The inbox of the last completed catch-up, or 0. Entries still in flight to it are accepted. */
    public long completedInbox;

    /** The log position that completes the catch-up: the predecessor of the live entry that was rejected. */
    private long targetTerm;

    private long targetIndex;

    private long progressIndex;
    private long progressAt;

    /** Whether the state machine has been notified of this catch-up. */
    public boolean signalled;

    /** Starts a new catch-up, replacing the previous one. */
    public void begin(long newTargetTerm, long newTargetIndex, long lastIndex, long now) {
        inbox = Math.max(now, inbox) + 1;
        targetTerm = newTargetTerm;
        targetIndex = newTargetIndex;
        progressIndex = lastIndex;
        progressAt = now;
        signalled = false;
    }

    /**
     * Returns whether entries sent to the given inbox are accepted.
     *
     * @param running whether this catch-up is still active
     */
    public boolean acceptsInbox(long sentTo, boolean running) {
        return sentTo == completedInbox || (running && sentTo == inbox);
    }

    public boolean isDone(long lastTerm, long lastIndex) {
        return lastTerm >= targetTerm && lastIndex >= targetIndex;
    }

    /**
     * Returns whether the last index has not advanced for too long, and records any progress. Called when a live entry
     * arrives or the election timer fires.
     */
    public boolean isStalled(long lastIndex, long now) {
        if (progressIndex == lastIndex) {
            return now - progressAt > STALL_TIMEOUT;
        }
        progressIndex = lastIndex;
        progressAt = now;
        return false;
    }
}
