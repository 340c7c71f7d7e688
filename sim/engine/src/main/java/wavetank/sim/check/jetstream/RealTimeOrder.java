package wavetank.sim.check.jetstream;

import it.unimi.dsi.fastutil.longs.LongArrayList;

/**
 * A linearizability check for operations whose position in the total order is known. No search is needed in that case:
 * the history is linearizable if no operation is invoked after one with a higher position has completed (P. B. Gibbons
 * and E. Korach, Testing Shared Memories, 1997).
 */
final class RealTimeOrder {
    /** The position before all operations. */
    static final long NONE = Long.MIN_VALUE;

    /**
     * The times at which the highest position of any completed operation increased. {@code highestPositions} holds the
     * corresponding positions. Both lists are in ascending order.
     */
    private final LongArrayList completionTimes = new LongArrayList();

    private final LongArrayList highestPositions = new LongArrayList();

    /** Returns the highest position of any operation that completed before {@code time}, or {@link #NONE}. */
    long highestCompletedBefore(long time) {
        int low = 0;
        int high = completionTimes.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (completionTimes.getLong(middle) < time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low == 0 ? NONE : highestPositions.getLong(low - 1);
    }

    /**
     * Records a completed operation and returns whether its position is consistent with real time. Calls must be in
     * time order.
     */
    boolean complete(long invokedAt, long now, long position) {
        boolean isConsistent = highestCompletedBefore(invokedAt) <= position;
        observe(now, position);
        return isConsistent;
    }

    /**
     * Records that a response showed a client the effect of the operation at the given position, which therefore counts
     * as completed.
     */
    void observe(long now, long position) {
        int last = highestPositions.size() - 1;
        if (last < 0 || position > highestPositions.getLong(last)) {
            completionTimes.add(now);
            highestPositions.add(position);
        }
    }
}
