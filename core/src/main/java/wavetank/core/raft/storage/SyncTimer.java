package wavetank.core.raft.storage;

import static wavetank.core.kernel.Micros.NEVER;

/**
 * The periodic sync timer of one store. It schedules no events: the store polls it before each write and each
 * durability query. All times are virtual µs.
 */
public final class SyncTimer {
    /**
     * The time of the next sync. While the process is paused, the field holds the bitwise complement of that time and
     * the timer does not fire.
     */
    private long next = NEVER;

    private long interval = NEVER;

    /** The number of upcoming <em>lost</em> syncs, which report success without persisting anything. */
    private int syncsToLose;

    /** Replaces the schedule from {@code now} on. */
    public void set(long now, SyncSchedule schedule) {
        interval = schedule.interval();
        next = schedule.nextAfter(now);
    }

    public void pause() {
        next = isPaused() ? next : ~next;
    }

    private boolean isPaused() {
        return next < 0;
    }

    /** Resumes after a pause. An overdue sync fires now and starts a new period. */
    public void resume(long now) {
        next = Math.max(now, isPaused() ? ~next : next);
    }

    /** Makes the next {@code count} syncs of dirty data report success without persisting it. */
    public void loseNext(int count) {
        syncsToLose += count;
    }

    /** Returns whether a sync is due and the timer is not paused. */
    public boolean isDue(long now) {
        return now >= next && !isPaused();
    }

    /**
     * Advances the timer and returns whether a sync since the last call made all earlier writes durable. Must be called
     * before each write.
     *
     * @param dirty whether the store has unsynced data
     */
    public boolean poll(long now, boolean dirty) {
        if (!isDue(now)) {
            return false;
        }
        boolean synced = !dirty || syncsToLose == 0 || consumeLostSyncs(now);
        next = SyncSchedule.nextAfter(now, next, interval);
        return synced;
    }

    /**
     * Deducts the syncs that are due by {@code now} from the pending lost syncs, and returns whether at least one due
     * sync took effect.
     */
    private boolean consumeLostSyncs(long now) {
        long dueSyncs = interval == 0 ? 1 : 1 + (now - next) / interval;
        boolean synced = dueSyncs > syncsToLose;
        syncsToLose -= (int) Math.min(dueSyncs, syncsToLose);
        return synced;
    }

    /** Returns whether the next sync will be lost. */
    public boolean losesNextSync() {
        return syncsToLose > 0;
    }

    /** Returns whether every write is synced immediately. */
    public boolean syncsEveryWrite() {
        return interval == 0;
    }

    /**
     * Returns the time of the next sync, or its bitwise complement while the timer is paused. The value is meant for
     * {@link #restore}.
     */
    public long encodedNextSyncTime() {
        return next;
    }

    public long interval() {
        return interval;
    }

    /** Restores the saved state of a timer that had no lost syncs pending. */
    public void restore(long savedNext, long savedInterval) {
        next = savedNext;
        interval = savedInterval;
    }

    void copyFrom(SyncTimer other) {
        interval = other.interval;
        next = other.next;
        syncsToLose = other.syncsToLose;
    }
}
