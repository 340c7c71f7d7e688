package wavetank.core.raft.node;

import wavetank.core.raft.log.StateSnapshot;

/** A test snapshot that consists of a string. */
record TextSnapshot(String text) implements StateSnapshot {
    @Override
    public int size() {
        return text.length();
    }

    @Override
    public String toString() {
        return text;
    }
}
