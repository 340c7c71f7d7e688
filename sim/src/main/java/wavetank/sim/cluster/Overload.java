package wavetank.sim.cluster;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.kernel.Event;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.loop.Waited;

/**
 * Servers with too much to do: they take what comes one thing after the other, each in its time. What has to wait is in the server's backlog, as while it is paused; timers
 * run out as ever.
 */
public final class Overload {
    /** What one cause makes of a server; equal to itself only. {@code each}: µs that each thing takes. */
    private static final class Load {
        final int server;
        final long each;

        Load(int server, long each) {
            this.server = server;
            this.each = each;
        }
    }

    private final Groups groups;

    /** In the order in which they came: the last one of a server counts. */
    private final List<Load> inForce = new ArrayList<>();

    /** By server: µs that each thing takes; 0 = too little to count. */
    private final long[] each = new long[SimCluster.MAX_SERVERS];

    /** By server: whether it is at work on the first thing that waits. */
    private final boolean[] busy = new boolean[SimCluster.MAX_SERVERS];

    Overload(Groups groups) {
        this.groups = groups;
    }

    /** From now on, all that this server does takes it {@code factor} times as long, until what is returned is run. */
    public Runnable begin(SimServer server, double factor) {
        Load load = new Load(server.index(), Math.max(1, (long) (factor * ServiceTimes.HANDLED_MESSAGE)));
        inForce.add(load);
        slow(server, load.each);
        return () -> {
            inForce.remove(load);
            inForce.stream()
                    .filter(left -> left.server == server.index())
                    .reduce((first, second) -> second)
                    .ifPresentOrElse(left -> slow(server, left.each), () -> end(server));
        };
    }

    private void slow(SimServer server, long micros) {
        groups.disturb(server);
        each[server.index()] = micros;
        server.overload(true);
    }

    /** It is as fast as others again, and has done in a moment what still waits. */
    private void end(SimServer server) {
        each[server.index()] = 0;
        server.overload(false);
        if (!server.isPaused()) {
            groups.wakeUp(server);
        }
    }

    /** The server does that at once, unless it is overloaded. */
    void inTurn(SimServer server, Runnable action) {
        if (server.isOverloaded()) {
            queue(server, EventLoop.task(action));
        } else {
            action.run();
        }
    }

    /** Something has come to an overloaded server, and waits for its turn. */
    void queue(SimServer server, Event event) {
        server.backlog(event);
        if (!busy[server.index()]) {
            work(server);
        }
    }

    private void work(SimServer server) {
        busy[server.index()] = true;
        groups.loop().at(groups.now() + each[server.index()], () -> done(server));
    }

    private void done(SimServer server) {
        busy[server.index()] = false;
        Event first = server.isPaused() ? null : server.takeFromBacklog();
        if (first instanceof Flight m) {
            groups.takeIn(m);
        } else if (first != null) {
            groups.loop().release(first, groups.now(), Waited.IN_SERVER);
        }
        if (first != null && server.isOverloaded() && server.hasBacklog()) {
            work(server);
        }
    }
}
