package wavetank.sim.cluster.raft;

import org.jspecify.annotations.Nullable;
import wavetank.core.raft.Message;

/** A RAFT message under way, or a cell of the pool for one. */
final class InFlightMessage extends Message {
    /** In place of its connection, which no longer matters: the receiver's kernel has taken it; the server has, too, and queued it for the node. */
    static final int RECEIVED = -1;

    static final int AT_NODE = -2;

    /** What it travels on. Whoever is at its end when it arrives takes it. */
    PeerChannel channel;

    /** The next cell of the pool, while it is one. */
    @Nullable
    InFlightMessage nextFree;

    @SuppressWarnings("NullAway.Init") // a cell of the pool has none until it is addressed
    InFlightMessage() {}

    /** It travels on the present connection of that lane. */
    void address(PeerChannel target) {
        channel = target;
        group = target.group.id;
        from = target.from;
        to = target.to;
        connection = target.link.connection();
    }

    boolean isOnLink() {
        return connection >= 0;
    }

    /** Whether the connection that it travels on has been closed. */
    boolean isConnectionClosed() {
        return isOnLink() && connection != channel.link.connection();
    }

    /** Says the same as another one, and goes the same way. */
    void duplicate(InFlightMessage other) {
        copy(other);
        time = other.time;
        channel = other.channel;
    }
}
