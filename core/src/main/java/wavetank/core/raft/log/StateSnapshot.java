package wavetank.core.raft.log;

/** The immutable state of a state machine at an applied index. Raft reads only its size. */
public interface StateSnapshot {
    /** Returns the encoded size in bytes. */
    int size();
}
