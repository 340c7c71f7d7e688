package wavetank.core.raft.storage;

import wavetank.core.raft.log.StateSnapshot;

/**
 * A persisted snapshot.
 *
 * @param index the last log index that the snapshot covers
 * @param term the term of that index
 * @param peers the committed peer set
 * @param clusterSize the committed cluster size
 * @param state the state machine's state
 */
public record RaftSnapshot(long index, long term, long peers, int clusterSize, StateSnapshot state) {}
