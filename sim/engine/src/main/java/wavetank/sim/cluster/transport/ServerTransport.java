package wavetank.sim.cluster.transport;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.RandomStream;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.stream.catchup.StreamSync;
import wavetank.sim.cluster.host.CrashSignal;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.host.ServiceTimes;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Link;
import wavetank.sim.net.LinkMatrix;

/** Carries non-Raft messages between servers. Delivery is in order on each link and requires an open connection. */
public final class ServerTransport {
    /** Assumed size of requests, responses and notifications between servers. */
    public static final int SMALL_MESSAGE_BYTES = 200;

    private final MultiRaftRuntime runtime;
    private final EventLoop loop;
    private final LinkMatrix links;
    private final List<? extends Host> hosts;
    private @Nullable ServiceMessageFilter filter;

    /** Arrival time of the last message by link number; no later message may overtake it. */
    private long[] lastArrival = {};

    /**
     * Creates a transport.
     *
     * @param hosts a live list of all servers; call {@link #onServerAdded} whenever it grows
     */
    public ServerTransport(MultiRaftRuntime runtime, List<? extends Host> hosts) {
        this.runtime = runtime;
        this.loop = runtime.loop();
        this.links = runtime.links();
        this.hosts = hosts;
    }

    // ---- topology

    public List<? extends Host> hosts() {
        return hosts;
    }

    public Host host(int index) {
        return hosts.get(index);
    }

    public void onServerAdded() {
        lastArrival = Arrays.copyOf(lastArrival, hosts.size() * hosts.size());
    }

    /** Returns whether {@code to} is the same server as {@code from} or has an open connection to it. */
    public boolean isReachable(int from, int to) {
        return from == to || links.isConnected(from, to);
    }

    /** Returns the number of the current connection from one server to another. */
    public int connectionNumber(int from, int to) {
        return links.link(from, to).connectionNumber();
    }

    /** Returns whether this connection from {@code remote} to {@code local} is still open. */
    public boolean isConnectionOpen(int local, int remote, int connection) {
        return links.isConnected(local, remote) && connectionNumber(remote, local) == connection;
    }

    /** Returns the servers reachable from {@code from} whose process matches the predicate, in topology order. */
    public List<Host> allReachable(int from, Predicate<JetStreamServer> predicate) {
        List<Host> matches = new ArrayList<>();
        for (Host host : hosts) {
            JetStreamServer process = isReachable(from, host.index()) ? host.serverOrNull() : null;
            if (process != null && predicate.test(process)) {
                matches.add(host);
            }
        }
        return matches;
    }

    /** Returns the first of {@link #allReachable}, or null. */
    public @Nullable Host findReachable(int from, Predicate<JetStreamServer> predicate) {
        List<Host> matches = allReachable(from, predicate);
        return matches.isEmpty() ? null : matches.get(0);
    }

    /** Resets ordering, so that messages on the previous connection do not delay new ones. */
    public void onRouteConnected(int a, int b) {
        lastArrival[links.link(a, b).number()] = 0;
        lastArrival[links.link(b, a).number()] = 0;
    }

    /** Returns the link's median latency in µs. */
    public long medianLatency(int from, int to) {
        return links.link(from, to).latency().median();
    }

    // ---- faults

    /** Sets the filter that drops messages; null removes it. */
    public void setFilter(@Nullable ServiceMessageFilter newFilter) {
        filter = newFilter;
    }

    /** Returns whether the filter drops a message that is about to be sent. */
    public boolean isDropped(ServiceMessageFilter.Kind kind, int from, int to) {
        ServiceMessageFilter current = filter;
        return current != null && current.shouldDrop(kind, from, to);
    }

    /**
     * Returns whether the server will crash before it finishes handling the current event, in which case its outgoing
     * messages are dropped.
     */
    public boolean isCrashing(int server) {
        return runtime.crashPoints().isCrashing(server);
    }

    // ---- sending

    /** Sends a small message to a server's process. Sender and receiver may be the same. */
    public void sendToServer(int from, int to, Consumer<JetStreamServer> delivery) {
        sendToServer(from, to, SMALL_MESSAGE_BYTES, delivery);
    }

    public void sendToServer(int from, int to, int bytes, Consumer<JetStreamServer> delivery) {
        sendToServer(from, to, 0, bytes, delivery);
    }

