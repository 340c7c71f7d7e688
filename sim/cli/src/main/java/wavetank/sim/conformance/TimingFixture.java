package wavetank.sim.conformance;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.ClusterSpec;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.BulkPublisher;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.json.ResponseReader;

/**
 * A simulated cluster in a steady state, with the three-replica stream {@code S} and its durable consumer {@code C}.
 * Like the real clusters whose timings were recorded, it uses file storage and default options. Times are in virtual
 * µs.
 */
final class TimingFixture {
    static final String ACCOUNT = "APP";
    static final String STREAM = "S";
    static final String CONSUMER = "C";
    static final String SUBJECT = "s.x";

    private static final Payload MESSAGE = Payload.sized("message", 1_024);

    /** Maximum number of publishes in flight. */
    private static final int MAX_IN_FLIGHT = 512;

    private static final int MESSAGES_PER_FILL_BATCH = 100;

    private static final String CREATE_STREAM =
            """
            {"name":"S","subjects":["s.>"],"num_replicas":3,"retention":"limits","storage":"file","discard":"old"}""";
    private static final String CREATE_CONSUMER =
            """
            {"stream_name":"S","config":{"durable_name":"C","name":"C","ack_policy":"explicit","deliver_policy":"all",\
            "replay_policy":"instant"},"action":"create"}""";

    private static final long SETTLE_TIME = 12 * SECOND;

    /** The longest timer period in an idle cluster. A random offset within it randomizes the phase of every timer. */
    private static final long LONGEST_TIMER_PERIOD = 10 * SECOND;

    private static final long WAIT_LIMIT = 5 * MINUTE;

    /** The request timeout of the polling client that recorded the timings of the real clusters. */
    static final long REQUEST_TIMEOUT = 500 * MILLISECOND;

    private static final ResponseListener IGNORE_RESPONSES = new ResponseListener() {
        @Override
        public void onResponse(Headers headers, Payload payload) {}

        @Override
        public void onNoResponders() {}
    };

    private final SimCluster cluster;

