package wavetank.core.raft.storage;

import static wavetank.core.kernel.Micros.NEVER;

/** The sync timer of one store, without a timer: whoever writes to the store, or asks what is durable, asks first what has come due. */
public final class SyncTimer {
    /**
     * The next time it runs out; those after it follow every {@link #interval}. Below 0: the process is stopped, but not gone, so that the timer runs out at
     * {@code ~next}, but does nothing.
     */
    private long next = NEVER;

    private long interval = NEVER;

    /** How many more syncs succeed and do nothing. */
    private int syncsToLose;

    /** From {@code now} on it runs so. */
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

    /** What has run out meanwhile fires now, and from then on anew. */
    public void resume(long now) {
        next = Math.max(now, isPaused() ? ~next : next);
    }

    /** The next {@code count} syncs that have something to do report success, and do nothing. */
    public void loseNext(int count) {
        syncsToLose += count;
    }

    /** Whether the timer runs and has run out. */
    public boolean isDue(long now) {
        return now >= next && !isPaused();
    }

    /**
     * Whether the store has been synced since this was last asked: all that was written before is durable. To be asked before each write. {@code dirty}: whether there
     * is something to sync.
     */
    public boolean poll(long now, boolean dirty) {
        if (!isDue(now)) {
            return false;
        }
        boolean synced = !dirty || syncsToLose == 0 || consumeLostSyncs(now);
        next = SyncSchedule.nextAfter(now, next, interval);
        return synced;
    }

    /** Whether, of the syncs that were due until now, one did something. */
    private boolean consumeLostSyncs(long now) {
        long due = interval == 0 ? 1 : 1 + (now - next) / interval;
        boolean synced = due > syncsToLose;
        syncsToLose -= (int) Math.min(due, syncsToLose);
        return synced;
    }

    /** Whether the next sync does nothing. */
    public boolean losesNextSync() {
        return syncsToLose > 0;
    }

    /** Whether each write is synced at once. */
    public boolean syncsEveryWrite() {
        return interval == 0;
    }

    /** When it runs out next, as {@link #restore} takes it. */
    public long next() {
        return next;
    }

    public long interval() {
        return interval;
    }

    /** It goes on where another one was that lost no syncs. */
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
