package wavetank.core.raft.storage;

import static wavetank.core.kernel.Micros.NEVER;

/**
 * When a store is synced: from one instant on every so often, or with every write. A function of time instead of a timer, so that it costs
 * nothing while nobody asks.
 *
 * @param first the first sync, virtual µs; {@link wavetank.core.kernel.Micros#NEVER}: none
 * @param interval time between two syncs, µs; 0: every write is synced at once
 */
public record SyncSchedule(long first, long interval) {
    /** NATS {@code sync_interval: always}. */
    public static final SyncSchedule ALWAYS = new SyncSchedule(0, 0);

    /** No process runs that would sync. */
    public static final SyncSchedule NONE = new SyncSchedule(NEVER, NEVER);

    /** NATS {@code setSyncTimer}: the first after a random part, in [0, 1), of the second half of the interval. */
    public static SyncSchedule every(long interval, long now, double jitter) {
        return new SyncSchedule(now + interval / 2 + (long) (jitter * (interval - interval / 2)), interval);
    }

    /** The first sync after {@code now}; with {@link #ALWAYS}, {@code now} itself. */
    long nextAfter(long now) {
        return nextAfter(now, first, interval);
    }

    /** The same without an object: {@code first} is any one of the syncs. */
    static long nextAfter(long now, long first, long interval) {
        if (interval == 0) {
            return now;
        }
        return now < first ? first : now + interval - (now - first) % interval;
    }
}
