package wavetank.core.raft.node;

import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.StateSnapshot;

/**
 * A test state machine that hashes every applied entry. Two instances are in the same state if they applied the same
 * entries.
 */
final class HashChain {
    /** The hash at an applied index. */
    record State(long index, long hash) implements StateSnapshot {
        @Override
        public int size() {
            return 16;
        }

        @Override
        public String toString() {
            return "@" + index;
        }
    }

    private long index;
    private long hash;

    void clear() {
        index = 0;
        hash = 0;
    }

    void apply(long entryIndex, long term, EntryBatch entries) {
        if (entryIndex == 1) {
            clear();
        }
        assert entryIndex > index : entryIndex + " after " + index;
        index = entryIndex;
        hash = (hash * 31 + term) * 31 + RaftTestFormat.entries(entries).hashCode();
    }

    void restore(State state) {
        index = state.index();
        hash = state.hash();
    }

    State state() {
        return new State(index, hash);
    }
}
