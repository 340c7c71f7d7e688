package wavetank.core.raft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The append entries of one member, by index: references to entries that all members share, their terms as runs, and for each
 * the commit that came with it. The log covers indices {@code first} to {@code last}; an empty one remembers the index it goes on from.
 *
 * <p>Entries, terms and commits are what the real log holds; bytes are what its store would account for them.
 */
final class RaftLog implements Harm.Records {
    /** {@code filestore.go fileStoreMsgSizeRaw}: header 22 and hash 8. */
    static final int FILE_RECORD = 30;

    /** {@code memstore.go memStoreMsgSizeRaw}. */
    static final int MEMORY_RECORD = 16;

    private static final int FEWEST_SLOTS = 2;
    private static final int SHORT = 64;
    private static final int WORTH_SHRINKING = 1024;

    /** A long log grows by that part of itself: three of them then take less than 16 bytes an entry. */
    private static final int SPARE_PART = 16;

    private long first = 1;
    private long last;
    private long bytes;
    private byte recordOverhead = FILE_RECORD;

    /** From {@link #first} on. A snapshot leaves few entries, which then move up. */
    private @Nullable EntryBatch[] slots = new EntryBatch[FEWEST_SLOTS];

    /** The commits that came with the entries; null: each came with that of the index before it, since they came one by one. */
    private @Nullable CarriedCommits commits;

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
    private @Nullable CutTail cutTail;

    /** Entries that a truncation took, from index {@code from} on. */
    private record CutTail(long from, List<Cut> entries) {}

    private record Cut(long term, long commit, long prevTerm, EntryBatch entries) {}

