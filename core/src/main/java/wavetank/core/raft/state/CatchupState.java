package wavetank.core.raft.state;

import static wavetank.core.kernel.Micros.SECOND;

/**
 * A follower that has asked to be caught up (NATS {@code catchupState}): while it lasts, live entries are dropped and only what arrives in
 * its inbox counts. What arrives there is stored and committed but never acknowledged.
 */
public final class CatchupState {
    /** NATS {@code catchupStalled}: 2 s without a new last index. */
    private static final long STALL_TIMEOUT = 2 * SECOND;

    /** Where the leader is to send; never 0, never the same twice on one node. */
    public long inbox;

    /** The last inbox whose catch-up was done, 0 = none was: what is still under way to it may be of use. */
    public long completedInbox;

    /** What it takes to be done: the predecessor that the refused live entry named. */
    private long targetTerm;

    private long targetIndex;

    private long progressIndex;
    private long progressAt;

    /** Whether the layer above has been told. */
    public boolean signalled;

    /** Begins a catch-up, in the object of the one before if there was one. */
    public void begin(long newTargetTerm, long newTargetIndex, long lastIndex, long now) {
        inbox = Math.max(now, inbox) + 1;
        targetTerm = newTargetTerm;
        targetIndex = newTargetIndex;
        progressIndex = lastIndex;
        progressAt = now;
        signalled = false;
    }

    /** Whether what arrives in that inbox is heard, now that this catch-up runs, or is over ({@code running} false). */
    public boolean acceptsInbox(long sentTo, boolean running) {
        return sentTo == completedInbox || (running && sentTo == inbox);
    }

    public boolean isDone(long lastTerm, long lastIndex) {
        return lastTerm >= targetTerm && lastIndex >= targetIndex;
    }

    /** Whether the last index has stood still for too long; asked when a live entry arrives or the election timer fires. */
    public boolean isStalled(long lastIndex, long now) {
        if (progressIndex == lastIndex) {
            return now - progressAt > STALL_TIMEOUT;
        }
        progressIndex = lastIndex;
        progressAt = now;
        return false;
    }
}
