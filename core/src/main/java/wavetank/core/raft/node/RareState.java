package wavetank.core.raft.node;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.state.CatchupState;
import wavetank.core.raft.state.LogLossRecovery;
import wavetank.core.raft.state.Membership;

/** Node state that most nodes never need, allocated on first use. */
public final class RareState {
    /** Shared read-only instance with the default values. */
    static final RareState NONE = new RareState();

    private static final long NOT_REMOVED = -1;

    /** The last finished catch-up, kept for reuse. */
    @Nullable
    CatchupState endedCatchup;

    /** Recovery state after log loss, or null. */
    public @Nullable LogLossRecovery lostLog;

    /** The peer set that {@link MembershipReconciler} converges to, or 0 if none was assigned. */
    long desiredPeers;

    /** The highest commit index received while paused (NATS {@code hcommit}). */
    long pausedCommit;

    /** The index of a snapshot entry to install once it is applied, or 0. */
    long installAt;

    /** Whether the server exceeds its resource limits (NATS {@code outOfResources}). */
    boolean outOfResources;

    /** How often the node has been overrun. */
    int overruns;

    /** The time of the last lost-quorum notification (NATS {@code llqrt}), or 0. */
    long lostQuorumSignalledAt;

    /** The servers that are not marked offline in this server's node table. */
    long online = -1L;

    /** The time at which the cluster last grew (NATS {@code lsut}), or {@link Membership#NO_CONTACT}. */
    long grownAt = Membership.NO_CONTACT;

    /** The removal time of each peer (NATS {@code removed}), or {@link #NOT_REMOVED}. */
    private long @Nullable [] removedAt;

    void markRemoved(long set, long now) {
        long[] times = removedAt;
        if (times == null) {
            times = new long[Long.SIZE];
            Arrays.fill(times, NOT_REMOVED);
            removedAt = times;
        }
        mark(times, set, now);
    }

    void clearRemoved(long set) {
        if (removedAt != null) {
            mark(removedAt, set, NOT_REMOVED);
        }
    }

    private static void mark(long[] times, long set, long value) {
        for (long remaining = set; remaining != 0; remaining &= remaining - 1) {
            times[Long.numberOfTrailingZeros(remaining)] = value;
        }
    }

    /** Returns whether {@code peer} was removed less than {@code period} µs ago. */
    boolean wasRemovedWithin(int peer, long now, long period) {
        return removedAt != null && removedAt[peer] != NOT_REMOVED && now - removedAt[peer] < period;
    }
}
