package wavetank.core.raft.state;

import static wavetank.core.kernel.Micros.SECOND;

/**
 * Follower-side state of a catch-up (NATS {@code catchupState}). During a catch-up the follower drops live append
 * entries (those broadcast to the whole group) and accepts only entries sent to its catch-up inbox. It stores and
 * commits these but does not acknowledge them.
 */
public final class CatchupState {
    /** NATS {@code catchupStalled}: a catch-up is stalled if the follower's last index has not changed for 2 s. */
    private static final long STALL_TIMEOUT = 2 * SECOND;

    private boolean active;

    /** Whether the state machine has been notified of this catch-up. */
    private boolean signalled;

    private long inbox;
    private long completedInbox;

    /** The log position that completes the catch-up: the predecessor of the live entry that was rejected. */
    private long targetTerm;

    private long targetIndex;
    private long lastObservedIndex;
    private long lastProgressAt;

    /** Starts a catch-up with a new inbox, replacing an active one (NATS {@code createCatchup}). */
    public void start(long now, long newTargetTerm, long newTargetIndex, long lastIndex) {
        active = true;
        signalled = false;
        inbox = Math.max(now, inbox) + 1;
        targetTerm = newTargetTerm;
        targetIndex = newTargetIndex;
        lastObservedIndex = lastIndex;
        lastProgressAt = now;
    }

    /** Keeps the current inbox open after the catch-up ends, so that entries still in flight are accepted. */
    public void markCompleted() {
        completedInbox = inbox;
    }

    /** Ends the active catch-up, if any. Returns whether the state machine had been notified of it. */
    public boolean end() {
        boolean wasSignalled = active && signalled;
        active = false;
        return wasSignalled;
    }

    /** Marks the active catch-up as signalled. Returns false if there is none or it was already signalled. */
    public boolean markSignalled() {
        if (!active || signalled) {
            return false;
        }
        signalled = true;
        return true;
    }

    public boolean isActive() {
        return active;
    }

    /** Returns the inbox of the latest catch-up, which is unique per node, or 0 if there has been none. */
    public long inbox() {
        return inbox;
    }

    /** Returns the inbox of the last completed catch-up, or 0 if there has been none. */
    public long completedInbox() {
        return completedInbox;
    }

    public boolean isActiveInbox(long destinationInbox) {
        return active && destinationInbox == inbox;
    }

    /**
     * Returns whether the node accepts entries sent to the given inbox. An inbox stays open after its catch-up
     * completes, but not after it is cancelled.
     */
    public boolean acceptsInbox(long destinationInbox) {
        return destinationInbox == completedInbox || isActiveInbox(destinationInbox);
    }

    /** Returns whether a log that ends at the given position has reached the target. */
    public boolean hasReachedTarget(long lastTerm, long lastIndex) {
        return lastTerm >= targetTerm && lastIndex >= targetIndex;
    }

    /**
     * Returns whether the last index has not advanced for too long, and records any progress. Called when a live entry
     * arrives or the election timer fires.
     */
    public boolean checkStalled(long lastIndex, long now) {
        if (lastObservedIndex == lastIndex) {
            return now - lastProgressAt > STALL_TIMEOUT;
        }
        lastObservedIndex = lastIndex;
        lastProgressAt = now;
        return false;
    }

    public void copyFrom(CatchupState other) {
        active = other.active;
        signalled = other.signalled;
        inbox = other.inbox;
        completedInbox = other.completedInbox;
        targetTerm = other.targetTerm;
        targetIndex = other.targetIndex;
        lastObservedIndex = other.lastObservedIndex;
        lastProgressAt = other.lastProgressAt;
    }
}
