package wavetank.core.raft.state;

import static wavetank.core.kernel.Micros.SECOND;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import org.jspecify.annotations.Nullable;

/** Leader-side progress and flow control of one follower's catch-up (NATS {@code runCatchup}). */
public final class CatchupSession {
    /**
     * The limit on unacknowledged bytes (NATS {@code maxOutstanding}). It is checked before each entry, so the last
     * entry of a burst may exceed it.
     */
    private static final int MAX_OUTSTANDING_BYTES = 2 * 1024 * 1024;

    /** The time without a response after which the catch-up is abandoned (NATS {@code activityInterval}). */
    private static final long ACTIVITY_TIMEOUT = 2 * SECOND;

    private int peer;
    private long inbox;
    private long firstIndex;
    private long lastIndex;
    private long sentIndex;
    private long outstandingBytes;
    private long timeoutAt;

    /**
     * Acknowledged indexes, which no longer count as outstanding. The set is never iterated, so its order cannot affect
     * determinism.
     */
    private @Nullable LongOpenHashSet acknowledged;

    /** The next session in the leader's list. */
    @Nullable
    CatchupSession next;

    CatchupSession() {}

    void start(long now, int newPeer, long newInbox, long newFirstIndex, long newLastIndex) {
        peer = newPeer;
        inbox = newInbox;
        firstIndex = newFirstIndex;
        lastIndex = newLastIndex;
        sentIndex = newFirstIndex - 1;
        outstandingBytes = 0;
        acknowledged = null;
        recordActivity(now);
    }

    public int peer() {
        return peer;
    }

    public long inbox() {
        return inbox;
    }

    /** Returns the last index to send, which was the end of the log when the catch-up started. */
    public long lastIndex() {
        return lastIndex;
    }

    long timeoutAt() {
        return timeoutAt;
    }

    /** Postpones the timeout because the follower has responded. */
    public void recordActivity(long now) {
        timeoutAt = now + ACTIVITY_TIMEOUT;
    }

    /** Returns whether flow control allows another entry. */
    public boolean canSend() {
        return outstandingBytes <= MAX_OUTSTANDING_BYTES;
    }

    public long nextIndex() {
        return sentIndex + 1;
    }

    /** Records that the entry at {@link #nextIndex} was sent. */
    public void recordSent(int bytes) {
        sentIndex++;
        outstandingBytes += bytes;
    }

    /**
     * Subtracts the size of an acknowledged entry from the outstanding bytes, unless this session did not send the
     * entry or it was already acknowledged.
     */
    public void recordAck(long index, int bytes) {
        if (index < firstIndex || index > sentIndex) {
            return;
        }
        if (acknowledged == null) {
            acknowledged = new LongOpenHashSet();
        }
        if (acknowledged.add(index)) {
            outstandingBytes -= bytes;
        }
    }
}
