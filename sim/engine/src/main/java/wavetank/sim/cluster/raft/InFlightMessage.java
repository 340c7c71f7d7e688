package wavetank.sim.cluster.raft;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.Message;

/** A pooled Raft message together with its delivery state. */
final class InFlightMessage extends Message {
    /**
     * Values that replace the connection number once the message has left the link: RECEIVED if it is in the receiver's
     * socket buffer, AT_NODE if the server has queued it for the node.
     */
    static final int RECEIVED = -1;

    static final int AT_NODE = -2;

    /**
     * The channel that carries the message. The member that is the channel's receiver at arrival time gets the message.
     */
    PeerChannel channel;

    /** Next message in the pool's free list. */
    @Nullable
    InFlightMessage nextFree;

    @SuppressWarnings("NullAway.Init") // the channel is set by address()
    InFlightMessage() {}

    /** Addresses the message to the current connection of the channel. */
    void addressTo(PeerChannel target) {
        channel = target;
        group = target.group.id;
        from = target.from;
        to = target.to;
        connection = target.link.connectionNumber();
    }

    boolean isOnLink() {
        return connection >= 0;
    }

    /** Returns whether the connection that carries the message has been closed. */
    boolean isConnectionClosed() {
        return isOnLink() && connection != channel.link.connectionNumber();
    }

    /** Copies the content, arrival time and channel of another message. */
    void copyFrom(InFlightMessage other) {
        copy(other);
        time = other.time;
        channel = other.channel;
    }
}
