package wavetank.core.raft;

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
    private int lost;

    /** From {@code now} on it runs so. */
    public void set(long now, SyncTimes newTimes) {
        interval = newTimes.interval();
        next = newTimes.after(now);
    }

    public void freeze() {
        next = isFrozen() ? next : ~next;
    }

    private boolean isFrozen() {
        return next < 0;
    }

    /** What has run out meanwhile fires now, and from then on anew. */
    public void thaw(long now) {
        next = Math.max(now, isFrozen() ? ~next : next);
    }

    /** The next {@code count} syncs that have something to do report success, and do nothing. */
    public void loseNext(int count) {
        lost += count;
    }

    /** Whether the timer runs and has run out. */
    public boolean isDue(long now) {
        return now >= next && !isFrozen();
    }

    /**
     * Whether the store has been synced since this was last asked: all that was written before is durable. To be asked before each write. {@code dirty}: whether there
     * is something to sync.
     */
    public boolean hasFired(long now, boolean dirty) {
        if (!isDue(now)) {
            return false;
        }
        boolean synced = !dirty || lost == 0 || isSyncedInTheEnd(now);
        next = SyncTimes.after(now, next, interval);
        return synced;
    }

    /** Whether, of the syncs that were due until now, one did something. */
    private boolean isSyncedInTheEnd(long now) {
        long due = interval == 0 ? 1 : 1 + (now - next) / interval;
        boolean enough = due > lost;
        lost -= (int) Math.min(due, lost);
        return enough;
    }

    /** Whether the next sync does nothing. */
    public boolean isLosing() {
        return lost > 0;
    }

    /** Whether each write is synced at once. */
    public boolean syncsEveryWrite() {
        return interval == 0;
    }

    /** When it runs out next, as {@link #resume} takes it. */
    long next() {
        return next;
    }

    long interval() {
        return interval;
    }

    /** It goes on where another one was that lost no syncs. */
    void resume(long itsNext, long itsInterval) {
        next = itsNext;
        interval = itsInterval;
    }

    void copyFrom(SyncTimer that) {
        interval = that.interval;
        next = that.next;
        lost = that.lost;
    }
}
