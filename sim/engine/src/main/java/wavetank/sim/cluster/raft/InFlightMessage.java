package wavetank.sim.cluster.raft;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.Message;

/** A pooled Raft message together with its delivery state. */
final class InFlightMessage extends Message {
    /** Value of {@code connection} once the message has left the link and is in the receiver's socket buffer. */
    static final int RECEIVED = -1;

    /** Value of {@code connection} once the receiving server has queued the message for the Raft node. */
    static final int AT_NODE = -2;

    /**
     * The channel that carries the message. The message is delivered to whichever member is running on the receiving
     * server when it arrives.
     */
    PeerChannel channel;

    /** Next message in the pool's free list. */
    @Nullable
    InFlightMessage nextFree;

    @SuppressWarnings("NullAway.Init") // the channel is set by addressTo()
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
