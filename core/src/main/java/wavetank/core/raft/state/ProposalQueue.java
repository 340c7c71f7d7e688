package wavetank.core.raft.state;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/** Proposals that the leader has accepted but not yet appended to its log. */
public final class ProposalQueue {
    /** NATS {@code runAsLeader maxBatch}: 256 KiB, counting one type byte per entry. */
    static final int MAX_BATCH_BYTES = 262_144;

    /** NATS {@code runAsLeader maxEntries}. */
    static final int MAX_BATCH_ENTRIES = 512;

    /** The backing array is released after a flush of more than this many proposals. */
    private static final int MAX_RETAINED_CAPACITY = 1024;

    private static final Entry[] EMPTY = {};

    private Entry[] queue = EMPTY;
    private int count;

    public boolean isEmpty() {
        return count == 0;
    }

    public int size() {
        return count;
    }

    public void add(Entry entry) {
        if (count == queue.length) {
            queue = Arrays.copyOf(queue, Math.max(8, count * 2));
        }
        queue[count++] = entry;
    }

    /**
     * Returns the batch that starts at position {@code from}, or null if no proposals remain. The batch includes the
     * entry that reaches a limit.
     */
    public @Nullable EntryBatch nextBatch(int from) {
        if (from >= count) {
            return null;
        }
        int to = from;
        int bytes = 0;
        while (to < count && to - from < MAX_BATCH_ENTRIES && bytes < MAX_BATCH_BYTES) {
            bytes += queue[to].size() + 1;
            to++;
        }
        return EntryBatch.copyOf(queue, from, to);
    }

    public void clear() {
        if (count > MAX_RETAINED_CAPACITY) {
            queue = EMPTY;
        } else {
            Arrays.fill(queue, 0, count, null);
        }
        count = 0;
    }
}
