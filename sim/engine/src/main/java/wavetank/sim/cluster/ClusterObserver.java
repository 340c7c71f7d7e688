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

/** Who watches the cluster: the trace, the story of a run, checkers. It changes nothing. */
public interface ClusterObserver {
    /** Nobody. */
    ClusterObserver NONE = new ClusterObserver() {
        @Override
        public boolean observesHeartbeats() {
            return false;
        }

        @Override
        public boolean mindsOrder() {
            return false;
        }
    };

    /**
     * Whether {@link #onRaftMessage} and {@link #afterStep} must be called for heartbeats of groups at rest, too, which change nothing but times; if
     * not, they may be skipped.
     */
    default boolean observesHeartbeats() {
        return true;
    }

    /**
     * Whether what happens in different groups must be told in the order in which it happens; if not, one group may be told of up to a time after
     * the other.
     */
    default boolean mindsOrder() {
        return true;
    }

    /** A member of a group was told that it leads in that term, or that it does not lead. */
    default void onLeadershipChange(long now, String group, int server, boolean leader, long term) {}

    /** A member of a group is about to apply what is committed at that index; {@code stateMachine}: the replica above it. */
    default void beforeApply(
            long now, String group, RaftView view, long index, EntryBatch entries, StateMachine stateMachine) {}

    /** A member of a group has taken an event, and all that followed has been done. */
    default void afterStep(long now, String group, RaftView view) {}

    /** All that a server had stored of a group is gone: deleted, or wiped. */
    default void onStorageDeleted(String group, int server) {}

    /** A server loses something that it had stored of a group; when all is wiped, {@link #onStorageDeleted} follows. */
    default void onStorageLoss(String group, int server, StorageLoss loss) {}

    /** A RAFT message is about to be taken by its receiver; the cell is valid during this call only. */
    default void onRaftMessage(long now, String group, Message message) {}

    /** A server wrote a line to its log. */
    default void onLog(long now, String server, LogLevel level, String line) {}

    /** A client sends something on that subject. */
    default void onClientSend(long now, String user, String subject) {}

    /** A client sends a message or a request. {@code request}: its number on the connection; 0 = it wants no answer. */
    default void onRequest(
            long now, SimClient client, long request, String subject, Headers headers, Payload payload) {}

    /** An answer of that server reaches its client. */
    default void onResponse(long now, SimClient client, long request, int server, ApiResponse response) {}

    /** A message, or a status, of that server reaches the client that has asked for it. */
    default void onDeliveryReceived(long now, SimClient client, long request, int server, Delivery message) {}

    /** A server sends the acknowledgment of a message that was published; {@code account}: its client's. */
    default void onPubAckSent(long now, int server, String account, Inbox to, ApiResponse.PubAck ack) {}

    /** A server has looked for the message that a client asks for, and is about to answer. */
    default void onMessageLookup(long now, int server, Inbox to) {}

    /** A server gives out a message of a consumer, or a status, to a client of that account. */
    default void onDeliverySent(long now, int server, String account, Delivery message) {}

    /** A server changed its state. */
    default void onServerStateChange(long now, int server, ServerState state) {}
}
