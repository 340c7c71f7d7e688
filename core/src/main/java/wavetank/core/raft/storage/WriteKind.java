package wavetank.core.raft.storage;

/** The kinds of disk write at which crashes and I/O errors can be injected. */
public enum WriteKind {
    /** A log entry. */
    LOG,
    /** The term and vote. */
    VOTE,
    /** A snapshot, which is written to a temporary file and then renamed. */
    SNAPSHOT
}
