package wavetank.sim.cluster;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.SECOND;

import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.client.SubjectRouter;
import wavetank.sim.cluster.host.ServiceTimes;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.transport.ServerTransport;
import wavetank.sim.net.Link;
import wavetank.sim.net.LinkMatrix;

/** Opens and closes the connections between servers (routes and gateways), and notifies the processes at both ends. */
final class RouteManager {
    /** NATS {@code defaultRouteMaxPingInterval}, {@code gwMaxPingInterval}. */
    private static final long MAX_ROUTE_PING_INTERVAL = 30 * SECOND;

    private static final long MAX_GATEWAY_PING_INTERVAL = 15 * SECOND;

    private final MultiRaftRuntime runtime;
    private final LinkMatrix links;
    private final ServerTransport transport;
    private final SubjectRouter router;

    RouteManager(MultiRaftRuntime runtime, ServerTransport transport, SubjectRouter router) {
        this.runtime = runtime;
        this.links = runtime.links();
        this.transport = transport;
        this.router = router;
    }

    boolean isConnected(SimServer from, SimServer to) {
        return links.isConnected(from.index(), to.index());
    }

    /** Returns whether the link between two servers is cut in either direction. */
    boolean isCut(SimServer a, SimServer b) {
        return link(a, b).isCut() || link(b, a).isCut();
    }

    Link link(SimServer from, SimServer to) {
        return links.link(from.index(), to.index());
    }

    /** Connects two servers after the boot time, the dial time and {@code extraDelay} µs, unless one restarts. */
    void dial(SimServer a, SimServer b, long extraDelay) {
        int incarnationA = a.incarnation();
        int incarnationB = b.incarnation();
        long jitter = runtime.random()
                .below(
                        ServiceTimes.DIAL_JITTER,
                        RandomStream.TIMER_JITTER,
                        link(a, b).number(),
                        runtime.now(),
                        incarnationA);
        long delay = ServiceTimes.BOOT + extraDelay + ServiceTimes.DIAL_MIN + jitter;
        runtime.loop().at(runtime.now() + delay, () -> {
            if (a.incarnation() == incarnationA && b.incarnation() == incarnationB) {
                connect(a, b);
            }
        });
    }

    private void connect(SimServer a, SimServer b) {
        boolean unreachable = a.isPaused() || b.isPaused() || isCut(a, b);
        if (unreachable || !a.isRunning() || !b.isRunning() || isConnected(a, b)) {
            return;
        }
        runtime.linkController().setConnected(a.index(), b.index(), true);
        transport.onRouteConnected(a.index(), b.index());
        router.interestTable(a.index()).onRouteConnected(b.index());
        router.interestTable(b.index()).onRouteConnected(a.index());
        ServerProcess.runOn(a, process -> process.onRouteConnected(b));
        ServerProcess.runOn(b, process -> process.onRouteConnected(a));
    }

    /** Closes an open connection at both ends. In-flight messages are lost. */
    void reset(SimServer a, SimServer b) {
        if (isConnected(a, b)) {
            runtime.linkController().setConnected(a.index(), b.index(), false);
            ServerProcess.runOn(a, process -> process.onRouteDisconnected(b));
            ServerProcess.runOn(b, process -> process.onRouteDisconnected(a));
        }
    }

    /**
     * Closes the connection between a process that has ended and one of its peers.
     *
     * @param graceful whether the messages that the process has already written are still delivered
     */
    void closeAfterExit(SimServer ended, SimServer peer, boolean graceful) {
        if (graceful) {
            runtime.linkController().closeGracefully(ended.index(), peer.index());
        } else {
            runtime.linkController().setConnected(ended.index(), peer.index(), false);
        }
        ServerProcess.runOn(peer, process -> process.onRouteDisconnected(ended));
    }

    /** Returns the interval in µs at which one server pings another. */
    static long pingInterval(SimServer from, SimServer to) {
        boolean sameCluster = from.cluster().equals(to.cluster());
        return Math.min(
                from.spec().options().pingIntervalNanos() / NANOS_PER_MICRO,
                sameCluster ? MAX_ROUTE_PING_INTERVAL : MAX_GATEWAY_PING_INTERVAL);
    }

    /**
     * Returns the time in µs until {@code other} closes its connection to the first server as stale, if that server
     * stops responding now. The connection is closed when the ping timer fires for the third time (NATS
     * {@code processPingTimer}).
     */
    long timeUntilStale(SimServer unresponsive, SimServer other) {
        long interval = pingInterval(other, unresponsive);
        int linkNumber = link(other, unresponsive).number();
        return 2 * interval + runtime.random().below(interval, RandomStream.TIMER_JITTER, linkNumber, runtime.now(), 1);
    }
}
