package wavetank.core.kernel;

import org.jspecify.annotations.Nullable;

/**
 * An element of the simulator's event queue, linked intrusively through {@link #next}.
 *
 * <p>Events run in order of {@link #time}, {@link #tieBreakTime}, {@link #group} and insertion. The order of events
 * from different groups therefore depends only on their fields, not on when they were inserted into the queue.
 */
public abstract class Event {
    /** The group number of events that belong to no group. They run last among otherwise equal events. */
    public static final int NO_GROUP = Integer.MAX_VALUE;

    /**
     * An offset in µs that exceeds the length of any run. Subtracting it from {@link #tieBreakTime} moves an event
     * ahead of others that are due at the same time.
     */
    public static final long PRIORITY_BOOST = 1L << 61;

    /** The virtual time (µs) at which the event runs. */
    public long time;

    /**
     * The first tie-breaker among events with the same {@link #time}: the virtual time (µs) at which the event was
     * scheduled. For an event that was held back and later released, a multiple of {@link #PRIORITY_BOOST} is
     * subtracted, so that it runs first. Maintained by the event loop.
     */
    public long tieBreakTime;

    /** The Raft group that the event belongs to, or {@link #NO_GROUP}. */
    public int group;

    /** The next event in the same queue slot or pool. Only the current owner may use it. */
    public @Nullable Event next;

    /** Returns the virtual time (µs) at which the event was last scheduled. */
    public final long scheduledAt() {
        return Math.floorMod(tieBreakTime, PRIORITY_BOOST);
    }
}
