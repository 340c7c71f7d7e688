package wavetank.sim.cluster.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.net.Impairment;

/** Links between servers and their clients, one direction each. What arrives over one that is cut waits until that is healed. */
public final class ClientLinks {
    /** One direction of all client connections of one server. */
    private static final class Direction {
        int cuts;
        final Deque<Runnable> waiting = new ArrayDeque<>();
    }

    private final SimCluster cluster;
    private Impairment impairment = Impairment.NONE;

    /** By server: to it, and from it. */
    private final List<Direction> inbound = new ArrayList<>();

    private final List<Direction> outbound = new ArrayList<>();

    public ClientLinks(SimCluster cluster) {
        this.cluster = cluster;
    }

    private static Direction direction(List<Direction> directions, int server) {
        while (directions.size() <= server) {
            directions.add(new Direction());
        }
        return directions.get(server);
    }

    private static void deliverOrHold(Direction direction, Runnable arrival) {
        if (direction.cuts > 0) {
            direction.waiting.add(arrival);
        } else {
            arrival.run();
        }
    }

    /** From now on that is wrong with all of them, in both directions. */
    public void impair(Impairment newImpairment) {
        impairment = newImpairment;
    }

    public Impairment impairment() {
        return impairment;
    }

    /** Something of a client has come as far as a server. */
    public void toServer(int server, Runnable arrival) {
        deliverOrHold(direction(inbound, server), arrival);
    }

    /** Something of a server has come as far as a client of its own. */
    public void fromServer(int server, Runnable arrival) {
        deliverOrHold(direction(outbound, server), arrival);
    }

    /** Whether one of them does not reach the other. */
    public boolean isCut(int server) {
        return direction(inbound, server).cuts > 0 || direction(outbound, server).cuts > 0;
    }

    public void cut(int server, boolean toServer) {
        direction(toServer ? inbound : outbound, server).cuts++;
    }

    /** Takes back one cut. */
    public void heal(int server, boolean toServer) {
        Direction direction = direction(toServer ? inbound : outbound, server);
        direction.cuts--;
        while (direction.cuts == 0 && !direction.waiting.isEmpty()) {
            cluster.loop().at(cluster.now(), direction.waiting.remove());
        }
    }

    /** That server's connections break: what was on its way is lost. */
    public void dropHeldMessages(int server) {
        direction(inbound, server).waiting.clear();
        direction(outbound, server).waiting.clear();
    }
}
