package wavetank.core.stream.store;

import static wavetank.core.kernel.Micros.MILLISECOND;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.storage.SyncSchedule;
import wavetank.core.raft.storage.SyncTimer;
import wavetank.core.raft.storage.UnsyncedWritePolicy;

/**
 * An undo log of the store changes that a crash can lose. The newest changes are in the process's write buffer, older
 * ones in the page cache, and the rest on disk. The journal uses no timers: it computes on demand, from the flush and
 * sync times, where each change currently is.
 */
final class StoreJournal {
    /**
     * One change, or a series of changes, with the store's first and last sequence before it. A series consists either
     * of appends only, or of appends that are each followed by the removal of an older message, as in a stream that has
     * reached its limits.
     */
    static final class Change {
        /** The store's first sequence, last sequence and last timestamp before the change. */
        final long firstSeq;

        final long lastSeq;
        final long lastTime;

        /** The removed message if the change is a single removal, otherwise null. */
        private final @Nullable StoredMessage removed;

        /** Number of appended messages, starting at sequence {@link #firstAppendedSeq}. */
        private long appended;

        private long firstAppendedSeq;

        /** The message removed after each append; empty for a series of appends only. */
        private List<StoredMessage> evicted = List.of();

        Change(long firstSeq, long lastSeq, long lastTime, @Nullable StoredMessage removed) {
            this.firstSeq = firstSeq;
            this.lastSeq = lastSeq;
            this.lastTime = lastTime;
            this.removed = removed;
        }

        /** Returns the number of individual changes. */
        long size() {
            return Math.max(1, appended + evicted.size());
        }

        /** Returns the message removed by the last change, or null. */
        @Nullable
        StoredMessage lastRemoved() {
            return evicted.isEmpty() || endsWithAppend() ? removed : evicted.get(evicted.size() - 1);
        }

        /** Returns whether the last change is an append. */
        boolean endsWithAppend() {
            return appended > evicted.size();
        }

        /** Returns whether appending this sequence continues the series. */
        private boolean canAppend(long seq) {
            boolean isAppendNext = evicted.isEmpty() || !endsWithAppend();
            return isAppendNext && appended > 0 && firstAppendedSeq + appended == seq;
        }

        /** Returns whether removing this sequence continues the series. */
        private boolean canRemove(long seq) {
            return evicted.size() + 1 == appended && firstAppendedSeq + appended - 1 != seq;
        }

        private void addEviction(StoredMessage message) {
            if (evicted.isEmpty()) {
                evicted = new ArrayList<>(1);
            }
            evicted.add(message);
        }

        private void dropLast() {
            if (endsWithAppend()) {
                appended--;
            } else {
                evicted.remove(evicted.size() - 1);
            }
        }
    }

    /** Buffer size that triggers a write (NATS {@code coalesceMinimum}). */
    private static final int FLUSH_BYTES = 16 * 1024;

    /** NATS {@code maxFlushWait}. */
    private static final long FLUSH_MICROS = 8 * MILLISECOND;

    private final LongSupplier clock;
    private final Deque<Change> changes = new ArrayDeque<>(1);
    private final SyncTimer syncTimer = new SyncTimer();

    /**
     * Number of changes so far. {@code durableChanges} counts those on disk, and {@code writtenChanges} those on disk
     * or in the page cache.
     */
    private long totalChanges;

    private long durableChanges;
    private long writtenChanges;

    /** Time at which the oldest buffered change was made, or −1 if the buffer is empty. */
    private long bufferedSince = -1;

    private long bufferedBytes;

    StoreJournal(LongSupplier clock) {
        this.clock = clock;
    }

    // ---- recording changes

    /** Records an append before it is made. {@code buffered} is set if it goes through the write buffer. */
    void recordAppend(StreamStore store, StoredMessage message, int bytes, boolean buffered) {
        if (!beginChange(buffered, bytes)) {
            return;
        }
        Change last = changes.peekLast();
        if (last != null && last.canAppend(message.seq())) {
            last.appended++;
            return;
        }
        Change series = new Change(store.firstSeq(), store.lastSeq(), store.lastTimeMicros(), null);
        series.appended = 1;
        series.firstAppendedSeq = message.seq();
        changes.add(series);
    }

