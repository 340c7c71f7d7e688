package wavetank.core.api.stream;

/** The storage type of a stream's or consumer's data and Raft log. */
public enum Storage {
    FILE,
    MEMORY
}
