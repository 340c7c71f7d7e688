package wavetank.core.raft.node;

import wavetank.core.raft.log.StateSnapshot;

/** A snapshot that is no more than its text. */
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
