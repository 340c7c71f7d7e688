package wavetank.core.raft.storage;

import wavetank.core.raft.log.StateSnapshot;

/** A snapshot as it lies on disk: index and term of the last entry it stands for, committed membership, the state above. */
public record RaftSnapshot(long index, long term, long peers, int clusterSize, StateSnapshot state) {}
