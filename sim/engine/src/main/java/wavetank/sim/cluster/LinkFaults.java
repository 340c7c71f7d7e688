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

/** Faults of the network between servers; each is of one direction of one link. */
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

    /** Nothing arrives from one server at another: what is sent is lost, and sent again once the link is healed. */
    public void cut(SimServer from, SimServer to) {
        cut(from, to, true);
    }

    /** As {@link #cut}, but what is sent waits on the way, and arrives as soon as the link is healed. */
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

    /** Whichever way is cut, both ends wait in vain for answers to their pings. */
    private void closeIfStale(SimServer from, SimServer to, long since) {
        Link link = link(from, to);
        if (link.isCut() && link.cutSince() == since) {
            reset(from, to);
        }
    }

    /** How often one server pings another, µs. */
    public long pingInterval(SimServer from, SimServer to) {
        boolean sameCluster = from.cluster().equals(to.cluster());
        return Math.min(
                from.spec().options().pingIntervalNanos() / NANOS_PER_MICRO, sameCluster ? ROUTE_PING : GATEWAY_PING);
    }

    /** When the other end closes a connection that is silent from now on: at the third ping timer (NATS {@code processPingTimer}). */
    long staleAfter(SimServer silent, SimServer other) {
        long interval = pingInterval(other, silent);
        int number = link(other, silent).number();
        return 2 * interval + cluster.random().below(interval, RandomStream.TICKER, number, cluster.now(), 1);
    }

    /** The connection between two servers is closed at both ends; what is on its way is lost. */
    public void reset(SimServer a, SimServer b) {
        if (cluster.isConnected(a, b)) {
            cluster.disconnect(a, b);
        }
    }

    /** Takes back one cut or clog of that link; servers that have lost their connection dial again. */
    public void heal(SimServer from, SimServer to) {
        runtime.linkController().heal(from.index(), to.index());
        redial(from, to);
    }

    /** Servers that have lost their connection dial again, if there is a way. */
    public void redial(SimServer from, SimServer to) {
        boolean disconnected = from.isRunning() && to.isRunning() && !cluster.isConnected(from, to);
        if (disconnected && !isCut(from, to)) {
            cluster.dial(from, to);
        }
    }

    /** Whether two servers cannot talk to each other, whichever way is cut. */
    public boolean isCut(SimServer a, SimServer b) {
        return link(a, b).isCut() || link(b, a).isCut();
    }

    /** A server's clients do not reach it, or it does not reach them; what is sent waits until {@link #healClients}. */
    public void cutClients(SimServer server, boolean toServer) {
        cluster.clientLinks().cut(server.index(), toServer);
    }

    /** Takes back one cut between a server and its clients. */
    public void healClients(SimServer server, boolean toServer) {
        cluster.clientLinks().heal(server.index(), toServer);
    }

    /** The connections of a server's clients are closed at both ends. */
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

    /** What is wrong with a link, latency apart. */
    public Impairment impairment(SimServer from, SimServer to) {
        return link(from, to).impairment();
    }

    public void impair(SimServer from, SimServer to, Impairment impairment) {
        runtime.linkController().impair(from.index(), to.index(), impairment);
    }

    /** From now on RAFT messages are datagrams: each may be lost, come twice or overtake others, by what is wrong with its link. */
    public void useDatagrams() {
        runtime.setOrderedDelivery(false);
    }

    /** Sets which messages that are not RAFT's never arrive; null: all do. */
    public void setServiceMessageFilter(@Nullable ServiceMessageFilter filter) {
        messageFilter = filter;
    }

    public boolean isDropped(ServiceMessageFilter.Kind kind, int from, int to) {
        ServiceMessageFilter filter = messageFilter;
        return filter != null && filter.shouldDrop(kind, from, to);
    }

    /** Sets which RAFT messages never arrive; null: all do. */
    public void setRaftMessageFilter(@Nullable RaftMessageFilter filter) {
        runtime.setMessageFilter(filter);
    }
}
