package wavetank.sim.cluster.raft;

/** How a server came to lose something that it had stored of a group. */
public enum StorageLoss {
    /** The log was kept in memory, and the process has ended; term, vote and peer set are files. */
    MEMORY,
    /** The power failed before the end of the log was synced, or a process was killed before it had written a consumer's last changes. */
    UNSYNCED,
    /** Bits have changed in its files; that is noticed when they are read. */
    DAMAGED,
    /** The file with term and vote does not say what was written there; that is noticed, or not, when it is read. */
    VOTE,
    /** The file with the peer set does not say who the members are; what the log says of them, or the meta group, comes over it. */
    PEERS,
    /** All was deleted under it, term and vote too. */
    WIPED
}
