package wavetank.core.raft.state;

import java.util.Arrays;

/**
 * Who has acknowledged which index: a set of peers for every index above the leader's commit, in a ring. An acknowledgement of index 10 is
 * none of index 9 (NATS {@code trackResponse}).
 */
public final class AckTracker {
    private static final long[] EMPTY = {};
    private static final int MIN_CAPACITY = 2;

    private long[] masks = EMPTY;

    /** Notes that {@code peer} holds {@code index}, which is above {@code commit}. */
    public void add(long index, int peer, long commit) {
        assert index > commit : index + " <= " + commit;
        if (index - commit > masks.length) {
            grow(index - commit, commit);
        }
        masks[slot(index)] |= 1L << peer;
    }

    /** How many peers have acknowledged {@code index} since the leader took office, if it is not committed. */
    public int count(long index, long commit) {
        return Long.bitCount(peersAt(index, commit));
    }

    /** The peers that have acknowledged {@code index} since the leader took office, if it is not committed. */
    public long peersAt(long index, long commit) {
        return index <= commit || index - commit > masks.length ? 0 : masks[slot(index)];
    }

    /** Forgets {@code index}, the next to be committed. */
    public void drop(long index) {
        if (masks != EMPTY) {
            masks[slot(index)] = 0;
        }
    }

    public void clear() {
        Arrays.fill(masks, 0);
    }

    private void grow(long needed, long commit) {
        int capacity = Math.max(MIN_CAPACITY, Integer.highestOneBit((int) needed - 1) * 2);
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
