package wavetank.core.raft.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The entries of 128 consecutive log indexes, starting at a multiple of 128, and the commit index that was sent with
 * each (see {@link CommitOffsets}). A page is immutable while it is referenced, so logs with the same contents can
 * share it.
 */
final class LogPage {
    static final int SIZE = 128;

    /** The entries by position in the page; null for indexes that were not in the log that filled the page. */
    private final @Nullable EntryBatch[] entries = new EntryBatch[SIZE];

    private @Nullable CommitOffsets commitOffsets;

    /**
     * The number of logs that use this page. A discarded log does not release its pages, which only prevents their
     * reuse.
     */
    private int referenceCount;

    static long pageNumberOf(long index) {
        return index / SIZE;
    }

    static int positionOf(long index) {
        return (int) index & (SIZE - 1);
    }

    @Nullable
    EntryBatch entriesAt(long index) {
        return entries[positionOf(index)];
    }

    /** Returns {@code index - 1} minus the commit index that was sent with that entry; see {@link CommitOffsets}. */
    long commitOffsetAt(long index) {
        return CommitOffsets.offset(commitOffsets, positionOf(index));
    }

    /**
     * Fills the page from {@code position} to its end with the elements of {@code slots} and {@code offsets}, starting
     * at array index {@code slot}.
     */
    void write(int position, @Nullable EntryBatch[] slots, @Nullable CommitOffsets offsets, int slot) {
        assert referenceCount == 0 : referenceCount;
        System.arraycopy(slots, slot, entries, position, SIZE - position);
        for (int i = 0; i < SIZE - position && (commitOffsets != null || offsets != null); i++) {
            commitOffsets =
                    CommitOffsets.with(commitOffsets, SIZE, position + i, CommitOffsets.offset(offsets, slot + i));
        }
    }

    /** Returns whether {@link #write} with the same arguments would leave the page unchanged. */
    @SuppressWarnings("ReferenceEquality") // replicas share batch instances
    boolean matches(int position, @Nullable EntryBatch[] slots, @Nullable CommitOffsets offsets, int slot) {
        for (int i = 0; i < SIZE - position; i++) {
            if (entries[position + i] != slots[slot + i]
                    || CommitOffsets.offset(commitOffsets, position + i) != CommitOffsets.offset(offsets, slot + i)) {
                return false;
            }
        }
        return true;
    }

    void retain() {
        referenceCount++;
    }

    /** Releases one reference. Returns true if it was the last, in which case the page is cleared for reuse. */
    boolean release() {
        if (--referenceCount == 0) {
            Arrays.fill(entries, null);
        }
        return referenceCount == 0;
    }
}
