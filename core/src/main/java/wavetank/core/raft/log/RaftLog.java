package wavetank.core.raft.log;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.storage.FileCorruption;
import wavetank.core.raft.storage.RaftStorage;

/**
 * The append entries of one member, by index: references to entries that all members share, their terms as runs, and for each
 * the commit that came with it. The log covers indices {@code first} to {@code last}; an empty one remembers the index it goes on from.
 *
 * <p>The latest entries lie in slots of its own, older ones on pages, which the logs of a group keep once ({@link #moveToPages}).
 *
 * <p>Entries, terms and commits are what the real log holds; bytes are what its store would account for them.
 */
public final class RaftLog implements FileCorruption.RecordFile {
    /** {@code filestore.go fileStoreMsgSizeRaw}: header 22 and hash 8. */
    public static final int FILE_RECORD_OVERHEAD = 30;

    /** {@code memstore.go memStoreMsgSizeRaw}. */
    public static final int MEMORY_RECORD_OVERHEAD = 16;

    /** Room is given back where there is so many times as much as was needed. */
    static final int SHRINK_FACTOR = 8;

    private static final int MIN_SLOTS = 2;
    private static final int SMALL_LOG_SLOTS = 64;
    private static final int MIN_SLOTS_TO_SHRINK = 1024;

    private long first = 1;
    private long last;
    private long bytes;
    private byte recordOverhead = FILE_RECORD_OVERHEAD;

    /** How many entries from {@link #first} on lie on pages. */
    private int pagedCount;

    /** Null: none ever did. */
    private @Nullable LogPageTable pages;

    /** The entries after those. Pages and snapshots leave few, which then move up. */
    private @Nullable EntryBatch[] slots = new EntryBatch[MIN_SLOTS];

    /** The commits that came with the entries; null: each came with that of the index before it, since they came one by one. */
    private @Nullable CommitOffsets commitOffsets;

    /**
     * Where the newest run of equal terms begins, and its term: almost every question is about that. The first run goes back to the entry before {@link #first},
     * of which that one names the term.
     */
    private long runStart;

    private long runTerm;

    /** The runs before that one; null = there have never been any. */
    private @Nullable TermRuns olderRuns;

    /** The entries up to there are on the disk as they are here. */
    private long durableLast;

    /** What was cut off here and is still on the disk. */
    private @Nullable TruncatedTail truncatedTail;

    /** Entries that a truncation took, from index {@code from} on. */
    private record TruncatedTail(long from, List<TruncatedEntry> entries) {}

    private record TruncatedEntry(long term, long commit, long prevTerm, EntryBatch entries) {}

    public void setRecordOverhead(int bytesPerRecord) {
        recordOverhead = (byte) bytesPerRecord;
    }

    @Override
    public long first() {
        return first;
    }

    /** {@code first() − 1} when empty. */
    @Override
    public long last() {
        return last;
    }

    @Override
    public long size(long index) {
        return (long) recordOverhead + entriesAt(index).encodedSize();
    }

