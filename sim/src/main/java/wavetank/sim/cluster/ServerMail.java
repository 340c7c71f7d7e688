package wavetank.sim.cluster;

import java.util.Arrays;
import java.util.function.Consumer;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.Purpose;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.SystemMessage;
import wavetank.core.stream.StreamSync;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Link;

/** What goes from server to server and belongs to no RAFT group: in order on each link, and only while there is a connection. */
final class ServerMail {
    /** Bytes of what says little, about: requests, answers, news between servers. */
    static final int SMALL = 200;

    private final SimCluster cluster;

    /** When the last one arrives, by link: none overtakes it. */
    private long[] lastArrival;

    ServerMail(SimCluster cluster, int servers) {
        this.cluster = cluster;
        this.lastArrival = new long[servers * servers];
    }

    /** There are that many servers now. */
    void grow(int servers) {
        lastArrival = Arrays.copyOf(lastArrival, servers * servers);
    }

    /** A new connection: what was sent on the last one holds up nothing. */
    void connected(int a, int b) {
        lastArrival[cluster.links().link(a, b).number()] = 0;
        lastArrival[cluster.links().link(b, a).number()] = 0;
    }

    /** How long it takes usually, µs. */
    long usualDelay(int from, int to) {
        return cluster.links().link(from, to).latency().sample(SimCluster.MEDIAN);
    }

    /** Brings something from one server's process to another's, which may be the same. */
    void toServer(int from, int to, Consumer<JetStreamServer> arrival) {
        toServer(from, to, SMALL, arrival);
    }

    void toServer(int from, int to, int bytes, Consumer<JetStreamServer> arrival) {
        toServer(from, to, 0, bytes, arrival);
    }

    private void toServer(int from, int to, long work, int bytes, Consumer<JetStreamServer> arrival) {
        SimServer machine = cluster.servers().get(to);
        send(from, to, work, bytes, () -> {
            JetStreamServer server = machine.serverOrNull();
            if (server != null) {
                arrival.accept(server);
            }
        });
    }

    void toRouter(int from, int to, int bytes, Consumer<Router> arrival) {
        send(from, to, bytes, atRouter(to, arrival));
    }

    /**
     * Tells another server who listens, as fast as their link can be. Whoever subscribes and asks at once is answered: on real servers, the word of that is with all others before any of
     * them has an answer. Drawn delays would let one answer in fifty go astray.
     */
    void tellRouter(int from, int to, Consumer<Router> arrival) {
        send(from, to, 0, SMALL, true, atRouter(to, arrival));
    }

    private Runnable atRouter(int to, Consumer<Router> arrival) {
        SimServer machine = cluster.servers().get(to);
        return () -> {
            if (machine.isRunning()) {
                arrival.accept(cluster.router(to));
            }
        };
    }

    void sendSystem(int from, int to, SystemMessage message) {
        if (isRequest(message) && cluster.linkFaults().loses(PlainMessageLoss.Kind.META_REQUEST, from, to)) {
            return;
        }
        int bytes = message instanceof SystemMessage.Sync sync ? sync.message().size() : SMALL;
        toServer(from, to, work(message), bytes, server -> server.onSystem(from, message));
    }

    private static boolean isRequest(SystemMessage message) {
        return message instanceof SystemMessage.StatszPing
                || message instanceof SystemMessage.InfoQuery
                || message instanceof SystemMessage.AssignmentFailed;
    }

    /** How long a message occupies those at both ends of its link. */
    private static long work(SystemMessage message) {
        return message instanceof SystemMessage.Sync sync && sync.message() instanceof StreamSync.Batch batch
                ? batch.messages().size() * ServiceTimes.COPIED_MESSAGE
                : 0;
    }

    void send(int from, int to, int bytes, Runnable arrival) {
        send(from, to, 0, bytes, arrival);
    }

    private void send(int from, int to, long work, int bytes, Runnable arrival) {
        send(from, to, work, bytes, false, arrival);
    }

    /** {@code work}: µs that it takes those at both ends; {@code quick}: nothing holds it up. */
    private void send(int from, int to, long work, int bytes, boolean quick, Runnable arrival) {
        if (cluster.crashPoints().isDoomed(from)) {
            return;
        }
        long now = cluster.now();
        if (from == to) {
            cluster.loop().at(now, () -> onArrival(to, arrival));
            return;
        }
        Link link = cluster.links().link(from, to);
        if (!link.isConnected()) {
            return;
        }
        long bits = cluster.random().bits(Purpose.LATENCY, SimCluster.NO_GROUP, link.number(), now);
        long delay = quick ? link.latency().min() : link.latency().sample(bits);
        long at = Math.max(now + delay, lastArrival[link.number()]) + work;
        lastArrival[link.number()] = at;
        int connection = link.connection();
        if (link.isPlain(now) || !cluster.groups().keepsOrder()) {
            cluster.loop().at(at, () -> onLink(link, connection, to, arrival));
        } else {
            Event event = EventLoop.task(() -> onLink(link, connection, to, arrival));
            event.time = at;
            cluster.groups().impaired().send(link, event, now, bytes);
        }
    }

    private void onLink(Link link, int connection, int to, Runnable arrival) {
        if (connection != link.connection()) {
            return;
        }
        if (link.isBlocked(cluster.now())) {
            cluster.groups().wiring().hold(link, EventLoop.task(() -> onLink(link, connection, to, arrival)));
        } else {
            onArrival(to, arrival);
        }
    }

    private void onArrival(int to, Runnable arrival) {
        SimServer machine = cluster.servers().get(to);
        if (machine.isPaused()) {
            machine.backlog(EventLoop.task(() -> onArrival(to, arrival)));
        } else {
            cluster.overload().inTurn(machine, () -> CrashPoints.act(arrival));
        }
    }
}