    void setRecordOverhead(int bytesEach) {
        recordOverhead = (byte) bytesEach;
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

    boolean isEmpty() {
        return last < first;
    }

    long bytes() {
        return bytes;
    }

    boolean holds(long index) {
        return index >= first && index <= last;
    }

    /** The term at {@code index}, 0 where the log does not hold it. */
    long termAt(long index) {
        return holds(index) ? term(index) : 0;
    }

    /** The term that the entry at {@code index} names as that of its predecessor. */
    long prevTermAt(long index) {
        assert holds(index) : missing(index);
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
        return olderRuns.at(index);
    }

    EntryBatch entriesAt(long index) {
        assert holds(index) : missing(index);
        EntryBatch entries = slots[slot(index)];
        if (entries == null) {
            throw new AssertionError(missing(index));
        }
        return entries;
    }

    private String missing(long index) {
        return index + " not in " + this;
    }

    /** The commit that the append entry at {@code index} carried. */
    long commitAt(long index) {
        assert holds(index) : missing(index);
        return index - 1 - (commits == null ? 0 : commits.distance(slot(index)));
    }

    /**
     * Adds the entry that follows (prevTerm, prevIndex).
     *
     * @return the bytes it takes
     */
    int append(long term, long commit, long prevTerm, long prevIndex, EntryBatch entries) {
        if (isEmpty()) {
            restartAfter(prevIndex);
            runStart = prevIndex;
            runTerm = prevTerm;
        }
        assert prevIndex == last : gap(prevIndex);
        if (last - first + 1 == slots.length) {
            resize(slots.length + Math.max(Math.min(slots.length, SHORT), slots.length / SPARE_PART));
        }
        last++;
        slots[slot(last)] = entries;
        noteCommit(last, commit);
        if (term != runTerm) {
            beginRun(last, term);
        }
        int size = recordOverhead + entries.encodedSize();
        bytes += size;
        return size;
    }

    private String gap(long prevIndex) {
        return prevIndex + " does not continue " + this;
    }

    private void noteCommit(long index, long commit) {
        if (commits == null && commit != index - 1) {
            commits = new CarriedCommits(slots.length);
        }
        if (commits != null) {
            commits.put(slot(index), index - 1 - commit);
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
    private void cutRunsAfter(long index) {
        while (runStart > index && olderRuns != null && !olderRuns.isEmpty()) {
            runStart = olderRuns.lastStart();
            runTerm = olderRuns.lastTerm();
            olderRuns.pop();
        }
    }

    /** Drops all above {@code index}; below its first entry, the log is empty and goes on from {@code index}. */
    void truncateAfter(long index) {
        if (index < durableLast && !isEmpty()) {
            rememberTail(index);
        }
        while (last > index && !isEmpty()) {
            drop(last);
            last--;
        }
        cutRunsAfter(last);
        if (isEmpty()) {
            restartAfter(index);
        }
    }

    /** What was cut off before joins on, unless nothing that is durable is cut off now. */
    private void rememberTail(long index) {
        long from = Math.max(index + 1, first);
        if (from <= durableLast) {
            List<Cut> tail = new ArrayList<>();
            for (long i = from; i <= durableLast; i++) {
                tail.add(new Cut(term(i), commitAt(i), prevTermAt(i), entriesAt(i)));
            }
            if (cutTail != null) {
                tail.addAll(cutTail.entries);
            }
            cutTail = new CutTail(from, tail);
        }
        durableLast = Math.max(index, first - 1);
    }

    // ---- what is on the disk

    /** How many entries at the end are not on the disk; what was cut off and is there counts as one. */
    long unsynced() {
        return last - durableLast + (cutTail == null ? 0 : 1);
    }

    /** Whether the last of the first {@code kept} unsynced writes is an entry, and not the cut before all entries. */
    boolean lastsWithEntry(long kept) {
        return kept > (cutTail == null ? 0 : 1);
    }

    void synced() {
        durableLast = last;
        cutTail = null;
    }

    /**
     * Only the first {@code kept} of the {@link #unsynced} writes had reached the disk.
     *
     * @return how many entries are lost
     */
    long loseUnsynced(long kept) {
        CutTail tail = cutTail;
        cutTail = null;
        long lost;
        if (tail != null && kept == 0) {
            lost = Math.max(0, last - Math.max(first, tail.from) + 1);
            restore(tail);
        } else {
            long survives = durableLast + kept - (tail == null ? 0 : 1);
            lost = Math.max(0, last - survives);
            truncateAfter(last - lost);
        }
        synced();
        return lost;
    }

    /** Entries come back that had been cut off. */
    private void restore(CutTail tail) {
        long before = tail.from - 1;
        truncateAfter(before);
        if (last != before) {
            clear();
            restartAfter(before);
        }
        for (Cut cut : tail.entries) {
            append(cut.term, cut.commit, cut.prevTerm, last, cut.entries);
        }
    }

    /** Drops all up to {@code index}; beyond its last entry, the log is empty and goes on from {@code index}. */
    void compactTo(long index) {
        long held = last - first + 1;
        boolean isBehindDisk = index > durableLast;
        if (index >= first) {
            dropUpTo(Math.min(index, last));
        }
        if (isEmpty()) {
            restartAfter(Math.max(index, last));
            cutTail = isBehindDisk && wasCutBehind(index) ? null : cutTail;
        } else if (olderRuns != null) {
            olderRuns.forgetBefore(index, runStart);
        }
        if (index > durableLast) {
            durableLast = Math.min(index, last);
            cutTail = null;
        }
        shrink(held);
    }

    /** Whether what was cut off would go on from {@code index} if it came back, as if it belonged there. */
    private boolean wasCutBehind(long index) {
        return cutTail != null && cutTail.from + cutTail.entries.size() - 1 > index;
    }

    /** Bytes are counted over what is dropped or over what stays, whichever is less. */
    private void dropUpTo(long index) {
        int dropped = slot(index) + 1;
        int kept = (int) (last - index);
        bytes = dropped > kept ? bytesOf(index + 1, last) : bytes - bytesOf(first, index);
        if (commits != null) {
            commits.dropFirst(dropped, kept);
        }
        System.arraycopy(slots, dropped, slots, 0, kept);
        Arrays.fill(slots, kept, kept + dropped, null);
        first = index + 1;
    }

    private long bytesOf(long from, long to) {
        long sum = 0;
        for (long index = from; index <= to; index++) {
            sum += size(index);
        }
        return sum;
    }

    private void drop(long index) {
        bytes -= size(index);
        slots[slot(index)] = null;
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

    void clear() {
        truncateAfter(0);
        restartAfter(0);
        cutTail = null;
    }

    /** Gives room back that was not needed since the last compaction either: a log that fills up again and again keeps its slots. */
    private void shrink(long held) {
        if (slots.length >= WORTH_SHRINKING && held * 8 < slots.length) {
            resize(Math.max(FEWEST_SLOTS, (int) held));
        }
    }

    private void resize(int capacity) {
        slots = Arrays.copyOf(slots, capacity);
        commits = commits == null ? null : commits.resized(capacity);
    }

    private int slot(long index) {
        return (int) (index - first);
    }

    /** Whether both hold the same, synced or not, and so little that it costs next to nothing to find that out, and to copy one. */
    boolean isShortAndSameAs(RaftLog that) {
        boolean same = that.slots.length <= SHORT
                && first == that.first
                && last == that.last
                && recordOverhead == that.recordOverhead
                && cutTail == null
                && that.cutTail == null
                && (isEmpty() || prevTermAt(first) == that.prevTermAt(first));
        for (long index = first; same && index <= last; index++) {
            same = entriesAt(index).equals(that.entriesAt(index))
                    && term(index) == that.term(index)
                    && commitAt(index) == that.commitAt(index);
        }
        return same;
    }

    /** Another log that holds the same, of which so many entries at the end are not on the disk. */
    RaftLog copy(int unsynced) {
        RaftLog copy = new RaftLog();
        copy.copyFrom(this);
        copy.durableLast = last - unsynced;
        return copy;
    }

    void copyFrom(RaftLog that) {
        first = that.first;
        last = that.last;
        bytes = that.bytes;
        recordOverhead = that.recordOverhead;
        slots = Arrays.copyOf(that.slots, that.slots.length);
        commits = that.commits == null ? null : that.commits.resized(slots.length);
        runStart = that.runStart;
        runTerm = that.runTerm;
        olderRuns = that.olderRuns == null ? null : that.olderRuns.copy();
        durableLast = that.durableLast;
        cutTail = that.cutTail;
    }

    @Override
    public String toString() {
        return "log " + first + ".." + last;
    }
}
