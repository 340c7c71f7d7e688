package wavetank.sim.cluster.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Impairment;

/**
 * Fault state of the links between servers and their clients. A message that arrives over a cut link is held until the
 * link is healed.
 */
public final class ClientLinks {
    /** One direction of all client connections of one server. */
    private static final class Direction {
        int cuts;
        final Deque<Runnable> heldMessages = new ArrayDeque<>();
    }

    private final EventLoop loop;
    private Impairment impairment = Impairment.NONE;

    /** The links to and from each server, by server index. */
    private final List<Direction> inbound = new ArrayList<>();

    private final List<Direction> outbound = new ArrayList<>();

    public ClientLinks(EventLoop loop) {
        this.loop = loop;
    }

    private static Direction direction(List<Direction> directions, int server) {
        while (directions.size() <= server) {
            directions.add(new Direction());
        }
        return directions.get(server);
    }

    private static void deliverOrHold(Direction direction, Runnable arrival) {
        if (direction.cuts > 0) {
            direction.heldMessages.add(arrival);
        } else {
            arrival.run();
        }
    }

    /** Applies the impairment to all client links, in both directions. */
    public void impair(Impairment newImpairment) {
        impairment = newImpairment;
    }

    public Impairment impairment() {
        return impairment;
    }

    /** Runs {@code arrival} for a message from a client, or holds it while the link to the server is cut. */
    public void toServer(int server, Runnable arrival) {
        deliverOrHold(direction(inbound, server), arrival);
    }

    /** Runs {@code arrival} for a message to a client, or holds it while the link from the server is cut. */
    public void fromServer(int server, Runnable arrival) {
        deliverOrHold(direction(outbound, server), arrival);
    }

    /** Returns whether the server's client links are cut in either direction. */
    public boolean isCut(int server) {
        return direction(inbound, server).cuts > 0 || direction(outbound, server).cuts > 0;
    }

    /**
     * Cuts one direction of the server's client links. Cuts are counted, so each one needs its own call to
     * {@link #heal}.
     */
    public void cut(int server, boolean toServer) {
        direction(toServer ? inbound : outbound, server).cuts++;
    }

    /**
     * Reverts one call to {@link #cut}. Once no cut remains in this direction, the held messages are delivered in
     * order.
     */
    public void heal(int server, boolean toServer) {
        Direction direction = direction(toServer ? inbound : outbound, server);
        direction.cuts--;
        while (direction.cuts == 0 && !direction.heldMessages.isEmpty()) {
            loop.at(loop.now(), direction.heldMessages.remove());
        }
    }

    /** Drops the held messages of a server whose client connections have closed. */
    public void dropHeldMessages(int server) {
        direction(inbound, server).heldMessages.clear();
        direction(outbound, server).heldMessages.clear();
    }
}
