package wavetank.core.raft.log;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log of one member of a Raft group. For each index from {@code first} to {@code last} it stores the
 * entry batch, its term and the commit index that was sent with it. An empty log remembers the index from which it
 * continues.
 *
 * <p>Batches are shared between members and terms are run-length encoded. Recent entries are kept in this log's own
 * array, one per slot; older ones move to fixed-size pages that the logs of a group share (see {@link #moveToPages}).
 * Byte counts are those that the NATS store would report.
 */
public final class RaftLog {
    /** The owner of a log whose pages other replicas may share. */
    public interface Owner {
        RaftLog log();
    }

    /** Bytes per record in a file store: 22 for the header and 8 for the hash (NATS {@code fileStoreMsgSizeRaw}). */
    public static final int FILE_RECORD_OVERHEAD = 30;

    /** Bytes per record in a memory store (NATS {@code memStoreMsgSizeRaw}). */
    public static final int MEMORY_RECORD_OVERHEAD = 16;

    /** Memory is released when the capacity exceeds the used size by this factor. */
    private static final int SHRINK_FACTOR = 8;

    private static final int MIN_SLOTS = 2;
    private static final int SMALL_LOG_SLOTS = 64;
    private static final int MIN_SLOTS_TO_SHRINK = 1024;

    private long first = 1;
    private long last;
    private long bytes;
    private byte recordOverhead = FILE_RECORD_OVERHEAD;

    /** The number of entries, starting at {@link #first}, that are stored in pages. */
    private int pagedCount;

    /** Null until the first entry is moved to a page. */
    private @Nullable LogPageTable pages;

    /**
     * The entries that follow those stored in pages. Moving entries to pages and compaction both shift the remaining
     * entries to the front.
     */
    private @Nullable EntryBatch[] slots = new EntryBatch[MIN_SLOTS];

    /**
     * For each slot, {@code index - 1} minus the commit index that was sent with the entry; null while all these
     * offsets are 0.
     */
    private @Nullable CommitOffsets commitOffsets;

    /**
     * Start index and term of the latest run of entries with the same term. Most lookups fall into this run. The oldest
     * run also covers the index before {@link #first}.
     */
    private long runStart;

    private long runTerm;

    /** The earlier runs, or null if there has only been one. */
    private @Nullable TermRuns olderRuns;

    /** The last index up to which the disk matches this log. */
    private long lastDurableIndex;

    /** Entries that were truncated but are still on disk because the truncation is not synced, or null. */
    private @Nullable TruncatedTail truncatedTail;

    /** Truncated entries, starting at index {@code from}. */
    private record TruncatedTail(long from, List<TruncatedEntry> entries) {}

    private record TruncatedEntry(long term, long commit, long prevTerm, EntryBatch entries) {}

    public void setRecordOverhead(int bytesPerRecord) {
        recordOverhead = (byte) bytesPerRecord;
    }

    public long first() {
        return first;
    }

    /** Returns the last index, or {@code first() - 1} if the log is empty. */
    public long last() {
        return last;
    }

    /** Returns the size in bytes of the record at {@code index}, which must be in the log. */
    public long recordSize(long index) {
        return (long) recordOverhead + entriesAt(index).encodedSize();
    }

    public boolean isEmpty() {
        return last < first;
    }

    public long bytes() {
        return bytes;
    }

    public boolean contains(long index) {
        return index >= first && index <= last;
    }

    /** Returns the term at {@code index}, or 0 if the log does not contain it. */
    public long termAt(long index) {
        return contains(index) ? term(index) : 0;
    }

    /** Returns the term of the predecessor of {@code index}, which must be in the log. */
    public long prevTermAt(long index) {
        assert contains(index) : missingIndexErrorText(index);
        return index == 1 ? 0 : term(index - 1);
    }

    /** Returns the term at {@code index}, which must be in the log or directly precede it. */
    private long term(long index) {
        return index >= runStart ? runTerm : olderTerm(index);
    }

    private long olderTerm(long index) {
        if (olderRuns == null) {
            throw new AssertionError("no term stored for index " + index);
        }
        return olderRuns.termAt(index);
    }

    public EntryBatch entriesAt(long index) {
        assert contains(index) : missingIndexErrorText(index);
        EntryBatch entries = slot(index) < 0 ? pageOf(index).entriesAt(index) : slots[slot(index)];
        if (entries == null) {
            throw new AssertionError(missingIndexErrorText(index));
        }
        return entries;
    }

    private String missingIndexErrorText(long index) {
        return index + " not in " + this;
    }

    /** Returns the leader's commit index that was sent with the entry at {@code index}. */
    public long commitAt(long index) {
        assert contains(index) : missingIndexErrorText(index);
        return index
                - 1
                - (slot(index) < 0
                        ? pageOf(index).commitOffsetAt(index)
                        : CommitOffsets.offset(commitOffsets, slot(index)));
    }

    /**
     * Appends the entry that follows {@code prevTerm} and {@code prevIndex}.
     *
     * @return the size of the stored record in bytes
     */
    public int append(long term, long commit, long prevTerm, long prevIndex, EntryBatch entries) {
        if (isEmpty()) {
            restartAfter(prevIndex);
            runStart = prevIndex;
            runTerm = prevTerm;
        }
        assert prevIndex == last : gapErrorText(prevIndex);
        if (slot(last + 1) == slots.length) {
            resize(slots.length + slots.length / 2);
        }
        last++;
        put(slot(last), entries, last - 1 - commit);
        if (term != runTerm) {
            beginRun(last, term);
        }
        int size = recordOverhead + entries.encodedSize();
        bytes += size;
        return size;
    }

    private String gapErrorText(long prevIndex) {
        return prevIndex + " is not the last index of " + this;
    }

    private void put(int slot, @Nullable EntryBatch entries, long commitOffset) {
        slots[slot] = entries;
        if (commitOffsets != null || commitOffset != 0) {
            commitOffsets = CommitOffsets.with(commitOffsets, slots.length, slot, commitOffset);
        }
    }

    private void beginRun(long start, long term) {
        if (start > 1) { // The run before index 1 covers no entry.
            if (olderRuns == null) {
                olderRuns = new TermRuns();
            }
            olderRuns.push(runStart, runTerm);
        }
        runStart = start;
        runTerm = term;
    }

    /** Drops the term runs that start after {@code index}. */
    private void dropRunsAfter(long index) {
        while (runStart > index && olderRuns != null && !olderRuns.isEmpty()) {
            runStart = olderRuns.lastStart();
            runTerm = olderRuns.lastTerm();
            olderRuns.pop();
        }
    }

    /** Removes all entries after {@code index}. If none remain, the log continues from {@code index}. */
    public void truncateAfter(long index) {
        if (index < lastDurableIndex && !isEmpty()) {
            saveTruncatedTail(index);
        }
        while (last > index && !isEmpty()) {
            dropLast();
        }
        dropRunsAfter(last);
        if (isEmpty()) {
            restartAfter(index);
        }
    }

    /**
     * Saves the durable entries that a truncation is about to remove, so that they can be restored after a power
     * failure. They are placed before those saved by earlier unsynced truncations.
     */
    private void saveTruncatedTail(long index) {
        long from = Math.max(index + 1, first);
        if (from <= lastDurableIndex) {
            List<TruncatedEntry> tail = new ArrayList<>();
            for (long i = from; i <= lastDurableIndex; i++) {
                tail.add(new TruncatedEntry(term(i), commitAt(i), prevTermAt(i), entriesAt(i)));
            }
            if (truncatedTail != null) {
                tail.addAll(truncatedTail.entries);
            }
            truncatedTail = new TruncatedTail(from, tail);
        }
        lastDurableIndex = Math.max(index, first - 1);
    }

    // ---- durability

    /** Returns the number of unsynced writes: one per appended entry, plus one for an unsynced truncation. */
    public long unsyncedCount() {
        return last - lastDurableIndex + (truncatedTail == null ? 0 : 1);
    }

    /**
     * Returns whether the first {@code survivingWrites} unsynced writes, which survive a power failure, include an
     * appended entry. An unsynced truncation counts as the first write.
     */
    public boolean survivingWritesIncludeEntry(long survivingWrites) {
        return survivingWrites > (truncatedTail == null ? 0 : 1);
    }

    public void markSynced() {
        lastDurableIndex = last;
        truncatedTail = null;
    }

    /**
     * Simulates a power failure after which only the first {@code survivingWrites} unsynced writes remain.
     *
     * @return the number of entries lost
     */
    public long discardUnsyncedWrites(long survivingWrites) {
        TruncatedTail tail = truncatedTail;
        truncatedTail = null;
        long lost;
        if (tail != null && survivingWrites == 0) {
            lost = Math.max(0, last - Math.max(first, tail.from) + 1);
            restore(tail);
        } else {
            long lastSurviving = lastDurableIndex + survivingWrites - (tail == null ? 0 : 1);
            lost = Math.max(0, last - lastSurviving);
            truncateAfter(last - lost);
        }
        markSynced();
        return lost;
    }

    /** Restores the entries removed by a truncation that did not reach the disk. */
    private void restore(TruncatedTail tail) {
        long prevIndex = tail.from - 1;
        truncateAfter(prevIndex);
        if (last != prevIndex) {
            clear();
            restartAfter(prevIndex);
        }
        for (TruncatedEntry entry : tail.entries) {
            append(entry.term, entry.commit, entry.prevTerm, last, entry.entries);
        }
    }

    /**
     * Removes all entries up to and including {@code index}. If none remain, the log continues from {@code index} or
     * its last index, whichever is greater.
     */
    public void compactTo(long index) {
        int usedSlots = slot(last + 1);
        boolean isPastLastDurableIndex = index > lastDurableIndex;
        if (index >= first) {
            dropUpTo(Math.min(index, last));
        }
        if (isEmpty()) {
            restartAfter(Math.max(index, last));
            truncatedTail = isPastLastDurableIndex && truncatedTailExtendsPast(index) ? null : truncatedTail;
        } else if (olderRuns != null) {
            olderRuns.dropBefore(index, runStart);
        }
        if (index > lastDurableIndex) {
            lastDurableIndex = Math.min(index, last);
            truncatedTail = null;
        }
        shrink(usedSlots);
    }

    /**
     * Returns whether the truncated tail has entries after {@code index}. Restoring them would wrongly attach them to
     * the compacted log.
     */
    private boolean truncatedTailExtendsPast(long index) {
        return truncatedTail != null && truncatedTail.from + truncatedTail.entries.size() - 1 > index;
    }

    /**
     * Removes the entries up to and including {@code index}. Recomputes the byte count from the removed or the
     * remaining entries, whichever are fewer.
     */
    private void dropUpTo(long index) {
        int dropped = (int) (index + 1 - first);
        bytes = dropped > last - index ? bytesOf(index + 1, last) : bytes - bytesOf(first, index);
        if (dropped > pagedCount) {
            shiftSlots(dropped - pagedCount);
        }
        if (pages != null) {
            pages.dropBefore(index + 1);
        }
        pagedCount = Math.max(0, pagedCount - dropped);
        first = index + 1;
    }

    /** Removes {@code freed} slots from the front. */
    private void shiftSlots(int freed) {
        int kept = slot(last + 1) - freed;
        if (commitOffsets != null) {
            commitOffsets.dropFirst(freed, kept);
        }
        System.arraycopy(slots, freed, slots, 0, kept);
        Arrays.fill(slots, kept, kept + freed, null);
    }

    private long bytesOf(long from, long to) {
        long sum = 0;
        for (long index = from; index <= to; index++) {
            sum += recordSize(index);
        }
        return sum;
    }

    private void dropLast() {
        if (slot(last) < 0) {
            moveLastPageToSlots();
        }
        bytes -= recordSize(last);
        slots[slot(last--)] = null;
    }

    private void restartAfter(long index) {
        first = index + 1;
        last = index;
        lastDurableIndex = index;
        runStart = 0;
        runTerm = 0;
        if (olderRuns != null) {
            olderRuns.clear();
        }
    }

    public void clear() {
        truncateAfter(0);
        restartAfter(0);
        truncatedTail = null;
    }

    /**
     * Shrinks the slot array if it was mostly unused since the last compaction. A log that refills regularly keeps its
     * capacity.
     */
    private void shrink(int usedSlots) {
        if (slots.length >= MIN_SLOTS_TO_SHRINK && usedSlots * SHRINK_FACTOR < slots.length) {
            resize(Math.max(MIN_SLOTS, usedSlots));
        }
    }

    private void resize(int capacity) {
        slots = Arrays.copyOf(slots, capacity);
        commitOffsets = commitOffsets == null ? null : commitOffsets.resized(capacity);
    }

    /** Returns the position of {@code index} in {@link #slots}, which is negative if the entry is stored in a page. */
    private int slot(long index) {
        return (int) (index - first) - pagedCount;
    }

    // ---- pages

    /**
     * Moves all entries that precede the page containing {@code index} from the slot array to pages. Does nothing if
     * more entries would remain in the array, and have to be shifted, than would be moved out.
     *
     * @param group the replicas whose pages may be shared
     */
    public void moveToPages(long index, @Nullable Owner[] group) {
        long end = index - LogPage.positionOf(index);
        int freed = slot(end);
        int usedSlots = slot(last + 1);
        if (!contains(index) || freed < usedSlots - freed) {
            return;
        }
        pages = pages == null ? new LogPageTable() : pages;
        for (long from = first + pagedCount; from < end; from += LogPage.SIZE - LogPage.positionOf(from)) {
            addPage(pages, from, group);
        }
        shiftSlots(freed);
        pagedCount += freed;
        shrink(usedSlots);
    }

    /** Appends the page that starts at {@code index}, shared with another replica if one has the same contents. */
    private void addPage(LogPageTable table, long index, @Nullable Owner[] group) {
        LogPageTable freePageSource = table;
        for (Owner owner : group) {
            LogPageTable other = owner == null ? null : owner.log().pages;
            if (other == null) {
                continue;
            }
            if (table.tryShare(other, index, slots, commitOffsets, slot(index))) {
                return;
            }
            freePageSource = other.hasFreePage() ? other : freePageSource;
        }
        table.add(freePageSource, index, slots, commitOffsets, slot(index));
    }

    /** Returns whether {@code index} is the first index of a page. */
    public static boolean isFirstIndexOfPage(long index) {
        return LogPage.positionOf(index) == 0;
    }

    private LogPage pageOf(long index) {
        return requireNonNull(pages).pageContaining(index);
    }

    /** Moves the last page back into the slot array, which must be empty. */
    private void moveLastPageToSlots() {
        LogPage page = pageOf(last);
        pagedCount = Math.max(0, pagedCount - LogPage.SIZE);
        if (slots.length < LogPage.SIZE) {
            resize(LogPage.SIZE);
        }
        for (long index = first + pagedCount; index <= last; index++) {
            put(slot(index), page.entriesAt(index), page.commitOffsetAt(index));
        }
        requireNonNull(pages).dropLast();
    }

    // ---- copying

    /**
     * Returns whether both logs have the same contents, ignoring sync state, and are small enough to compare and copy
     * cheaply.
     */
    public boolean isSmallAndEqualTo(RaftLog other) {
        boolean same = other.slots.length <= SMALL_LOG_SLOTS
                && pages == null
                && other.pages == null
                && first == other.first
                && last == other.last
                && recordOverhead == other.recordOverhead
                && truncatedTail == null
                && other.truncatedTail == null
                && (isEmpty() || prevTermAt(first) == other.prevTermAt(first));
        for (long index = first; same && index <= last; index++) {
            same = entriesAt(index).equals(other.entriesAt(index))
                    && term(index) == other.term(index)
                    && commitAt(index) == other.commitAt(index);
        }
        return same;
    }

    /** Returns a copy in which the last {@code unsynced} entries are not durable. */
    public RaftLog copy(int unsynced) {
        RaftLog copy = new RaftLog();
        copy.copyFrom(this);
        copy.lastDurableIndex = last - unsynced;
        return copy;
    }

    public void copyFrom(RaftLog other) {
        first = other.first;
        last = other.last;
        bytes = other.bytes;
        recordOverhead = other.recordOverhead;
        slots = Arrays.copyOf(other.slots, other.slots.length);
        commitOffsets = other.commitOffsets == null ? null : other.commitOffsets.resized(slots.length);
        pagedCount = other.pagedCount;
        pages = other.pages == null ? null : other.pages.copy();
        runStart = other.runStart;
        runTerm = other.runTerm;
        olderRuns = other.olderRuns == null ? null : other.olderRuns.copy();
        lastDurableIndex = other.lastDurableIndex;
        truncatedTail = other.truncatedTail;
    }

    @Override
    public String toString() {
        return "log " + first + ".." + last;
    }
}
