package wavetank.sim.check.raft;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.EntryBatch;

/** What the logs of a group have held, by index, from the first index on that a log still holds. */
final class LogHistory {
    /** An append entry as every log that has its index and term must have it. */
    static final class ObservedEntry {
        final long term;
        final long prevTerm;
        final EntryBatch entries;

        /** Who showed it first. */
        final int holder;

        /** Another one of the same index, from another term. */
        private final @Nullable ObservedEntry next;

        ObservedEntry(long term, long prevTerm, EntryBatch entries, int holder, @Nullable ObservedEntry next) {
            this.term = term;
            this.prevTerm = prevTerm;
            this.entries = entries;
            this.holder = holder;
            this.next = next;
        }

        /** Whether that log has the same at {@code index}. Logs share their batches, so the first comparison nearly always decides. */
        @SuppressWarnings("ReferenceEquality")
        boolean matches(RaftView view, long index) {
            if (term != view.termAt(index)) {
                return false;
            }
            long prev = prevTermOf(view, index);
            boolean samePrefix = prevTerm == prev || prevTerm == UNKNOWN || prev == UNKNOWN;
            EntryBatch otherEntries = view.entriesAt(index);
            return samePrefix && (entries == otherEntries || entries.equals(otherEntries));
        }
    }

    /** What is known of one index. */
    static final class Slot {
        private @Nullable ObservedEntry stored;

        @Nullable
        ObservedEntry committed;

        /** The term of whoever committed it first. A leader of an earlier term that is elected later need not have it. */
        long committedIn;

        /** What a log of that term has shown, or null. */
        @Nullable
        ObservedEntry findByTerm(long term) {
            ObservedEntry entry = stored;
            while (entry != null && entry.term != term) {
                entry = entry.next;
            }
            return entry;
        }

        /** Takes over what that log holds; nothing of its term may be known yet. */
        ObservedEntry add(RaftView view, long index) {
            ObservedEntry entry = new ObservedEntry(
                    view.termAt(index), prevTermOf(view, index), view.entriesAt(index), view.self(), stored);
            stored = entry;
            return entry;
        }
    }

    /** Term of an entry that a snapshot has swallowed. */
    static final long UNKNOWN = -1;

    private static final int INITIAL_CAPACITY = 16;

    /** A ring of a power of two. */
    private @Nullable Slot[] ring = new Slot[INITIAL_CAPACITY];

    private long first = 1;
    private long end = 1;

    /** Term of the entry before {@code index}, as that log has it. */
    static long prevTermOf(RaftView view, long index) {
        boolean compacted = index > 1 && index - 1 < view.firstIndex();
        return compacted ? UNKNOWN : view.termAt(index - 1);
    }

    /** The first index of which something may be known. */
    long first() {
        return first;
    }

    /** What is known of that index, or null. */
    @Nullable
    Slot find(long index) {
        return index < first || index >= end ? null : ring[ringIndex(index)];
    }

    /** What is known of that index, which has not been forgotten. */
    Slot getOrCreate(long index) {
        assert index >= first : index + " < " + first;
        while (index - first >= ring.length) {
            grow();
        }
        end = Math.max(end, index + 1);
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
        for (long index = first; index < end; index++) {
            larger[(int) (index & (larger.length - 1))] = ring[ringIndex(index)];
        }
        ring = larger;
    }

    /** Nobody will ask below {@code index} any more. */
    void pruneBelow(long index) {
        while (first < index && first < end) {
            ring[ringIndex(first)] = null;
            first++;
        }
        if (first < index) {
            first = index;
            end = index;
        }
    }

    private int ringIndex(long index) {
        return (int) (index & (ring.length - 1));
    }
}
