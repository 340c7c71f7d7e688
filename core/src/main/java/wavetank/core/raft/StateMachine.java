package wavetank.core.raft;

import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.RaftSnapshot;

/** The layer above one node (NATS: the monitor of the meta group, a stream or a consumer). */
public interface StateMachine {
    /** The entries of that index are committed; indices come in order, each once. */
    void apply(long now, long index, EntryBatch entries);

    /** That state replaces what has been applied; the next {@link #apply} goes on behind its index. */
    void applySnapshot(long now, RaftSnapshot snapshot);

    /** This node is now the announced leader of {@code term}, or is not (any more). Only the newest of several changes is told. */
    void onLeadershipChange(long now, boolean leader, long term);

    /** What was on disk has been applied. */
    void onRecovered(long now);

    /** A catch-up moves this node from now on, or has ended. */
    default void onCatchupChange(long now, boolean active) {}

    /** The node has closed itself for good. */
    default void onClosed(long now) {}
}
