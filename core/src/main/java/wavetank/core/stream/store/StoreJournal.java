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
 * What of the changes to a store a crash takes: the last few are in the process's buffer, more in the operating system's page cache, the
 * rest on the disk. It keeps how to undo those that are not on the disk; which these are follows from the times of syncs, not from timers.
 */
final class StoreJournal {
    /**
     * A change, or a run of them, with what the store was like before it. Runs are messages appended one after the other, or each followed by the removal of an earlier one,
     * as in a stream that is full.
     */
    static final class Change {
        /** The store's first and last sequence and time before it. */
        final long firstSeq;

        final long lastSeq;
        final long lastTime;

        /** The message that was removed, if that is the change; or null. */
        private final @Nullable StoredMessage removed;

        /** How many messages were appended, the first of them under {@link #appendedFrom}. */
        private long appended;

        private long appendedFrom;

        /** What was removed after each of them; empty in a run of appended messages only. */
        private List<StoredMessage> replaced = List.of();

        Change(long firstSeq, long lastSeq, long lastTime, @Nullable StoredMessage removed) {
            this.firstSeq = firstSeq;
            this.lastSeq = lastSeq;
            this.lastTime = lastTime;
            this.removed = removed;
        }

        /** How many changes it is. */
        long size() {
            return Math.max(1, appended + replaced.size());
        }

        /** What the last of them removed; null: nothing. */
        @Nullable
        StoredMessage lastRemoved() {
            return replaced.isEmpty() || endsWithAppended() ? removed : replaced.get(replaced.size() - 1);
        }

        /** Whether the last of them appended a message. */
        boolean endsWithAppended() {
            return appended > replaced.size();
        }

        /** Whether a message appended now continues it. */
        private boolean canAppend(long seq) {
            boolean fits = replaced.isEmpty() || !endsWithAppended();
            return fits && appended > 0 && appendedFrom + appended == seq;
        }

        /** Whether that message, removed now, continues it. */
        private boolean canRemove(long seq) {
            return replaced.size() + 1 == appended && appendedFrom + appended - 1 != seq;
        }

        private void replace(StoredMessage message) {
            if (replaced.isEmpty()) {
                replaced = new ArrayList<>(1);
            }
            replaced.add(message);
        }

        private void dropLast() {
            if (endsWithAppended()) {
                appended--;
            } else {
                replaced.remove(replaced.size() - 1);
            }
        }
    }

    /** NATS {@code coalesceMinimum}: as many bytes are written to a file at once. */
    private static final int FLUSH_BYTES = 16 * 1024;

    /** NATS {@code maxFlushWait}. */
    private static final long FLUSH_MICROS = 8 * MILLISECOND;

    private final LongSupplier clock;
    private final Deque<Change> changes = new ArrayDeque<>(1);
    private final SyncTimer syncs = new SyncTimer();

    /** Changes there have been: in all, on the disk, in the page cache or on the disk. */
    private long totalChanges;

    private long durable;
    private long written;

    /** When the oldest change came into the buffer; −1 = it is empty. */
    private long bufferedSince = -1;

    private long bufferedBytes;

    StoreJournal(LongSupplier clock) {
        this.clock = clock;
    }

    // ---- what happens to the store

    /** A message is about to be appended. {@code buffered}: it goes to the buffer first. */
    void recordAppend(StreamStore store, StoredMessage message, int bytes, boolean buffered) {
        if (!beginChange(buffered, bytes)) {
            return;
        }
        Change last = changes.peekLast();
        if (last != null && last.canAppend(message.seq())) {
            last.appended++;
            return;
        }
        Change run = new Change(store.firstSeq(), store.lastSeq(), store.lastTimeMicros(), null);
        run.appended = 1;
        run.appendedFrom = message.seq();
        changes.add(run);
    }

    /** A message is about to be removed. */
    void recordRemove(StreamStore store, StoredMessage message, boolean buffered) {
        if (!beginChange(buffered, 0)) {
            return;
        }
        Change last = changes.peekLast();
        if (last != null && last.canRemove(message.seq())) {
            last.replace(message);
        } else {
            changes.add(new Change(store.firstSeq(), store.lastSeq(), store.lastTimeMicros(), message));
        }
    }

    /** The store's first or last sequence is about to change without a message. */
    void recordSequenceChange(StreamStore store, boolean buffered) {
        if (beginChange(buffered, 0)) {
            changes.add(new Change(store.firstSeq(), store.lastSeq(), store.lastTimeMicros(), null));
        }
    }

    /** Whether the change has to be kept: with each write synced, none has. */
    private boolean beginChange(boolean buffered, int bytes) {
        boolean synced = syncs.syncsEveryWrite();
        if (synced && totalChanges == durable && !syncs.losesNextSync()) {
            return false;
        }
        advanceToNow();
        if (synced && !syncs.losesNextSync()) {
            markAllDurable(); // with this write, what an earlier sync has left in the disk's cache gets there
            return false;
        }
        totalChanges++;
        if (!buffered || synced) {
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

    /** What was due until now has been done: written out of the buffer, synced. */
    private void advanceToNow() {
        long now = clock.getAsLong();
        if (bufferedSince >= 0 && now >= bufferedSince + FLUSH_MICROS) {
            flush();
        }
        if (syncs.poll(now, totalChanges > durable)) {
            flush();
            durable = totalChanges;
            changes.clear();
        }
    }

    /** The buffer is written (NATS {@code flushAllPending}); that does not make it durable. */
    void flush() {
        written = totalChanges;
        bufferedSince = -1;
        bufferedBytes = 0;
    }

    /** From now on the store is synced then. */
    void setSyncTimes(SyncSchedule times) {
        advanceToNow();
        syncs.set(clock.getAsLong(), times);
    }

    /** See {@link SyncTimer#loseNext}. */
    void loseSyncs(int count) {
        advanceToNow();
        syncs.loseNext(count);
    }

    void pauseSyncs() {
        advanceToNow();
        syncs.pause();
    }

    void resumeSyncs() {
        syncs.resume(clock.getAsLong());
    }

    // ---- what crashes take

    /** The process was killed: changes to be undone, the last ones, because they were in its buffer. */
    long changesLostOnKill() {
        advanceToNow();
        return totalChanges - written;
    }

    /** The power has failed: changes to be undone. {@code randomBits}: random bits, for the modes that keep some. */
    long changesLostOnPowerFailure(UnsyncedWritePolicy mode, long randomBits) {
        advanceToNow();
        long pages = written - durable;
        long kept = mode.survivingWrites(pages, randomBits);
        long readable = mode == UnsyncedWritePolicy.TORN ? Math.max(0, kept - 1) : kept;
        return totalChanges - durable - readable;
    }

    /** The last change that is left, or null. */
    @Nullable
    Change last() {
        return changes.peekLast();
    }

    /** The last change of {@link #last} is undone. */
    void popUndone() {
        Change last = changes.getLast();
        totalChanges--;
        written = Math.min(written, totalChanges);
        if (last.size() > 1) {
            last.dropLast();
        } else {
            changes.removeLast();
        }
        if (totalChanges == written) {
            flush();
        }
    }

    /** All that is left has survived a crash. */
    void markAllDurable() {
        durable = totalChanges;
        flush();
        changes.clear();
    }
}
