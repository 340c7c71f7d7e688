package wavetank.core.raft.storage;

/** What a node writes to its disk, where a crash just before and one just after leave different things behind. */
public enum WriteKind {
    /** An entry of the log. */
    LOG,
    /** Term and vote. */
    VOTE,
    /** A snapshot: a file of another name first, which is nothing yet, then renamed. */
    SNAPSHOT
}