    private void sendToServer(int from, int to, long processingTime, int bytes, Consumer<JetStreamServer> delivery) {
        Host host = host(to);
        send(from, to, processingTime, bytes, false, () -> {
            JetStreamServer server = host.serverOrNull();
            if (server != null) {
                delivery.accept(server);
            }
        });
    }

    /**
     * Sends a subscription interest update with the link's minimum latency. On real servers, a subscription made just
     * before a request reaches every server before any of them responds. With a random latency, about one response in
     * fifty would be sent before the update arrived and would therefore be lost.
     */
    public void sendInterestUpdate(int from, int to, Runnable delivery) {
        send(from, to, 0, SMALL_MESSAGE_BYTES, true, delivery);
    }

    /** Sends a system account message from one server to another. */
    public void sendSystem(int from, int to, SystemMessage message) {
        if (isQueryOrAssignmentFailure(message) && isDropped(ServiceMessageFilter.Kind.META_REQUEST, from, to)) {
            return;
        }
        int bytes = message instanceof SystemMessage.Catchup catchup
                ? catchup.message().size()
                : SMALL_MESSAGE_BYTES;
        sendToServer(from, to, processingTime(message), bytes, server -> server.onSystemMessage(from, message));
    }

    private static boolean isQueryOrAssignmentFailure(SystemMessage message) {
        return message instanceof SystemMessage.StatszPing
                || message instanceof SystemMessage.InfoQuery
                || message instanceof SystemMessage.AssignmentFailed;
    }

    /** Returns the time in µs that sender and receiver spend processing the message. */
    private static long processingTime(SystemMessage message) {
        return message instanceof SystemMessage.Catchup catchup && catchup.message() instanceof StreamSync.Batch batch
                ? batch.messages().size() * ServiceTimes.CATCHUP_PER_MESSAGE
                : 0;
    }

    /** Runs {@code delivery} when a message of this size reaches {@code to}, if a process is running there. */
    public void send(int from, int to, int bytes, Runnable delivery) {
        send(from, to, 0, bytes, false, delivery);
    }

    /**
     * Sends a message.
     *
     * @param processingTime processing time at both ends, in µs
     * @param useMinLatency whether to use the link's minimum latency instead of a random one
     */
    private void send(int from, int to, long processingTime, int bytes, boolean useMinLatency, Runnable delivery) {
        if (isCrashing(from)) {
            return;
        }
        long now = loop.now();
        if (from == to) {
            loop.at(now, () -> onServerArrival(to, delivery));
            return;
        }
        Link link = links.link(from, to);
        if (!link.isConnected()) {
            return;
        }
        long bits = runtime.random().bits(RandomStream.LATENCY, Host.NO_GROUP, link.number(), now);
        long delay = useMinLatency ? link.latency().min() : link.latency().sample(bits);
        long at = Math.max(now + delay, lastArrival[link.number()]) + processingTime;
        lastArrival[link.number()] = at;
        int connection = link.connectionNumber();
        if (link.isUnimpaired(now) || !runtime.isOrderedDelivery()) {
            loop.at(at, () -> onLinkArrival(link, connection, to, delivery));
        } else {
            Event event = EventLoop.task(() -> onLinkArrival(link, connection, to, delivery));
            event.time = at;
            runtime.impairedSender().send(link, event, now, bytes);
        }
    }

    private void onLinkArrival(Link link, int connection, int to, Runnable delivery) {
        if (connection != link.connectionNumber()) {
            return;
        }
        if (link.isBlocked(loop.now())) {
            runtime.linkController().hold(link, EventLoop.task(() -> onLinkArrival(link, connection, to, delivery)));
        } else {
            onServerArrival(to, delivery);
        }
    }

    private void onServerArrival(int to, Runnable delivery) {
        Host host = host(to);
        if (host.isPaused()) {
            host.addToBacklog(EventLoop.task(() -> onServerArrival(to, delivery)));
        } else {
            runtime.overload().runOrQueue(host, () -> deliver(host, delivery));
        }
    }

    private static void deliver(Host host, Runnable delivery) {
        if (host.isRunning()) {
            CrashSignal.runCrashable(delivery);
        }
    }
}
