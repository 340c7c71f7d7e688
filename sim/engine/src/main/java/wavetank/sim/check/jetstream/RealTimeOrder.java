package wavetank.sim.check.jetstream;

import it.unimi.dsi.fastutil.longs.LongArrayList;

/**
 * Whether operations can have happened one after the other in the order of their positions, each at an instant between its call and its answer: whether
 * they are linearizable. Where each operation tells its position, nobody has to search for an order (P. B. Gibbons, E. Korach, Testing Shared Memories,
 * 1997): it is enough that none was called after one of a higher position had been answered.
 */
final class RealTimeOrder {
    /** Before any operation. */
    static final long NONE = Long.MIN_VALUE;

    /** Instants at which an answer raised the highest position answered, and that position; both ascend. */
    private final LongArrayList instants = new LongArrayList();

    private final LongArrayList highest = new LongArrayList();

    /** The highest position that had been answered when something was called at {@code instant}. */
    long highestCompletedBefore(long instant) {
        int low = 0;
        int high = instants.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (instants.getLong(middle) < instant) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == 0 ? NONE : highest.getLong(low - 1);
    }

    /** An operation is answered; answers come in order of time. Returns whether it can have its position. */
    boolean complete(long invokedAt, long now, long position) {
        boolean isConsistent = highestCompletedBefore(invokedAt) <= position;
        observe(now, position);
        return isConsistent;
    }

    /** An answer shows that the operation of that position has happened, whoever called it. */
    void observe(long now, long position) {
        int last = highest.size() - 1;
        if (last < 0 || position > highest.getLong(last)) {
            instants.add(now);
            highest.add(position);
        }
    }
}
