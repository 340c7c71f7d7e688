package wavetank.core.raft;

import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.RaftSnapshot;

/**
 * The replicated state machine of one node (in NATS, the monitor goroutine of the meta group, a stream or a consumer).
 * The {@code now} arguments are virtual µs.
 */
public interface StateMachine {
    /** Applies the committed entries at {@code index}. Called once per index, in order. */
    void apply(long now, long index, EntryBatch entries);

    /** Replaces the state with a snapshot. The next {@link #apply} continues after the snapshot's index. */
    void applySnapshot(long now, RaftSnapshot snapshot);

    /**
     * Called when this node has been elected in {@code term} and has processed the first entry of that term, or when it
     * learns that it is not the leader. If one input to the node causes several changes, only the last is reported.
     */
    void onLeadershipChange(long now, boolean leader, long term);

    /** Called when the persisted snapshot and committed log entries have been applied after a start. */
    void onRecovered(long now);

    /** Called when a catch-up starts to deliver data, and when it ends. */
    default void onCatchupChange(long now, boolean active) {}

    /** Called when the node has closed itself permanently. */
    default void onClosed(long now) {}
}
