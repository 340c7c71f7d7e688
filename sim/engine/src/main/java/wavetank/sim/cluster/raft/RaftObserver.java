package wavetank.sim.cluster.raft;

import wavetank.core.raft.Message;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.sim.cluster.host.HostObserver;

/** Receives the events of all Raft groups. Times are virtual µs, and servers are identified by index. */
public interface RaftObserver extends HostObserver {
    /** An observer that ignores all events. */
    RaftObserver NONE = new RaftObserver() {
        @Override
        public boolean observesHeartbeats() {
            return false;
        }
    };

    /**
     * Returns whether {@link #onRaftMessage} and {@link #afterStep} must also be called for the heartbeats of idle
     * groups. If not, the simulator may skip those heartbeats.
     */
    default boolean observesHeartbeats() {
        return true;
    }

    /** Called when a member's state machine is notified that it is, or is no longer, the leader in {@code term}. */
    default void onLeadershipChange(long now, String group, int server, boolean leader, long term) {}

    /** Called before a member applies the committed entries at {@code index} to its state machine. */
    default void beforeApply(
            long now, String group, RaftView view, long index, EntryBatch entries, StateMachine stateMachine) {}

    /** Called after a member has handled an event and all work that it triggered. */
    default void afterStep(long now, String group, RaftView view) {}

    /** Called after all of a server's storage for the group was deleted or wiped. */
    default void onStorageDeleted(String group, int server) {}

    /** Called when a server loses stored data of the group. After a wipe, {@link #onStorageDeleted} follows. */
    default void onStorageLoss(String group, int server, StorageLoss loss) {}

    /**
     * Called before a Raft message is handled by its receiver. The message is pooled and valid only during this call.
     */
    default void onRaftMessage(long now, String group, Message message) {}
}