    private TimingFixture(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Creates a cluster of the given size with the default disk. */
    static TimingFixture of(int servers, long seed) {
        return of(servers, MachineLoad.ANY, seed);
    }

    /** Creates a cluster of the given size with the disk latencies of {@code load}. */
    static TimingFixture of(int servers, MachineLoad load, long seed) {
        List<ClusterSpec.Server> specs = new ArrayList<>();
        for (int i = 1; i <= servers; i++) {
            specs.add(ClusterSpec.server("n" + i + "-c1", "C1"));
        }
        TimingFixture fixture =
                new TimingFixture(new SimCluster(ClusterSpec.of(seed, specs).with(load.disk())));
        fixture.settle();
        return fixture;
    }

    private void settle() {
        cluster.startAll();
        runUntil(() -> metaGroupHasAllPeers() && cluster.haveAllServersReported());
        SimServer firstServer = cluster.servers().get(0);
        request(firstServer, "$JS.API.STREAM.CREATE." + STREAM, CREATE_STREAM);
        runUntil(() -> streamLeader() != null);
        request(firstServer, "$JS.API.CONSUMER.CREATE." + STREAM + "." + CONSUMER, CREATE_CONSUMER);
        runUntil(() -> consumerLeader() != null);
        advance(SETTLE_TIME + randomBelow(LONGEST_TIMER_PERIOD, 0));
    }

    private boolean metaGroupHasAllPeers() {
        SimServer leader = metaLeader();
        ServerInspector inspector = leader == null ? null : leader.inspectorOrNull();
        RaftView meta = inspector == null ? null : inspector.meta();
        int servers = cluster.servers().size();
        return meta != null && Long.bitCount(meta.peers()) == servers && meta.clusterSize() == servers;
    }

    // ---- time

    SimCluster cluster() {
        return cluster;
    }

    long now() {
        return cluster.now();
    }

    void advance(long micros) {
        cluster.loop().runUntil(now() + micros);
    }

    /** Runs until the condition holds and returns the time at which it did. */
    long runUntil(BooleanSupplier condition) {
        if (!cluster.loop().runUntil(now() + WAIT_LIMIT, condition)) {
            throw new AssertionError(
                    "seed " + cluster.spec().seed() + ": condition not met within " + WAIT_LIMIT / MINUTE + " minutes");
        }
        return now();
    }

    /** Runs until the stream leader receives the next response from a follower other than {@code except}. */
    void awaitHeartbeatResponse(SimServer except) {
        RaftView leader = streamRaftView(requireLeader(streamLeader()));
        int follower = followers().stream()
                .filter(s -> s != except)
                .findFirst()
                .orElseThrow()
                .index();
        long lastContact = leader.lastContact(follower);
        runUntil(() -> leader.lastContact(follower) != lastContact);
    }

    static RaftView streamRaftView(SimServer server) {
        ServerInspector inspector = server.inspectorOrNull();
        StreamNode node = inspector == null ? null : inspector.stream(ACCOUNT, STREAM);
        RaftMember member = node == null ? null : node.memberOrNull();
        if (member == null) {
            throw new AssertionError("no replica on " + server.name());
        }
        return member.view();
    }

    /** Returns a random number below {@code bound}. Each {@code counter} value gives an independent result. */
    long randomBelow(long bound, int counter) {
        return cluster.random().below(bound, RandomStream.NEMESIS, counter, 0, 0);
    }

    // ---- leaders and followers

    private interface LeaderPredicate {
        boolean test(ServerInspector inspector);
    }

    /** Returns the first server that considers itself leader, or null. This may be a paused, stale leader. */
    private @Nullable SimServer findLeader(LeaderPredicate isLeader) {
        for (SimServer server : cluster.servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            if (inspector != null && isLeader.test(inspector)) {
                return server;
            }
        }
        return null;
    }

    @Nullable
    SimServer metaLeader() {
        return findLeader(ServerInspector::isMetaLeader);
    }

    @Nullable
    SimServer streamLeader() {
        return findLeader(inspector -> {
            StreamNode node = inspector.stream(ACCOUNT, STREAM);
            return node != null && node.isLeader();
        });
    }

    @Nullable
    SimServer consumerLeader() {
        return findLeader(inspector -> {
            ConsumerNode node = inspector.consumer(ACCOUNT, STREAM, CONSUMER);
            return node != null && node.isLeader();
        });
    }

    /** Returns the leader, or fails if there is none. */
    static SimServer requireLeader(@Nullable SimServer leader) {
        if (leader == null) {
            throw new AssertionError("no leader");
        }
        return leader;
    }

    /** Returns the servers that host the stream, except its leader. */
    List<SimServer> followers() {
        SimServer leader = requireLeader(streamLeader());
        List<SimServer> followers = new ArrayList<>();
        for (SimServer server : cluster.servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            if (server != leader && inspector != null && inspector.stream(ACCOUNT, STREAM) != null) {
                followers.add(server);
            }
        }
        return followers;
    }

    /** Returns a running server other than the given one. */
    SimServer otherRunningServer(SimServer server) {
        return cluster.servers().stream()
                .filter(s -> s != server && s.isRunning())
                .findFirst()
                .orElseThrow();
    }

    // ---- requests

    /** Sends a request as an application client of the given server. Returns the first response, or null on timeout. */
    @Nullable
    Payload request(SimServer server, String subject, String body) {
        SimClient client = cluster.connect(server, ACCOUNT, "app");
        Payload response = request(client, subject, body);
        client.close();
        return response;
    }

    /** Sends a request and ignores the response. The user {@code admin} belongs to the system account. */
    void send(SimServer server, String user, String subject) {
        SimClient client = cluster.connect(server, user.equals("admin") ? "$SYS" : ACCOUNT, user);
        client.request(subject, Headers.NONE, Payload.EMPTY, IGNORE_RESPONSES);
    }

    private @Nullable Payload request(SimClient client, String subject, String body) {
        List<Payload> responses = new ArrayList<>();
        long requestId = client.request(subject, Headers.NONE, Payload.of(body), new ResponseListener() {
            @Override
            public void onResponse(Headers headers, Payload payload) {
                responses.add(payload);
            }

            @Override
            public void onNoResponders() {}
        });
        cluster.loop().runUntil(now() + REQUEST_TIMEOUT, () -> !responses.isEmpty());
        client.cancelRequest(requestId);
        return responses.isEmpty() ? null : responses.get(0);
    }

    /** Requests stream info at the given server and returns its cluster section, or null if the request fails. */
    @Nullable
    ClusterInfo requestStreamClusterInfo(SimServer server) {
        Payload response = request(server, "$JS.API.STREAM.INFO." + STREAM, "");
        return response != null && ResponseReader.read(response) instanceof ApiResponse.Stream stream
                ? stream.info().cluster()
                : null;
    }

    /** Returns whether stream info, requested at the given server, lists the peer as current. */
    boolean isCurrent(SimServer server, SimServer peer) {
        ClusterInfo info = requestStreamClusterInfo(server);
        if (info != null) {
            for (PeerInfo replica : info.replicas()) {
                if (replica.name().equals(peer.name())) {
                    return replica.current();
                }
            }
        }
        return false;
    }

    /** Returns whether stream info lists both followers as current. */
    boolean areAllReplicasCurrent(SimServer server) {
        ClusterInfo info = requestStreamClusterInfo(server);
        return info != null
                && info.replicas().size() == 2
                && info.replicas().stream().allMatch(PeerInfo::current);
    }

    /** Evaluates the condition repeatedly, waiting between attempts, and returns the time at which it held. */
    long poll(long interval, BooleanSupplier condition) {
        long deadline = now() + WAIT_LIMIT;
        while (!condition.getAsBoolean()) {
            if (now() > deadline) {
                throw new AssertionError("seed " + cluster.spec().seed() + ": expected state not observed within "
                        + WAIT_LIMIT / MINUTE + " minutes");
            }
            advance(interval);
        }
        return now();
    }

    // ---- messages

    /** Publishes 1 KiB messages, with a bounded number in flight, and waits for their acknowledgments. */
    void publish(SimServer server, int count) {
        SimClient client = cluster.connect(server, ACCOUNT, "app");
        BulkPublisher publisher = new BulkPublisher(client, SUBJECT, count, number -> MESSAGE);
        publisher.start(MAX_IN_FLIGHT);
        runUntil(publisher::isDone);
        client.close();
    }

    /**
     * Publishes until the stream leader's log holds about {@code bytes}, which must be below the 8 MiB compaction
     * threshold.
     */
    void fillLog(SimServer leader, long bytes) {
        RaftView raft = streamRaftView(leader);
        while (Math.abs(raft.logBytes() - bytes) > (long) MESSAGES_PER_FILL_BATCH * MESSAGE.size()) {
            publish(leader, MESSAGES_PER_FILL_BATCH);
        }
    }

    /**
     * Starts publishing 1 KiB messages at a fixed rate without waiting for acknowledgments. Returns a handle that stops
     * it.
     */
    Runnable publishAtFixedRate(SimServer server, int perSecond) {
        SimClient client = cluster.connect(server, ACCOUNT, "app");
        FixedRatePublisher publisher = new FixedRatePublisher(client, SECOND / perSecond);
        publisher.scheduleNext();
        return publisher::stop;
    }

    private final class FixedRatePublisher {
        private final SimClient client;
        private final long interval;
        private boolean stopped;

        FixedRatePublisher(SimClient client, long interval) {
            this.client = client;
            this.interval = interval;
        }

        void scheduleNext() {
            cluster.loop().at(now() + interval, () -> {
                if (!stopped) {
                    client.publish(SUBJECT, Headers.NONE, MESSAGE);
                    scheduleNext();
                }
            });
        }

        void stop() {
            stopped = true;
            client.close();
        }
    }

    static double toMillis(long micros) {
        return micros / (double) Micros.MILLISECOND;
    }
}
