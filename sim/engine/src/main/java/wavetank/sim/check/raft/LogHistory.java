package wavetank.sim.check.raft;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.EntryBatch;

/** The entries observed in a group's logs, by index, starting at the lowest index that any log still holds. */
final class LogHistory {
    /** An observed entry, which every log with the same index and term must match. */
    static final class ObservedEntry {
        final long term;
        final long prevTerm;
        final EntryBatch entries;

        /** The server on which the entry was first observed. */
        final int firstServer;

        /** The next entry with the same index and a different term. */
        private final @Nullable ObservedEntry next;

        ObservedEntry(long term, long prevTerm, EntryBatch entries, int firstServer, @Nullable ObservedEntry next) {
            this.term = term;
            this.prevTerm = prevTerm;
            this.entries = entries;
            this.firstServer = firstServer;
            this.next = next;
        }

        /**
         * Returns whether the log has this entry at {@code index}. Logs share their batch objects, so a reference
         * comparison is usually sufficient.
         */
        @SuppressWarnings("ReferenceEquality")
        boolean matches(RaftView view, long index) {
            if (term != view.termAt(index)) {
                return false;
            }
            long prev = prevTermOf(view, index);
            boolean samePrevTerm = prevTerm == prev || prevTerm == UNKNOWN_TERM || prev == UNKNOWN_TERM;
            EntryBatch otherEntries = view.entriesAt(index);
            return samePrevTerm && (entries == otherEntries || entries.equals(otherEntries));
        }
    }

    /** The entries observed at one index. */
    static final class Slot {
        private @Nullable ObservedEntry stored;

        @Nullable
        ObservedEntry committed;

        /**
         * The term in which the entry was first committed. A leader of an earlier term need not have it, even if
         * elected later.
         */
        long commitTerm;

        /** Returns the entry observed with the given term, or null. */
        @Nullable
        ObservedEntry findByTerm(long term) {
            ObservedEntry entry = stored;
            while (entry != null && entry.term != term) {
                entry = entry.next;
            }
            return entry;
        }

        /** Records the log's entry at the index as the reference for its term. */
        ObservedEntry add(RaftView view, long index) {
            ObservedEntry entry = new ObservedEntry(
                    view.termAt(index), prevTermOf(view, index), view.entriesAt(index), view.self(), stored);
            stored = entry;
            return entry;
        }
    }

    /** The term of an entry that was compacted into a snapshot. */
    static final long UNKNOWN_TERM = -1;

    private static final int INITIAL_CAPACITY = 16;

    /** Ring buffer whose length is a power of two. */
    private @Nullable Slot[] ring = new Slot[INITIAL_CAPACITY];

    private long firstIndex = 1;
    private long endIndex = 1;

    /** Returns the term of the log's entry before {@code index}, or {@link #UNKNOWN_TERM} if it was compacted. */
    static long prevTermOf(RaftView view, long index) {
        boolean compacted = index > 1 && index - 1 < view.firstIndex();
        return compacted ? UNKNOWN_TERM : view.termAt(index - 1);
    }

    /** Returns the lowest index that has not been pruned. */
    long firstIndex() {
        return firstIndex;
    }

    /** Returns the slot of the index, or null if there is none. */
    @Nullable
    Slot find(long index) {
        return index < firstIndex || index >= endIndex ? null : ring[ringIndex(index)];
    }

    /** Returns the slot of an index that has not been pruned, creating it if necessary. */
    Slot getOrCreate(long index) {
        assert index >= firstIndex : index + " < " + firstIndex;
        while (index - firstIndex >= ring.length) {
            grow();
        }
        endIndex = Math.max(endIndex, index + 1);
        Slot slot = ring[ringIndex(index)];
        if (slot == null) {
            slot = new Slot();
            ring[ringIndex(index)] = slot;
        }
        return slot;
    }

    private void grow() {
        @Nullable Slot[] larger = Arrays.copyOf(ring, ring.length * 2);
        Arrays.fill(larger, null);
        for (long index = firstIndex; index < endIndex; index++) {
            larger[(int) (index & (larger.length - 1))] = ring[ringIndex(index)];
        }
        ring = larger;
    }

    /** Discards the slots below {@code index}. */
    void pruneBelow(long index) {
        while (firstIndex < index && firstIndex < endIndex) {
            ring[ringIndex(firstIndex)] = null;
            firstIndex++;
        }
        if (firstIndex < index) {
            firstIndex = index;
            endIndex = index;
        }
    }

    private int ringIndex(long index) {
        return (int) (index & (ring.length - 1));
    }
}
