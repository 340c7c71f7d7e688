package wavetank.sim.cluster;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.RaftMessageFilter;
import wavetank.sim.cluster.transport.ServiceMessageFilter;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Latency;
import wavetank.sim.net.Link;

/** Injects network faults. A fault between servers applies to one direction of one link. */
public final class LinkFaults {
    /** NATS {@code defaultRouteMaxPingInterval}, {@code gwMaxPingInterval}. */
    private static final long ROUTE_PING = 30 * SECOND;

    private static final long GATEWAY_PING = 15 * SECOND;

    private final SimCluster cluster;
    private final MultiRaftRuntime runtime;
    private @Nullable ServiceMessageFilter messageFilter;

    LinkFaults(SimCluster cluster, MultiRaftRuntime runtime) {
        this.cluster = cluster;
        this.runtime = runtime;
    }

    private Link link(SimServer from, SimServer to) {
        return cluster.links().link(from.index(), to.index());
    }

    /** Cuts the link from one server to another. Messages are dropped, and retransmitted after the link is healed. */
    public void cut(SimServer from, SimServer to) {
        cut(from, to, true);
    }

    /** Like {@link #cut}, but messages are only delayed and arrive as soon as the link is healed. */
    public void clog(SimServer from, SimServer to) {
        cut(from, to, false);
    }

    private void cut(SimServer from, SimServer to, boolean dropsMessages) {
        boolean newlyCut = !link(from, to).isCut();
        runtime.linkController().cut(from.index(), to.index(), dropsMessages);
        if (newlyCut) {
            long since = cluster.now();
            cluster.loop().at(since + staleAfter(from, to), () -> closeIfStale(from, to, since));
        }
    }

    /**
     * Closes the connection if the same cut is still active. A cut in either direction leaves the pings of both ends
     * without a response.
     */
    private void closeIfStale(SimServer from, SimServer to, long since) {
        Link link = link(from, to);
        if (link.isCut() && link.cutSince() == since) {
            reset(from, to);
        }
    }

    /** Returns the interval in µs at which one server pings another. */
    public long pingInterval(SimServer from, SimServer to) {
        boolean sameCluster = from.cluster().equals(to.cluster());
        return Math.min(
                from.spec().options().pingIntervalNanos() / NANOS_PER_MICRO, sameCluster ? ROUTE_PING : GATEWAY_PING);
    }

    /**
     * Returns the time in µs until {@code other} closes a connection that goes silent now, which happens on the third
     * ping timer (NATS {@code processPingTimer}).
     */
    long staleAfter(SimServer silent, SimServer other) {
        long interval = pingInterval(other, silent);
        int number = link(other, silent).number();
        return 2 * interval + cluster.random().below(interval, RandomStream.TICKER, number, cluster.now(), 1);
    }

    /** Closes the connection between two servers at both ends. In-flight messages are lost. */
    public void reset(SimServer a, SimServer b) {
        if (cluster.isConnected(a, b)) {
            cluster.disconnect(a, b);
        }
    }

    /** Removes one cut or clog from the link. Disconnected servers then reconnect. */
    public void heal(SimServer from, SimServer to) {
        runtime.linkController().heal(from.index(), to.index());
        redial(from, to);
    }

    /** Reconnects two running, disconnected servers unless their link is cut. */
    public void redial(SimServer from, SimServer to) {
        boolean disconnected = from.isRunning() && to.isRunning() && !cluster.isConnected(from, to);
        if (disconnected && !isCut(from, to)) {
            cluster.dial(from, to);
        }
    }

    /** Returns whether the link between two servers is cut in either direction. */
    public boolean isCut(SimServer a, SimServer b) {
        return link(a, b).isCut() || link(b, a).isCut();
    }

    /** Cuts one direction between a server and its clients. Messages are held until {@link #healClients}. */
    public void cutClients(SimServer server, boolean toServer) {
        cluster.clientLinks().cut(server.index(), toServer);
    }

    /** Removes one cut between a server and its clients. */
    public void healClients(SimServer server, boolean toServer) {
        cluster.clientLinks().heal(server.index(), toServer);
    }

    /** Closes all client connections of the server at both ends. */
    public void resetClients(SimServer server) {
        List.copyOf(cluster.clientsOf(server)).forEach(client -> cluster.dropClient(client, "Read Error"));
        cluster.clientLinks().dropHeldMessages(server.index());
    }

    public Latency latency(SimServer from, SimServer to) {
        return link(from, to).latency();
    }

    public void setLatency(SimServer from, SimServer to, Latency latency) {
        runtime.linkController().setLatency(from.index(), to.index(), latency);
    }

    /** Returns the link's current impairment. */
    public Impairment impairment(SimServer from, SimServer to) {
        return link(from, to).impairment();
    }

    public void impair(SimServer from, SimServer to, Impairment impairment) {
        runtime.linkController().impair(from.index(), to.index(), impairment);
    }

    /**
     * Sends Raft messages as datagrams from now on. Depending on the link's impairment, each may be lost, duplicated or
     * reordered.
     */
    public void useDatagrams() {
        runtime.setOrderedDelivery(false);
    }

    /** Sets the filter that drops non-Raft messages; null removes it. */
    public void setServiceMessageFilter(@Nullable ServiceMessageFilter filter) {
        messageFilter = filter;
    }

    public boolean isDropped(ServiceMessageFilter.Kind kind, int from, int to) {
        ServiceMessageFilter filter = messageFilter;
        return filter != null && filter.shouldDrop(kind, from, to);
    }

    /** Sets the filter that drops Raft messages; null removes it. */
    public void setRaftMessageFilter(@Nullable RaftMessageFilter filter) {
        runtime.setMessageFilter(filter);
    }
}
