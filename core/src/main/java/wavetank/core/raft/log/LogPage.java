package wavetank.core.raft.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The entries of 128 indices, from a multiple of that on, with the commits that they carried. It does not change while a log holds it, so all logs may that say the same. */
public final class LogPage {
    static final int SIZE = 128;

    /** Null where the log that wrote it had nothing. */
    private final @Nullable EntryBatch[] entries = new EntryBatch[SIZE];

    private @Nullable CommitOffsets commitOffsets;

    /** How many logs hold it. One that is thrown away does not say so: the page is not used again then, that is all. */
    private int referenceCount;

    static long numberOf(long index) {
        return index / SIZE;
    }

    public static int positionOf(long index) {
        return (int) index & (SIZE - 1);
    }

    @Nullable
    EntryBatch entriesAt(long index) {
        return entries[positionOf(index)];
    }

    /** See {@link CommitOffsets}. */
    long commitOffsetAt(long index) {
        return CommitOffsets.offset(commitOffsets, positionOf(index));
    }

    /** From {@code position} to its end it says what those do from {@code slot} on. */
    void write(int position, @Nullable EntryBatch[] slots, @Nullable CommitOffsets offsets, int slot) {
        assert referenceCount == 0 : referenceCount;
        System.arraycopy(slots, slot, entries, position, SIZE - position);
        for (int i = 0; i < SIZE - position && (commitOffsets != null || offsets != null); i++) {
            commitOffsets =
                    CommitOffsets.with(commitOffsets, SIZE, position + i, CommitOffsets.offset(offsets, slot + i));
        }
    }

    /** Whether {@link #write} would change nothing. */
    @SuppressWarnings("ReferenceEquality") // logs that agree have got their entries from each other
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

    /** One log less holds it; whether that was the last, so that it is blank now. */
    boolean release() {
        if (--referenceCount == 0) {
            Arrays.fill(entries, null);
        }
        return referenceCount == 0;
    }
}
