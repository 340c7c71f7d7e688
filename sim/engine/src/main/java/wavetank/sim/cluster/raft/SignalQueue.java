package wavetank.sim.cluster.raft;

import java.util.Arrays;

/**
 * FIFO queue of a Raft node's notifications (signals) for its state machine.
 *
 * <p>To avoid allocation, each signal is stored as two numbers. One packs its kind and value, and the other is the
 * commit index at the time it was raised. Entries up to that index are applied before the signal is delivered, because
 * NATS has a single apply queue.
 */
final class SignalQueue {
    static final int BECAME_FOLLOWER = 0;
    static final int BECAME_LEADER = 1;
    static final int CATCHUP_ENDED = 2;
    static final int CATCHUP_STARTED = 3;
    static final int SNAPSHOT = 4;
    static final int CLOSED = 5;

    private static final int KIND_BITS = 3;
    private static final int KIND_MASK = (1 << KIND_BITS) - 1;
    private static final long[] EMPTY = {};
    private static final int INITIAL_CAPACITY = 4;

    private long[] signals = EMPTY;
    private long[] commits = EMPTY;
    private int count;

    boolean isEmpty() {
        return count == 0;
    }

    /** Adds a leadership change and drops any earlier one that is still queued. */
    void addLeadershipChange(boolean isLeader, long term, long commit) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            if (kind(signals[i]) > BECAME_LEADER) {
                commits[kept] = commits[i];
                signals[kept++] = signals[i];
            }
        }
        count = kept;
        add(isLeader ? BECAME_LEADER : BECAME_FOLLOWER, term, commit);
    }

    /**
     * Appends a signal.
     *
     * @param value the term of a leadership change or the index of a snapshot
     * @param commit entries up to this index are applied first; 0 for a snapshot, which replaces them
     */
    void add(int kind, long value, long commit) {
        if (count == signals.length) {
            int size = Math.max(INITIAL_CAPACITY, count * 2);
            signals = Arrays.copyOf(signals, size);
            commits = Arrays.copyOf(commits, size);
        }
        commits[count] = commit;
        signals[count++] = value << KIND_BITS | kind;
    }

    /** Returns the index up to which entries must be applied before the oldest signal. The queue must not be empty. */
    long firstCommitIndex() {
        assert count > 0;
        return commits[0];
    }

    /** Removes and returns the oldest signal. The queue must not be empty. */
    long take() {
        assert count > 0;
        long first = signals[0];
        count--;
        System.arraycopy(signals, 1, signals, 0, count);
        System.arraycopy(commits, 1, commits, 0, count);
        return first;
    }

    static int kind(long signal) {
        return (int) signal & KIND_MASK;
    }

    static long value(long signal) {
        return signal >> KIND_BITS;
    }
}