    /** Records a removal before it is made. */
    void recordRemove(StreamStore store, StoredMessage message, boolean buffered) {
        if (!beginChange(buffered, 0)) {
            return;
        }
        Change last = changes.peekLast();
        if (last != null && last.canRemove(message.seq())) {
            last.addEviction(message);
        } else {
            changes.add(new Change(store.firstSeq(), store.lastSeq(), store.lastTimeMicros(), message));
        }
    }

    /** Records a change of the first or last sequence that involves no message, before it is made. */
    void recordSequenceChange(StreamStore store, boolean buffered) {
        if (beginChange(buffered, 0)) {
            changes.add(new Change(store.firstSeq(), store.lastSeq(), store.lastTimeMicros(), null));
        }
    }

    /**
     * Counts a change and returns whether it needs an undo record. It needs none if it is synced to disk immediately.
     */
    private boolean beginChange(boolean buffered, int bytes) {
        boolean syncsEveryWrite = syncTimer.syncsEveryWrite();
        if (syncsEveryWrite && totalChanges == durableChanges && !syncTimer.losesNextSync()) {
            return false;
        }
        advanceToNow();
        if (syncsEveryWrite && !syncTimer.losesNextSync()) {
            markAllDurable(); // This sync also persists the writes that an earlier sync silently failed to persist.
            return false;
        }
        totalChanges++;
        if (!buffered || syncsEveryWrite) {
            flush();
            return true;
        }
        if (bufferedSince < 0) {
            bufferedSince = clock.getAsLong();
        }
        bufferedBytes += bytes;
        if (bufferedBytes >= FLUSH_BYTES) {
            flush();
        }
        return true;
    }

    /** Performs the buffer flush and the sync that have become due. */
    private void advanceToNow() {
        long now = clock.getAsLong();
        if (bufferedSince >= 0 && now >= bufferedSince + FLUSH_MICROS) {
            flush();
        }
        if (syncTimer.poll(now, totalChanges > durableChanges)) {
            flush();
            durableChanges = totalChanges;
            changes.clear();
        }
    }

    /** Writes the buffer to the page cache without making it durable (NATS {@code flushAllPending}). */
    void flush() {
        writtenChanges = totalChanges;
        bufferedSince = -1;
        bufferedBytes = 0;
    }

    /** Sets the sync schedule. */
    void setSyncSchedule(SyncSchedule schedule) {
        advanceToNow();
        syncTimer.set(clock.getAsLong(), schedule);
    }

    /** Makes the next {@code count} syncs report success without persisting anything. */
    void loseSyncs(int count) {
        advanceToNow();
        syncTimer.loseNext(count);
    }

    void pauseSyncs() {
        advanceToNow();
        syncTimer.pause();
    }

    void resumeSyncs() {
        syncTimer.resume(clock.getAsLong());
    }

    // ---- crash recovery

    /** Returns the number of trailing changes that a process kill loses, namely those in the write buffer. */
    long changesLostOnKill() {
        advanceToNow();
        return totalChanges - writtenChanges;
    }

    /**
     * Returns the number of trailing changes that a power failure loses. {@code randomBits} is used by policies under
     * which a random prefix of the unsynced changes survives.
     */
    long changesLostOnPowerFailure(UnsyncedWritePolicy policy, long randomBits) {
        advanceToNow();
        long inPageCache = writtenChanges - durableChanges;
        long survivingWrites = policy.survivingWrites(inPageCache, randomBits);
        long readableWrites = policy == UnsyncedWritePolicy.TORN ? Math.max(0, survivingWrites - 1) : survivingWrites;
        return totalChanges - durableChanges - readableWrites;
    }

    /** Returns the newest recorded change, or null. */
    @Nullable
    Change last() {
        return changes.peekLast();
    }

    /** Drops the newest individual change after the store has undone it. */
    void popUndone() {
        Change last = changes.getLast();
        totalChanges--;
        writtenChanges = Math.min(writtenChanges, totalChanges);
        if (last.size() > 1) {
            last.dropLast();
        } else {
            changes.removeLast();
        }
        if (totalChanges == writtenChanges) {
            flush();
        }
    }

    /** Marks all remaining changes as durable. */
    void markAllDurable() {
        durableChanges = totalChanges;
        flush();
        changes.clear();
    }
}
