package wavetank.sim.run.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.kernel.Micros;
import wavetank.core.server.JetStreamServer;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.natscli.client.CliConnection;

/** A blocking {@code nats} CLI connection to the simulated cluster. Waiting for a response advances the simulation. */
public final class SimConnection implements CliConnection {
    /** Collects the replies to one request. */
    private static final class ReplyCollector implements ResponseListener {
        final SimCluster cluster;
        final long sentAt;
        final List<Message> replies = new ArrayList<>();
        boolean sawNoResponders;
        long lastReplyAt;

        ReplyCollector(SimCluster cluster) {
            this.cluster = cluster;
            this.sentAt = cluster.now();
            this.lastReplyAt = sentAt;
        }

        @Override
        public void onResponse(Headers headers, Payload payload) {
            add(new Message(headers, payload, "", "", cluster.now() - sentAt));
        }

        @Override
        public void onDelivery(Delivery delivery) {
            add(new Message(
                    delivery.headers(),
                    delivery.payload(),
                    delivery.subject(),
                    delivery.reply(),
                    cluster.now() - sentAt));
        }

        private void add(Message reply) {
            replies.add(reply);
            lastReplyAt = cluster.now();
        }

        @Override
        public void onNoResponders() {
            sawNoResponders = true;
        }
    }

    private static final String SYSTEM_ACCOUNT = "$SYS";
    private static final int PORT = 4222;
    private static final String LOCALHOST = "127.0.0.1";
    private static final long MAX_PAYLOAD = 1 << 20;
    private static final long PING_TIMEOUT = 5 * Micros.SECOND;

    /**
     * A pull subject for a consumer that cannot exist. The server that the client is connected to responds at once with
     * "no responders", so {@link #ping} can measure the round-trip time.
     */
    private static final String NO_RESPONDERS_SUBJECT = "$JS.API.CONSUMER.MSG.NEXT.-.-";

    private final SimCluster cluster;
    private final SimClient client;
    private final CommandSubscriptions subscriptions;

    /** Creates a connection that does not reconnect. */
    public SimConnection(SimCluster cluster, SimClient client) {
        this(cluster, client, Optional::empty);
    }

    /**
     * Creates a connection.
     *
     * @param reconnect opens a new connection for the same user, or returns empty if no server is reachable
     */
    SimConnection(SimCluster cluster, SimClient client, Supplier<Optional<SimClient>> reconnect) {
        this.cluster = cluster;
        this.client = client;
        this.subscriptions = new CommandSubscriptions(cluster, client, reconnect);
    }

    @Override
    public ConnectionInfo info() {
        SimServer server = cluster.servers().get(client.server());
        JetStreamServer process = server.serverOrNull();
        return new ConnectionInfo(
                server.name(),
                process == null ? "" : process.spec().id(),
                server.release().toString(),
                server.cluster(),
                "nats://" + server.name() + ":" + PORT,
                LOCALHOST + ":" + PORT,
                client.account(),
                client.account().equals(SYSTEM_ACCOUNT),
                client.id(),
                LOCALHOST,
                MAX_PAYLOAD);
    }

    @Override
    public long ping() {
        long start = cluster.now();
        request(NO_RESPONDERS_SUBJECT, Headers.NONE, Payload.of(""), PING_TIMEOUT);
        return cluster.now() - start;
    }

    @Override
    public RequestResult request(String subject, Headers headers, Payload body, long timeoutMicros) {
        ReplyCollector collector = new ReplyCollector(cluster);
        long requestId = client.request(subject, headers, body, collector);
        awaitReplies(timeoutMicros, collector, 1, 0);
        client.cancelRequest(requestId);
        if (!collector.replies.isEmpty()) {
            return new RequestResult.Success(collector.replies.get(0));
        }
        if (collector.sawNoResponders) {
            return new RequestResult.NoResponders();
        }
        return client.isConnected() ? new RequestResult.TimedOut() : new RequestResult.Disconnected();
    }

    @Override
    public List<Message> requestMany(String subject, Headers headers, Payload body, ResponseLimits limits) {
        ReplyCollector collector = new ReplyCollector(cluster);
        long requestId = client.request(subject, headers, body, collector);
        awaitReplies(limits.timeoutMicros(), collector, limits.expected(), limits.quietMicros());
        client.cancelRequest(requestId);
        return List.copyOf(collector.replies);
    }

    private void awaitReplies(long timeoutMicros, ReplyCollector collector, int expectedReplies, long quietMicros) {
        long deadline = cluster.now() + timeoutMicros;
        while (cluster.now() < deadline && !isDone(collector, expectedReplies)) {
            boolean awaitsQuietPeriod = quietMicros > 0 && !collector.replies.isEmpty();
            long until = awaitsQuietPeriod ? Math.min(deadline, collector.lastReplyAt + quietMicros) : deadline;
            int previousReplyCount = collector.replies.size();
            boolean progressed = cluster.loop()
                    .runUntilAllowingSkips(
                            until,
                            () -> collector.replies.size() > previousReplyCount || isDone(collector, expectedReplies));
            if (awaitsQuietPeriod && !progressed) {
                return;
            }
        }
    }

    private boolean isDone(ReplyCollector collector, int expectedReplies) {
        return collector.sawNoResponders
                || !client.isConnected()
                || (expectedReplies > 0 && collector.replies.size() >= expectedReplies);
    }

    @Override
    public void publish(String subject, String reply, Headers headers, Payload body) {
        if (reply.isEmpty()) {
            subscriptions.client().publish(subject, headers, body);
        } else {
            subscriptions.publish(subject, reply, headers, body);
        }
    }

    @Override
    public Runnable subscribe(String subject, String queue, Consumer<Message> listener) {
        return subscriptions.add(subject, queue, listener);
    }

    @Override
    public void runUntilInterrupted(Runnable onDisconnect, Runnable onReconnect) {
        subscriptions.keepInBackground(onDisconnect, onReconnect);
    }

    /** Returns whether the connection's subscriptions outlive the command. */
    boolean isInBackground() {
        return subscriptions.isInBackground();
    }

    @Override
    public void sleep(long micros) {
        cluster.loop().runUntil(cluster.now() + micros);
    }

    @Override
    public void await(BooleanSupplier done, long micros) {
        cluster.loop().runUntilAllowingSkips(cluster.now() + micros, done);
    }

    @Override
    public Runnable schedule(long micros, Runnable task) {
        boolean[] cancelled = {false};
        cluster.loop().at(cluster.now() + micros, () -> {
            if (!cancelled[0]) {
                task.run();
            }
        });
        return () -> cancelled[0] = true;
    }

    @Override
    public Instant now() {
        return cluster.spec().wallClockAt(cluster.now());
    }

    public void close() {
        subscriptions.unsubscribeAll();
        client.close();
    }
}