    @Override
    public long size() {
        return bytes;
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

    /** The term at {@code index}, 0 where the log does not hold it. */
    public long termAt(long index) {
        return contains(index) ? term(index) : 0;
    }

    /** The term that the entry at {@code index} names as that of its predecessor. */
    public long prevTermAt(long index) {
        assert contains(index) : missingMessage(index);
        return index == 1 ? 0 : term(index - 1);
    }

    /** The term at an index that a run covers. */
    private long term(long index) {
        return index >= runStart ? runTerm : olderTerm(index);
    }

    private long olderTerm(long index) {
        if (olderRuns == null) {
            throw new AssertionError("no term kept for index " + index);
        }
        return olderRuns.termAt(index);
    }

    public EntryBatch entriesAt(long index) {
        assert contains(index) : missingMessage(index);
        EntryBatch entries = slot(index) < 0 ? pageOf(index).entriesAt(index) : slots[slot(index)];
        if (entries == null) {
            throw new AssertionError(missingMessage(index));
        }
        return entries;
    }

    private String missingMessage(long index) {
        return index + " not in " + this;
    }

    /** The commit that the append entry at {@code index} carried. */
    public long commitAt(long index) {
        assert contains(index) : missingMessage(index);
        return index
                - 1
                - (slot(index) < 0
                        ? pageOf(index).commitOffsetAt(index)
                        : CommitOffsets.offset(commitOffsets, slot(index)));
    }

    /**
     * Adds the entry that follows (prevTerm, prevIndex).
     *
     * @return the bytes it takes
     */
    public int append(long term, long commit, long prevTerm, long prevIndex, EntryBatch entries) {
        if (isEmpty()) {
            restartAfter(prevIndex);
            runStart = prevIndex;
            runTerm = prevTerm;
        }
        assert prevIndex == last : gapMessage(prevIndex);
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

    private String gapMessage(long prevIndex) {
        return prevIndex + " does not continue " + this;
    }

    private void put(int slot, @Nullable EntryBatch entries, long commitOffset) {
        slots[slot] = entries;
        if (commitOffsets != null || commitOffset != 0) {
            commitOffsets = CommitOffsets.with(commitOffsets, slots.length, slot, commitOffset);
        }
    }

    private void beginRun(long start, long term) {
        if (runStart != 0) {
            if (olderRuns == null) {
                olderRuns = new TermRuns();
            }
            olderRuns.push(runStart, runTerm);
        }
        runStart = start;
        runTerm = term;
    }

    /** The runs that begin above {@code index} are gone. */
    private void dropRunsAfter(long index) {
        while (runStart > index && olderRuns != null && !olderRuns.isEmpty()) {
            runStart = olderRuns.lastStart();
            runTerm = olderRuns.lastTerm();
            olderRuns.pop();
        }
    }

    /** Drops all above {@code index}; below its first entry, the log is empty and goes on from {@code index}. */
    public void truncateAfter(long index) {
        if (index < durableLast && !isEmpty()) {
            rememberTail(index);
        }
        while (last > index && !isEmpty()) {
            dropLast();
        }
        dropRunsAfter(last);
        if (isEmpty()) {
            restartAfter(index);
        }
    }

    /** What was cut off before joins on, unless nothing that is durable is cut off now. */
    private void rememberTail(long index) {
        long from = Math.max(index + 1, first);
        if (from <= durableLast) {
            List<TruncatedEntry> tail = new ArrayList<>();
            for (long i = from; i <= durableLast; i++) {
                tail.add(new TruncatedEntry(term(i), commitAt(i), prevTermAt(i), entriesAt(i)));
            }
            if (truncatedTail != null) {
                tail.addAll(truncatedTail.entries);
            }
            truncatedTail = new TruncatedTail(from, tail);
        }
        durableLast = Math.max(index, first - 1);
    }

    // ---- what is on the disk

    /** How many entries at the end are not on the disk; what was cut off and is there counts as one. */
    public long unsyncedCount() {
        return last - durableLast + (truncatedTail == null ? 0 : 1);
    }

    /** Whether the last of the first {@code kept} unsynced writes is an entry, and not the cut before all entries. */
    public boolean keepsUnsyncedEntry(long kept) {
        return kept > (truncatedTail == null ? 0 : 1);
    }

    public void markSynced() {
        durableLast = last;
        truncatedTail = null;
    }

    /**
     * Only the first {@code kept} of the {@link #unsyncedCount} writes had reached the disk.
     *
     * @return how many entries are lost
     */
    public long loseUnsynced(long kept) {
        TruncatedTail tail = truncatedTail;
        truncatedTail = null;
        long lost;
        if (tail != null && kept == 0) {
            lost = Math.max(0, last - Math.max(first, tail.from) + 1);
            restore(tail);
        } else {
            long lastSurviving = durableLast + kept - (tail == null ? 0 : 1);
            lost = Math.max(0, last - lastSurviving);
            truncateAfter(last - lost);
        }
        markSynced();
        return lost;
    }

    /** Entries come back that had been cut off. */
    private void restore(TruncatedTail tail) {
        long before = tail.from - 1;
        truncateAfter(before);
        if (last != before) {
            clear();
            restartAfter(before);
        }
        for (TruncatedEntry entry : tail.entries) {
            append(entry.term, entry.commit, entry.prevTerm, last, entry.entries);
        }
    }

    /** Drops all up to {@code index}; beyond its last entry, the log is empty and goes on from {@code index}. */
    public void compactTo(long index) {
        int usedSlots = slot(last + 1);
        boolean beyondDurable = index > durableLast;
        if (index >= first) {
            dropUpTo(Math.min(index, last));
        }
        if (isEmpty()) {
            restartAfter(Math.max(index, last));
            truncatedTail = beyondDurable && truncatedTailExtendsPast(index) ? null : truncatedTail;
        } else if (olderRuns != null) {
            olderRuns.dropBefore(index, runStart);
        }
        if (index > durableLast) {
            durableLast = Math.min(index, last);
            truncatedTail = null;
        }
        shrink(usedSlots);
    }

    /** Whether what was cut off would go on from {@code index} if it came back, as if it belonged there. */
    private boolean truncatedTailExtendsPast(long index) {
        return truncatedTail != null && truncatedTail.from + truncatedTail.entries.size() - 1 > index;
    }

    /** Bytes are counted over what is dropped or over what stays, whichever is less. */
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

    /** So many slots at the front are no longer needed. */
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
            sum += size(index);
        }
        return sum;
    }

