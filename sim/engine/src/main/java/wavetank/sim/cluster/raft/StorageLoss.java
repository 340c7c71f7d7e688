package wavetank.sim.cluster.raft;

/** Cause of a server's loss of stored data for a group. */
public enum StorageLoss {
    /** The log was in memory and the process ended. Term, vote and peer set are files and survive. */
    MEMORY,
    /**
     * Power failed before the log tail was synced, or the process was killed before it wrote a consumer's latest state.
     */
    UNSYNCED,
    /** Files are corrupted, which is detected when they are read. */
    DAMAGED,
    /** The term and vote file does not hold what was written. Reading it may or may not detect that. */
    VOTE,
    /** The peer file has the wrong members. The log or the meta group later overrides it. */
    PEERS,
    /** All data was deleted, including term and vote. */
    WIPED
}
