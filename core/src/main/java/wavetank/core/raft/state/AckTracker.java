package wavetank.core.raft.state;

import java.util.Arrays;

/**
 * The peers that have acknowledged each uncommitted index, kept as a ring buffer with one bit set of peers per index.
 * Acknowledgements are not cumulative: acknowledging index 10 does not count for index 9 (NATS {@code trackResponse}).
 */
public final class AckTracker {
    private static final long[] EMPTY = {};
    private static final int MIN_CAPACITY = 2;

    private long[] masks = EMPTY;

    /** Records that {@code peer} has stored {@code index}, which must be greater than {@code commit}. */
    public void add(long index, int peer, long commit) {
        assert index > commit : index + " <= " + commit;
        if (index - commit > masks.length) {
            grow(index - commit, commit);
        }
        masks[slot(index)] |= 1L << peer;
    }

    /** Returns the number of peers that acknowledged {@code index} to this leader, or 0 if it is already committed. */
    public int count(long index, long commit) {
        return Long.bitCount(peersAt(index, commit));
    }

    /** Returns the set of peers that acknowledged {@code index} to this leader, or 0 if it is already committed. */
    public long peersAt(long index, long commit) {
        return index <= commit || index - commit > masks.length ? 0 : masks[slot(index)];
    }

    /** Discards the acknowledgements of {@code index}, which must be the next index to commit. */
    public void drop(long index) {
        if (masks != EMPTY) {
            masks[slot(index)] = 0;
        }
    }

    public void clear() {
        Arrays.fill(masks, 0);
    }

    private void grow(long minCapacity, long commit) {
        int capacity = Math.max(MIN_CAPACITY, Integer.highestOneBit((int) minCapacity - 1) * 2);
        long[] grown = new long[capacity];
        for (long index = commit + 1; index <= commit + masks.length; index++) {
            grown[(int) index & (capacity - 1)] = masks[slot(index)];
        }
        masks = grown;
    }

    private int slot(long index) {
        return (int) index & (masks.length - 1);
    }
}
