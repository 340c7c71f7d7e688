package wavetank.sim.cluster.raft;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.kernel.Event;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.host.ServiceTimes;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.loop.WaitStage;

/**
 * Model of overloaded servers, which handle incoming messages one at a time with a fixed service time. Waiting messages
 * stay in the server's backlog, as during a pause. Timers are not delayed.
 */
public final class OverloadModel {
    /** One overload fault, compared by identity. {@code serviceTime} is in µs per message. */
    private static final class OverloadFault {
        final int server;
        final long serviceTime;

        OverloadFault(int server, long serviceTime) {
            this.server = server;
            this.serviceTime = serviceTime;
        }
    }

    private final MultiRaftRuntime runtime;

    /** Active faults in start order. A server's most recent one applies. */
    private final List<OverloadFault> active = new ArrayList<>();

    /** Service time in µs per message, by server; 0 if the server is not overloaded. */
    private final long[] serviceTime = new long[Host.MAX_HOSTS];

    /** Whether a server is working on the head of its backlog, by server. */
    private final boolean[] busy = new boolean[Host.MAX_HOSTS];

    OverloadModel(MultiRaftRuntime runtime) {
        this.runtime = runtime;
    }

    /** Multiplies the server's time per message by {@code factor}, and returns an action that ends the overload. */
    public Runnable begin(Host server, double factor) {
        OverloadFault fault =
                new OverloadFault(server.index(), Math.max(1, (long) (factor * ServiceTimes.HANDLE_MESSAGE)));
        active.add(fault);
        setServiceTime(server, fault.serviceTime);
        return () -> {
            active.remove(fault);
            active.stream()
                    .filter(remaining -> remaining.server == server.index())
                    .reduce((first, second) -> second)
                    .ifPresentOrElse(remaining -> setServiceTime(server, remaining.serviceTime), () -> end(server));
        };
    }

    private void setServiceTime(Host server, long micros) {
        runtime.unquiesceGroupsOn(server);
        serviceTime[server.index()] = micros;
        server.setOverloaded(true);
    }

    /** Restores normal speed and releases the backlog at once. */
    private void end(Host server) {
        serviceTime[server.index()] = 0;
        server.setOverloaded(false);
        if (!server.isPaused()) {
            runtime.releaseBacklog(server);
        }
    }

    /** Runs the action now, or queues it if the server is overloaded. */
    public void runOrQueue(Host server, Runnable action) {
        if (server.isOverloaded()) {
            enqueue(server, EventLoop.task(action));
        } else {
            action.run();
        }
    }

    /** Appends an event to the backlog of an overloaded server. */
    void enqueue(Host server, Event event) {
        server.addToBacklog(event);
        if (!busy[server.index()]) {
            startNext(server);
        }
    }

    private void startNext(Host server) {
        busy[server.index()] = true;
        runtime.loop().at(runtime.now() + serviceTime[server.index()], () -> finishCurrent(server));
    }

    private void finishCurrent(Host server) {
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
