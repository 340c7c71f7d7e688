package wavetank.core.raft.storage;

import static wavetank.core.kernel.Micros.NEVER;

/**
 * The times at which a store is synced: periodically or on every write.
 *
 * @param first the time of the first sync in virtual µs, or {@link wavetank.core.kernel.Micros#NEVER}
 * @param interval the time between syncs in µs, or 0 to sync every write
 */
public record SyncSchedule(long first, long interval) {
    /** NATS {@code sync_interval: always}. */
    public static final SyncSchedule ALWAYS = new SyncSchedule(0, 0);

    /** Never syncs, for a store whose process is not running. */
    public static final SyncSchedule NONE = new SyncSchedule(NEVER, NEVER);

    /**
     * Returns a periodic schedule whose first sync is in the second half of the interval (NATS {@code setSyncTimer}).
     *
     * @param jitter a random value in [0, 1) that positions the first sync
     */
    public static SyncSchedule every(long interval, long now, double jitter) {
        return new SyncSchedule(now + interval / 2 + (long) (jitter * (interval - interval / 2)), interval);
    }

    /** Returns the first sync time after {@code now}, or {@code now} for {@link #ALWAYS}. */
    long nextAfter(long now) {
        return nextAfter(now, first, interval);
    }

    /** Returns the first sync time after {@code now} in a schedule that has a sync at {@code first}. */
    static long nextAfter(long now, long first, long interval) {
        if (interval == 0) {
            return now;
        }
        return now < first ? first : now + interval - (now - first) % interval;
    }
}
