package wavetank.core.raft.state;

import static wavetank.core.kernel.Micros.MINUTE;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The state that a leader uses to decide whether to add a non-member from which it receives a response: the recently
 * removed peers and, in the {@code textbook} profile, the peer set assigned by the state machine.
 */
public final class PeerAdmission {
    /** The time for which a removed peer is not added again automatically (NATS {@code peerRemoveTimeout}). */
    private static final long PEER_REMOVE_TIMEOUT = 5 * MINUTE;

    private static final long NOT_REMOVED = -1;

    private long desiredPeers;

    /** The removal time of each peer (NATS {@code removed}), or null until the first removal. */
    private long @Nullable [] removedAt;

    /** Returns the target peer set of the leader's membership changes, or 0 if none was assigned. */
    public long desiredPeers() {
        return desiredPeers;
    }

    public boolean hasDesiredPeers() {
        return desiredPeers != 0;
    }

    public void setDesiredPeers(long peers) {
        desiredPeers = peers;
    }

    /** Prevents the given set of peers from being added automatically for five minutes. */
    public void markRemoved(long peers, long now) {
        long[] times = removedAt;
        if (times == null) {
            times = new long[Long.SIZE];
            Arrays.fill(times, NOT_REMOVED);
            removedAt = times;
        }
        fill(times, peers, now);
    }

    /** Allows the given set of peers to be added automatically again. */
    public void clearRemoved(long peers) {
        if (removedAt != null) {
            fill(removedAt, peers, NOT_REMOVED);
        }
    }

    private static void fill(long[] times, long peers, long value) {
        for (long remaining = peers; remaining != 0; remaining &= remaining - 1) {
            times[Long.numberOfTrailingZeros(remaining)] = value;
        }
    }

    public boolean wasRecentlyRemoved(int peer, long now) {
        return removedAt != null && removedAt[peer] != NOT_REMOVED && now - removedAt[peer] < PEER_REMOVE_TIMEOUT;
    }

    /** Returns whether no peer set is desired and no peer has ever been removed. */
    public boolean isEmpty() {
        return desiredPeers == 0 && removedAt == null;
    }

    /** Takes over the state of another instance, which must not be used afterwards. */
    public void restore(PeerAdmission saved) {
        desiredPeers = saved.desiredPeers;
        removedAt = saved.removedAt;
    }
}
