package wavetank.sim.cluster;

import org.jspecify.annotations.Nullable;
import wavetank.sim.net.Link;

/** A group's share of a link: the way from one of its seats to another, with all that a message needs for it at hand. It outlives the members at its ends. */
final class Lane {
    final Group group;
    final Link link;

    /** The servers at its ends. */
    final byte from;

    final byte to;

    /** The member at its end, if one runs. */
    @Nullable
    GroupMember receiver;

    /** The next one from the same seat. */
    @Nullable
    Lane next;

    /** What the draws of its delays have in common. */
    private final long draws;

    /** When its last message arrives: none overtakes it. */
    private long lastArrival;

    Lane(Group group, int from, int to, Link link) {
        this.group = group;
        this.link = link;
        this.from = (byte) from;
        this.to = (byte) to;
        this.receiver = group.member(to);
        this.draws = group.draws(link);
    }

    /** Whether a message that is sent now finds somebody. */
    boolean isOpen() {
        return receiver != null && receiver.isMade() && link.isConnected();
    }

    /** When a message arrives that leaves then, if nothing holds it up. */
    long arrival(long departure) {
        return departure + link.delay(draws, departure);
    }

    /** When a message arrives that would at that time: not before the one that was sent before it. */
    long inOrder(long arrival) {
        // The greater of the two, without a branch that chance decides.
        long early = arrival - lastArrival;
        lastArrival = arrival - (early & early >> 63);
        return lastArrival;
    }

    /** Its connection is another one now: what was sent on the last one holds up nothing. */
    void reconnected() {
        lastArrival = 0;
    }
}
