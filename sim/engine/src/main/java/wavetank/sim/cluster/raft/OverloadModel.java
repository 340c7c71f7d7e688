package wavetank.sim.cluster.raft;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.kernel.Event;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.host.ServiceTimes;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.loop.WaitStage;

/**
 * Servers with too much to do: they take what comes one thing after the other, each in its time. What has to wait is in the server's backlog, as while it is paused; timers
 * run out as ever.
 */
public final class OverloadModel {
    /** What one cause makes of a server; equal to itself only. {@code serviceTime}: µs that each thing takes. */
    private static final class Load {
        final int server;
        final long serviceTime;

        Load(int server, long serviceTime) {
            this.server = server;
            this.serviceTime = serviceTime;
        }
    }

    private final MultiRaftRuntime runtime;

    /** In the order in which they came: the last one of a server counts. */
    private final List<Load> active = new ArrayList<>();

    /** By server: µs that each thing takes; 0 = too little to count. */
    private final long[] serviceTime = new long[SimCluster.MAX_SERVERS];

    /** By server: whether it is at work on the first thing that waits. */
    private final boolean[] busy = new boolean[SimCluster.MAX_SERVERS];

    OverloadModel(MultiRaftRuntime runtime) {
        this.runtime = runtime;
    }

    /** From now on, all that this server does takes it {@code factor} times as long, until what is returned is run. */
    public Runnable begin(SimServer server, double factor) {
        Load load = new Load(server.index(), Math.max(1, (long) (factor * ServiceTimes.HANDLE_MESSAGE)));
        active.add(load);
        setServiceTime(server, load.serviceTime);
        return () -> {
            active.remove(load);
            active.stream()
                    .filter(remaining -> remaining.server == server.index())
                    .reduce((first, second) -> second)
                    .ifPresentOrElse(remaining -> setServiceTime(server, remaining.serviceTime), () -> end(server));
        };
    }

    private void setServiceTime(SimServer server, long micros) {
        runtime.unquiesceGroupsOn(server);
        serviceTime[server.index()] = micros;
        server.setOverloaded(true);
    }

    /** It is as fast as others again, and has done in a moment what still waits. */
    private void end(SimServer server) {
        serviceTime[server.index()] = 0;
        server.setOverloaded(false);
        if (!server.isPaused()) {
            runtime.releaseBacklog(server);
        }
    }

    /** The server does that at once, unless it is overloaded. */
    public void runOrQueue(SimServer server, Runnable action) {
        if (server.isOverloaded()) {
            enqueue(server, EventLoop.task(action));
        } else {
            action.run();
        }
    }

    /** Something has come to an overloaded server, and waits for its turn. */
    void enqueue(SimServer server, Event event) {
        server.addToBacklog(event);
        if (!busy[server.index()]) {
            startNext(server);
        }
    }

    private void startNext(SimServer server) {
        busy[server.index()] = true;
        runtime.loop().at(runtime.now() + serviceTime[server.index()], () -> finishCurrent(server));
    }

    private void finishCurrent(SimServer server) {
        busy[server.index()] = false;
        Event first = server.isPaused() ? null : server.pollBacklog();
        if (first instanceof InFlightMessage m) {
            runtime.accept(m);
        } else if (first != null) {
            runtime.loop().release(first, runtime.now(), WaitStage.IN_SERVER);
        }
        if (first != null && server.isOverloaded() && server.hasBacklog()) {
            startNext(server);
        }
    }
}
