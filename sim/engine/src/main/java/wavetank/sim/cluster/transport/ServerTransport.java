package wavetank.sim.cluster.transport;

import java.util.Arrays;
import java.util.function.Consumer;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.RandomStream;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.stream.catchup.StreamSync;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.InterestTable;
import wavetank.sim.cluster.host.CrashPoints;
import wavetank.sim.cluster.host.ServiceTimes;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Link;

/** Carries non-Raft messages between servers. Delivery is in order on each link and requires an open connection. */
public final class ServerTransport {
    /** Assumed size of requests, responses and notifications between servers. */
    public static final int SMALL_MESSAGE_BYTES = 200;

    private final SimCluster cluster;

    /** Arrival time of the last message by link number; no later message may overtake it. */
    private long[] lastArrival;

    public ServerTransport(SimCluster cluster, int servers) {
        this.cluster = cluster;
        this.lastArrival = new long[servers * servers];
    }

    /** Resizes the state for this number of servers. */
    public void grow(int servers) {
        lastArrival = Arrays.copyOf(lastArrival, servers * servers);
    }

    /** Resets ordering, so that messages on the previous connection do not delay new ones. */
    public void onRouteConnected(int a, int b) {
        lastArrival[cluster.links().link(a, b).number()] = 0;
        lastArrival[cluster.links().link(b, a).number()] = 0;
    }

    /** Returns the link's median latency in µs. */
    public long medianLatency(int from, int to) {
        return cluster.links().link(from, to).latency().sample(SimCluster.MEDIAN_BITS);
    }

    /** Sends a small message to a server's process. Sender and receiver may be the same. */
    public void sendToServer(int from, int to, Consumer<JetStreamServer> delivery) {
        sendToServer(from, to, SMALL_MESSAGE_BYTES, delivery);
    }

    public void sendToServer(int from, int to, int bytes, Consumer<JetStreamServer> delivery) {
        sendToServer(from, to, 0, bytes, delivery);
    }

    private void sendToServer(int from, int to, long processingTime, int bytes, Consumer<JetStreamServer> delivery) {
        SimServer host = cluster.servers().get(to);
        send(from, to, processingTime, bytes, () -> {
            JetStreamServer server = host.serverOrNull();
            if (server != null) {
                delivery.accept(server);
            }
        });
    }

    public void sendToInterestTable(int from, int to, int bytes, Consumer<InterestTable> delivery) {
        send(from, to, bytes, deliveryToInterestTable(to, delivery));
    }

    /**
     * Sends an interest update with the link's minimum latency. On real servers, a subscription made just before a
     * request reaches every server before any of them responds. With random latencies, about one response in fifty
     * would be lost.
     */
    public void sendInterestUpdate(int from, int to, Consumer<InterestTable> delivery) {
        send(from, to, 0, SMALL_MESSAGE_BYTES, true, deliveryToInterestTable(to, delivery));
    }

    private Runnable deliveryToInterestTable(int to, Consumer<InterestTable> delivery) {
        SimServer host = cluster.servers().get(to);
        return () -> {
            if (host.isRunning()) {
                delivery.accept(cluster.interestTable(to));
            }
        };
    }

    public void sendSystem(int from, int to, SystemMessage message) {
        if (isRequest(message) && cluster.linkFaults().isDropped(ServiceMessageFilter.Kind.META_REQUEST, from, to)) {
            return;
        }
        int bytes =
                message instanceof SystemMessage.Catchup sync ? sync.message().size() : SMALL_MESSAGE_BYTES;
        sendToServer(from, to, processingTime(message), bytes, server -> server.onSystemMessage(from, message));
    }

    private static boolean isRequest(SystemMessage message) {
        return message instanceof SystemMessage.StatszPing
                || message instanceof SystemMessage.InfoQuery
                || message instanceof SystemMessage.AssignmentFailed;
    }

    /** Returns the time in µs that sender and receiver spend processing the message. */
    private static long processingTime(SystemMessage message) {
        return message instanceof SystemMessage.Catchup sync && sync.message() instanceof StreamSync.Batch batch
                ? batch.messages().size() * ServiceTimes.CATCHUP_PER_MESSAGE
                : 0;
    }

    public void send(int from, int to, int bytes, Runnable delivery) {
        send(from, to, 0, bytes, delivery);
    }

    private void send(int from, int to, long processingTime, int bytes, Runnable delivery) {
        send(from, to, processingTime, bytes, false, delivery);
    }

    /**
     * Sends a message.
     *
     * @param processingTime processing time at both ends, in µs
     * @param minLatency whether to use the link's minimum latency instead of a random one
     */
    private void send(int from, int to, long processingTime, int bytes, boolean minLatency, Runnable delivery) {
        if (cluster.crashPoints().isCrashing(from)) {
            return;
        }
        long now = cluster.now();
        if (from == to) {
            cluster.loop().at(now, () -> onServerArrival(to, delivery));
            return;
        }
        Link link = cluster.links().link(from, to);
        if (!link.isConnected()) {
            return;
        }
        long bits = cluster.random().bits(RandomStream.LATENCY, SimCluster.NO_GROUP, link.number(), now);
        long delay = minLatency ? link.latency().min() : link.latency().sample(bits);
        long at = Math.max(now + delay, lastArrival[link.number()]) + processingTime;
        lastArrival[link.number()] = at;
        int connection = link.connection();
        if (link.isUnimpaired(now) || !cluster.runtime().isOrderedDelivery()) {
            cluster.loop().at(at, () -> onLinkArrival(link, connection, to, delivery));
        } else {
            Event event = EventLoop.task(() -> onLinkArrival(link, connection, to, delivery));
            event.time = at;
            cluster.runtime().impairedSender().send(link, event, now, bytes);
        }
    }

    private void onLinkArrival(Link link, int connection, int to, Runnable delivery) {
        if (connection != link.connection()) {
            return;
        }
        if (link.isBlocked(cluster.now())) {
            cluster.runtime()
                    .linkController()
                    .hold(link, EventLoop.task(() -> onLinkArrival(link, connection, to, delivery)));
        } else {
            onServerArrival(to, delivery);
        }
    }

    private void onServerArrival(int to, Runnable delivery) {
        SimServer host = cluster.servers().get(to);
        if (host.isPaused()) {
            host.addToBacklog(EventLoop.task(() -> onServerArrival(to, delivery)));
        } else {
            cluster.overload().runOrQueue(host, () -> CrashPoints.runCrashable(delivery));
        }
    }
}
