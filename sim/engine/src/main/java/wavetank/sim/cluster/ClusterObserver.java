package wavetank.sim.cluster;

import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.cluster.raft.StorageLoss;

/**
 * Receives the events of a simulated cluster; implemented by traces, event logs and invariant checkers.
 *
 * <p>An observer must not change the simulation. Times are virtual µs, and servers are identified by index.
 */
public interface ClusterObserver {
    /** An observer that ignores all events. */
    ClusterObserver NONE = new ClusterObserver() {
        @Override
        public boolean observesHeartbeats() {
            return false;
        }
    };

    /**
     * Returns whether {@link #onRaftMessage} and {@link #afterStep} must also be called for the heartbeats of idle groups. If
     * not, those groups may be quiesced.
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

    /** Called when a server writes a log line. */
    default void onLog(long now, String server, LogLevel level, String line) {}

    /** Called when a client sends a message on the subject. */
    default void onClientSend(long now, String user, String subject) {}

    /**
     * Called when a client sends a message.
     *
     * @param request the request number on the connection; 0 if no response is expected
     */
    default void onRequest(
            long now, SimClient client, long request, String subject, Headers headers, Payload payload) {}

    /** Called when a response from {@code server} reaches the client. */
    default void onResponse(long now, SimClient client, long request, int server, ApiResponse response) {}

    /** Called when a message or status from {@code server} reaches the client that requested it. */
    default void onDeliveryReceived(long now, SimClient client, long request, int server, Delivery message) {}

    /**
     * Called when a server sends a PubAck.
     *
     * @param account the publisher's account
     */
    default void onPubAckSent(long now, int server, String account, Inbox to, ApiResponse.PubAck ack) {}

    /** Called when a server has looked up a requested message and is about to respond. */
    default void onMessageLookup(long now, int server, Inbox to) {}

    /** Called when a server delivers a consumer's message or status to a client of {@code account}. */
    default void onDeliverySent(long now, int server, String account, Delivery message) {}

    /** Called after a server has changed its state. */
    default void onServerStateChange(long now, int server, ServerState state) {}
}
