package wavetank.sim.cluster;

import org.jspecify.annotations.Nullable;
import wavetank.sim.cluster.client.ClientLinks;
import wavetank.sim.cluster.client.ClientRegistry;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.RaftMessageFilter;
import wavetank.sim.cluster.transport.ServerTransport;
import wavetank.sim.cluster.transport.ServiceMessageFilter;
import wavetank.sim.net.Impairment;
import wavetank.sim.net.Latency;
import wavetank.sim.net.Link;

/** Injects network faults. A fault between servers applies to one direction of one link. */
public final class LinkFaults {

    private final MultiRaftRuntime runtime;
    private final RouteManager routes;
    private final ServerTransport transport;
    private final ClientLinks clientLinks;
    private final ClientRegistry clients;

    LinkFaults(
            MultiRaftRuntime runtime,
            RouteManager routes,
            ServerTransport transport,
            ClientLinks clientLinks,
            ClientRegistry clients) {
        this.runtime = runtime;
        this.routes = routes;
        this.transport = transport;
        this.clientLinks = clientLinks;
        this.clients = clients;
    }

    /** Cuts the link from one server to another. Messages are dropped, and retransmitted after the link is healed. */
    public void cut(SimServer from, SimServer to) {
        cut(from, to, true);
    }

    /**
     * Stalls the link from one server to another. Unlike with {@link #cut}, messages are not dropped: they are held and
     * arrive as soon as the link is healed.
     */
    public void clog(SimServer from, SimServer to) {
        cut(from, to, false);
    }

    private void cut(SimServer from, SimServer to, boolean dropsMessages) {
        boolean newlyCut = !routes.link(from, to).isCut();
        runtime.linkController().cut(from.index(), to.index(), dropsMessages);
        if (newlyCut) {
            long since = runtime.now();
            runtime.loop().at(since + routes.timeUntilStale(from, to), () -> closeIfStale(from, to, since));
        }
    }

    /**
     * Closes the connection as stale if the cut that began at {@code since} is still active. A cut in one direction is
     * enough, because it blocks one server's pings and its responses to the other server's pings.
     */
    private void closeIfStale(SimServer from, SimServer to, long since) {
        Link link = routes.link(from, to);
        if (link.isCut() && link.cutStartTime() == since) {
            reset(from, to);
        }
    }

    /** Returns the interval in µs at which one server pings another. */
    public long pingInterval(SimServer from, SimServer to) {
        return RouteManager.pingInterval(from, to);
    }

    /** Closes the connection between two servers at both ends. In-flight messages are lost. */
    public void reset(SimServer a, SimServer b) {
        routes.reset(a, b);
    }

    /** Undoes one call of {@link #cut} or {@link #clog} on the link. Disconnected servers then reconnect. */
    public void heal(SimServer from, SimServer to) {
        runtime.linkController().heal(from.index(), to.index());
        reconnect(from, to);
    }

    /** Reconnects two running, disconnected servers unless their link is cut. */
    public void reconnect(SimServer from, SimServer to) {
        boolean disconnected = from.isRunning() && to.isRunning() && !routes.isConnected(from, to);
        if (disconnected && !isCut(from, to)) {
            routes.dial(from, to, 0);
        }
    }

    /** Returns whether the link between two servers is cut in either direction. */
    public boolean isCut(SimServer a, SimServer b) {
        return routes.isCut(a, b);
    }

    /** Cuts one direction between a server and its clients. Messages are held until {@link #healClients}. */
    public void cutClients(SimServer server, boolean toServer) {
        clientLinks.cut(server.index(), toServer);
    }

    /** Removes one cut between a server and its clients. */
    public void healClients(SimServer server, boolean toServer) {
        clientLinks.heal(server.index(), toServer);
    }

    /** Closes all client connections of the server at both ends. */
    public void resetClients(SimServer server) {
        clients.clientsOf(server).forEach(client -> clients.drop(client, "Read Error"));
        clientLinks.dropHeldMessages(server.index());
    }

    public Latency latency(SimServer from, SimServer to) {
        return routes.link(from, to).latency();
    }

    public void setLatency(SimServer from, SimServer to, Latency latency) {
        runtime.linkController().setLatency(from.index(), to.index(), latency);
    }

    /** Returns the link's current impairment, such as its loss rate and bandwidth limit. */
    public Impairment impairment(SimServer from, SimServer to) {
        return routes.link(from, to).impairment();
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
        transport.setFilter(filter);
    }

    /** Sets the filter that drops Raft messages; null removes it. */
    public void setRaftMessageFilter(@Nullable RaftMessageFilter filter) {
        runtime.setMessageFilter(filter);
    }
}
