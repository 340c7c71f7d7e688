package wavetank.sim.cluster.raft;

import org.jspecify.annotations.Nullable;
import wavetank.sim.net.Link;

/**
 * One Raft group's channel from one server to another. It caches everything needed to send a message, and remains valid
 * when the members on those servers stop or restart.
 */
final class PeerChannel {
    final SimGroup group;
    final Link link;

    /** Indexes of the sending and the receiving server. */
    final byte from;

    final byte to;

    /** The running member on the receiving server, or null. */
    @Nullable
    GroupMember receiver;

    /** Next channel from the same sender. */
    @Nullable
    PeerChannel next;

    /** Random stream for message delays. */
    private final long latencyStream;

    /** Arrival time of the last message, which no later message may overtake. */
    private long lastArrival;

    PeerChannel(SimGroup group, int from, int to, Link link) {
        this.group = group;
        this.link = link;
        this.from = (byte) from;
        this.to = (byte) to;
        this.receiver = group.member(to);
        this.latencyStream = group.latencyStream(link);
    }

    /** Returns whether a message sent now has a connected receiver. */
    boolean isOpen() {
        return receiver != null && receiver.hasFiles() && link.isConnected();
    }

    /** Returns the unimpaired arrival time of a message that leaves at {@code departure}. */
    long arrivalTime(long departure) {
        return departure + link.delay(latencyStream, departure);
    }

    /** Returns {@code arrival}, delayed if necessary so that the message does not overtake an earlier one. */
    long orderedArrival(long arrival) {
        // Branch-free max(): the comparison is random and would often be mispredicted.
        long difference = arrival - lastArrival;
        lastArrival = arrival - (difference & difference >> 63);
        return lastArrival;
    }

    /** Resets ordering, so that messages on the previous connection do not delay new ones. */
    void onReconnect() {
        lastArrival = 0;
    }
}
