package wavetank.core.raft;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The entries of 128 indices, from a multiple of that on, with the commits that they carried. It does not change while a log holds it, so all logs may that say the same. */
final class LogPage {
    static final int SIZE = 128;

    /** Null where the log that wrote it had nothing. */
    private final @Nullable EntryBatch[] entries = new EntryBatch[SIZE];

    private @Nullable CarriedCommits commits;

    /** How many logs hold it. One that is thrown away does not say so: the page is not used again then, that is all. */
    private int holders;

    static long numberOf(long index) {
        return index / SIZE;
    }

    static int lineOf(long index) {
        return (int) index & (SIZE - 1);
    }

    @Nullable
    EntryBatch entriesAt(long index) {
        return entries[lineOf(index)];
    }

    /** See {@link CarriedCommits}. */
    long distanceAt(long index) {
        return CarriedCommits.distance(commits, lineOf(index));
    }

    /** From {@code line} to its end it says what those do from {@code slot} on. */
    void write(int line, @Nullable EntryBatch[] slots, @Nullable CarriedCommits carried, int slot) {
        assert holders == 0 : holders;
        System.arraycopy(slots, slot, entries, line, SIZE - line);
        for (int i = 0; i < SIZE - line && (commits != null || carried != null); i++) {
            commits = CarriedCommits.with(commits, SIZE, line + i, CarriedCommits.distance(carried, slot + i));
        }
    }

    /** Whether {@link #write} would change nothing. */
    @SuppressWarnings("ReferenceEquality") // logs that agree have got their entries from each other
    boolean says(int line, @Nullable EntryBatch[] slots, @Nullable CarriedCommits carried, int slot) {
        for (int i = 0; i < SIZE - line; i++) {
            if (entries[line + i] != slots[slot + i]
                    || CarriedCommits.distance(commits, line + i) != CarriedCommits.distance(carried, slot + i)) {
                return false;
            }
        }
        return true;
    }

    void hold() {
        holders++;
    }

    /** One log less holds it; whether that was the last, so that it is blank now. */
    boolean release() {
        if (--holders == 0) {
            Arrays.fill(entries, null);
        }
        return holders == 0;
    }
}
