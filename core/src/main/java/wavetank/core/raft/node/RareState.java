package wavetank.core.raft.node;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.state.CatchupState;
import wavetank.core.raft.state.LogLossRecovery;
import wavetank.core.raft.state.Membership;

/**
 * What a node knows only in times that most never see. It comes into being with the first of them ({@link RaftNode#ownRare}); all others share
 * {@link #NONE}, which is only read.
 */
public final class RareState {
    /** Nobody's. */
    static final RareState NONE = new RareState();

    private static final long NOT_REMOVED = -1;

    /** The object of the last catch-up, when that is over; the next one takes it. */
    @Nullable
    CatchupState endedCatchup;

    /** What a careful profile has to wait for after the log was lost; null = it was not. */
    public @Nullable LogLossRecovery lostLog;

    /** The peers that {@link MembershipReconciler} is to bring about; 0 = none were decreed. */
    long desiredPeers;

    /** The commit known while paused (NATS {@code hcommit}). */
    long pausedCommit;

    /** A snapshot that came as this entry becomes the node's own once it is applied; 0 = none. */
    long installAt;

    /** NATS {@code outOfResources}: the server exceeds its limits. */
    boolean outOfResources;

    /** How often it was too far behind in applying, or stepped down for it. */
    int overruns;

    /** When the layer above last heard that there is no quorum (NATS {@code llqrt}); 0 = it has not. */
    long lostQuorumSignalledAt;

    /** Peers that this server's node table does not call offline, as far as the host has told. */
    long online = -1L;

    /** When the cluster last grew while this node led (NATS {@code lsut}), or {@link Membership#NO_CONTACT}. */
    long grownAt = Membership.NO_CONTACT;

    /** By peer: since when it is not added again by itself (NATS {@code removed}), or {@link #NOT_REMOVED}. */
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

    /** Whether {@code peer} was removed less than {@code period} ago. */
    boolean wasRemovedWithin(int peer, long now, long period) {
        return removedAt != null && removedAt[peer] != NOT_REMOVED && now - removedAt[peer] < period;
    }
}
