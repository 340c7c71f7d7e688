package wavetank.sim.cluster.raft;

import org.jspecify.annotations.Nullable;
import wavetank.sim.net.Link;

/** A group's share of a link: the way from one of its seats to another, with all that a message needs for it at hand. It outlives the members at its ends. */
final class PeerChannel {
    final SimGroup group;
    final Link link;

    /** The servers at its ends. */
    final byte from;

    final byte to;

    /** The member at its end, if one runs. */
    @Nullable
    GroupMember receiver;

    /** The next one from the same seat. */
    @Nullable
    PeerChannel next;

    /** What the draws of its delays have in common. */
    private final long latencyStream;

    /** When its last message arrives: none overtakes it. */
    private long lastArrival;

    PeerChannel(SimGroup group, int from, int to, Link link) {
        this.group = group;
        this.link = link;
        this.from = (byte) from;
        this.to = (byte) to;
        this.receiver = group.member(to);
        this.latencyStream = group.latencyStream(link);
    }

    /** Whether a message that is sent now finds somebody. */
    boolean isOpen() {
        return receiver != null && receiver.hasFiles() && link.isConnected();
    }

    /** When a message arrives that leaves then, if nothing holds it up. */
    long arrivalTime(long departure) {
        return departure + link.delay(latencyStream, departure);
    }

    /** When a message arrives that would at that time: not before the one that was sent before it. */
    long orderedArrival(long arrival) {
        // The greater of the two, without a branch that chance decides.
        long difference = arrival - lastArrival;
        lastArrival = arrival - (difference & difference >> 63);
        return lastArrival;
    }

    /** Its connection is another one now: what was sent on the last one holds up nothing. */
    void onReconnect() {
        lastArrival = 0;
    }
}