    private void dropLast() {
        if (slot(last) < 0) {
            unpageLast();
        }
        bytes -= size(last);
        slots[slot(last--)] = null;
    }

    private void restartAfter(long index) {
        first = index + 1;
        last = index;
        durableLast = index;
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

    /** Gives room back that was not needed since the last compaction either: a log that fills up again and again keeps its slots. */
    private void shrink(int usedSlots) {
        if (slots.length >= MIN_SLOTS_TO_SHRINK && usedSlots * SHRINK_FACTOR < slots.length) {
            resize(Math.max(MIN_SLOTS, usedSlots));
        }
    }

    private void resize(int capacity) {
        slots = Arrays.copyOf(slots, capacity);
        commitOffsets = commitOffsets == null ? null : commitOffsets.resized(capacity);
    }

    /** Below 0: it lies on a page. */
    private int slot(long index) {
        return (int) (index - first) - pagedCount;
    }

    // ---- pages

    /** Puts what lies before the page of {@code index} on pages, unless more would have to move up than that. {@code group}: those whose pages may say the same. */
    public void moveToPages(long index, @Nullable RaftStorage[] group) {
        long end = index - LogPage.positionOf(index);
        int freed = slot(end);
        int usedSlots = slot(last + 1);
        if (!contains(index) || freed < usedSlots - freed) {
            return;
        }
        pages = pages == null ? new LogPageTable() : pages;
        for (long from = first + pagedCount; from < end; from += LogPage.SIZE - LogPage.positionOf(from)) {
            pages.add(from, slots, commitOffsets, slot(from), group);
        }
        shiftSlots(freed);
        pagedCount += freed;
        shrink(usedSlots);
    }

    @Nullable
    LogPageTable pages() {
        return pages;
    }

    private LogPage pageOf(long index) {
        return requireNonNull(pages).at(index);
    }

    /** The slots, which are empty, take what lies on the last page. */
    private void unpageLast() {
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

    // ---- copies

    /** Whether both hold the same, synced or not, and so little that it costs next to nothing to find that out, and to copy one. */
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

    /** Another log that holds the same, of which so many entries at the end are not on the disk. */
    public RaftLog copy(int unsynced) {
        RaftLog copy = new RaftLog();
        copy.copyFrom(this);
        copy.durableLast = last - unsynced;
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
        durableLast = other.durableLast;
        truncatedTail = other.truncatedTail;
    }

    @Override
    public String toString() {
        return "log " + first + ".." + last;
    }
}
