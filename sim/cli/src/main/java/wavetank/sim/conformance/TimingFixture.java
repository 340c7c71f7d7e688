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
 * A settled cluster with the stream {@code S} of three replicas and its durable consumer {@code C}, as the real ones were set up: file storage, all defaults.
 * Times are µs.
 */
final class TimingFixture {
    static final String ACCOUNT = "APP";
    static final String STREAM = "S";
    static final String CONSUMER = "C";
    static final String SUBJECT = "s.x";

    private static final Payload MESSAGE = Payload.sized("message", 1_024);

    /** Messages under way at a time. */
    private static final int WINDOW = 512;

    private static final int FILL_STEP = 100;

    private static final String CREATE =
            """
            {"name":"S","subjects":["s.>"],"num_replicas":3,"retention":"limits","storage":"file","discard":"old"}""";
    private static final String CREATE_CONSUMER =
            """
            {"stream_name":"S","config":{"durable_name":"C","name":"C","ack_policy":"explicit","deliver_policy":"all",\
            "replay_policy":"instant"},"action":"create"}""";

    private static final long SETTLE_TIME = 12 * SECOND;

    /** The longest period there is in a quiet cluster: what begins at any point of it begins anywhere. */
    private static final long QUORUM_PERIOD = 10 * SECOND;

    private static final long WAIT_LIMIT = 5 * MINUTE;

    /** A real poller waits that long for an answer. */
    static final long REQUEST_TIMEOUT = 500 * MILLISECOND;

    private static final ResponseListener IGNORED = new ResponseListener() {
        @Override
        public void onResponse(Headers headers, Payload payload) {}

        @Override
        public void onNoResponders() {}
    };

    private final SimCluster cluster;

    private TimingFixture(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** So many servers in one cluster, with the disk of the default; what it does is a matter of the seed. */
    static TimingFixture of(int servers, long seed) {
        return of(servers, MachineLoad.ANY, seed);
    }

    /** So many servers in one cluster on such a machine. */
    static TimingFixture of(int servers, MachineLoad machine, long seed) {
        List<ClusterSpec.Server> specs = new ArrayList<>();
        for (int i = 1; i <= servers; i++) {
            specs.add(ClusterSpec.server("n" + i + "-c1", "C1"));
        }
        TimingFixture fixture =
                new TimingFixture(new SimCluster(ClusterSpec.of(seed, specs).with(machine.disk())));
        fixture.settle();
        return fixture;
    }

    private void settle() {
        cluster.startAll();
        runUntil(() -> isMetaComplete() && cluster.haveAllServersReported());
        SimServer any = cluster.servers().get(0);
        request(any, "$JS.API.STREAM.CREATE." + STREAM, CREATE);
        runUntil(() -> streamLeader() != null);
        request(any, "$JS.API.CONSUMER.CREATE." + STREAM + "." + CONSUMER, CREATE_CONSUMER);
        runUntil(() -> consumerLeader() != null);
        advance(SETTLE_TIME + randomBelow(QUORUM_PERIOD, 0));
    }

    private boolean isMetaComplete() {
        SimServer leader = metaLeader();
        ServerInspector insight = leader == null ? null : leader.insightOrNull();
        RaftView meta = insight == null ? null : insight.meta();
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

    /** Lets time pass until something holds; that time is returned. */
    long runUntil(BooleanSupplier condition) {
        if (!cluster.loop().runUntil(now() + WAIT_LIMIT, condition)) {
            throw new AssertionError("seed " + cluster.spec().seed() + ": did not come about within "
                    + WAIT_LIMIT / MINUTE + " minutes");
        }
        return now();
    }

    /** Lets time pass until the stream's leader has heard from a follower again, one that is not {@code except}. */
    void awaitHeartbeatResponse(SimServer except) {
        RaftView leader = streamView(requireLeader(streamLeader()));
        int follower = followers().stream()
                .filter(s -> s != except)
                .findFirst()
                .orElseThrow()
                .index();
        long lastContact = leader.lastContact(follower);
        runUntil(() -> leader.lastContact(follower) != lastContact);
    }

    static RaftView streamView(SimServer server) {
        ServerInspector insight = server.insightOrNull();
        StreamNode node = insight == null ? null : insight.stream(ACCOUNT, STREAM);
        RaftMember member = node == null ? null : node.memberOrNull();
        if (member == null) {
            throw new AssertionError("no replica on " + server.name());
        }
        return member.view();
    }

    /** A draw below a bound, one for each counter. */
    long randomBelow(long bound, int counter) {
        return cluster.random().below(bound, RandomStream.NEMESIS, counter, 0, 0);
    }

    // ---- who does what

    private interface LeaderPredicate {
        boolean test(ServerInspector insight);
    }

    /** One that is paused may still believe to lead. */
    private @Nullable SimServer findLeader(LeaderPredicate isLeader) {
        for (SimServer server : cluster.servers()) {
            ServerInspector insight = server.insightOrNull();
            if (insight != null && isLeader.test(insight)) {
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
        return findLeader(insight -> {
            StreamNode node = insight.stream(ACCOUNT, STREAM);
            return node != null && node.isLeader();
        });
    }

    @Nullable
    SimServer consumerLeader() {
        return findLeader(insight -> {
            ConsumerNode node = insight.consumer(ACCOUNT, STREAM, CONSUMER);
            return node != null && node.isLeader();
        });
    }

    /** The leader that there must be. */
    static SimServer requireLeader(@Nullable SimServer leader) {
        if (leader == null) {
            throw new AssertionError("no leader");
        }
        return leader;
    }

    /** Who holds the stream, but for its leader. */
    List<SimServer> followers() {
        SimServer leader = requireLeader(streamLeader());
        List<SimServer> followers = new ArrayList<>();
        for (SimServer server : cluster.servers()) {
            ServerInspector insight = server.insightOrNull();
            if (server != leader && insight != null && insight.stream(ACCOUNT, STREAM) != null) {
                followers.add(server);
            }
        }
        return followers;
    }

    /** A server that runs and is not that one. */
    SimServer otherRunningServer(SimServer server) {
        return cluster.servers().stream()
                .filter(s -> s != server && s.isRunning())
                .findFirst()
                .orElseThrow();
    }

    // ---- requests

    /** The first answer to a request of an application at that server; null: none came in time. */
    @Nullable
    Payload request(SimServer server, String subject, String body) {
        SimClient client = cluster.connect(server, ACCOUNT, "app");
        Payload response = request(client, subject, body);
        client.close();
        return response;
    }

    /** Sends a request; whoever sends it looks elsewhere for what comes of it. The user {@code admin} is that of the system account. */
    void send(SimServer server, String user, String subject) {
        SimClient client = cluster.connect(server, user.equals("admin") ? "$SYS" : ACCOUNT, user);
        client.request(subject, Headers.NONE, Payload.EMPTY, IGNORED);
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

    /** Who leads and follows, as the stream's information has it when asked at that server; null: no answer. */
    @Nullable
    ClusterInfo streamCluster(SimServer server) {
        Payload response = request(server, "$JS.API.STREAM.INFO." + STREAM, "");
        return response != null && ResponseReader.read(response) instanceof ApiResponse.Stream stream
                ? stream.info().cluster()
                : null;
    }

    /** Whether the stream's information, asked at that server, lists the peer and calls it current. */
    boolean isCurrent(SimServer server, SimServer peer) {
        ClusterInfo info = streamCluster(server);
        if (info != null) {
            for (PeerInfo replica : info.replicas()) {
                if (replica.name().equals(peer.name())) {
                    return replica.current();
                }
            }
        }
        return false;
    }

    /** Whether all replicas are there and current. */
    boolean areAllReplicasCurrent(SimServer server) {
        ClusterInfo info = streamCluster(server);
        return info != null
                && info.replicas().size() == 2
                && info.replicas().stream().allMatch(PeerInfo::current);
    }

    /** Asks again and again, that long after each answer, until something holds. */
    long poll(long interval, BooleanSupplier condition) {
        long deadline = now() + WAIT_LIMIT;
        while (!condition.getAsBoolean()) {
            if (now() > deadline) {
                throw new AssertionError(
                        "seed " + cluster.spec().seed() + ": was not seen within " + WAIT_LIMIT / MINUTE + " minutes");
            }
            advance(interval);
        }
        return now();
    }

    // ---- messages

    /** Stores messages of 1 KiB, some at a time, and waits for their acknowledgments. */
    void publish(SimServer server, int count) {
        SimClient client = cluster.connect(server, ACCOUNT, "app");
        BulkPublisher publisher = new BulkPublisher(client, SUBJECT, count, number -> MESSAGE);
        publisher.start(WINDOW);
        runUntil(publisher::isDone);
        client.close();
    }

    /** Publishes until the log of the stream's leader holds about so much, less than the 8 MiB at which it is compacted. */
    void fillLog(SimServer leader, long bytes) {
        RaftView log = streamView(leader);
        while (Math.abs(log.logBytes() - bytes) > (long) FILL_STEP * MESSAGE.size()) {
            publish(leader, FILL_STEP);
        }
    }

    /** From now on that many messages of 1 KiB a second; nobody waits for their acknowledgments. What is returned ends it. */
    Runnable publishSteadily(SimServer server, int perSecond) {
        SimClient client = cluster.connect(server, ACCOUNT, "app");
        SteadyPublisher publisher = new SteadyPublisher(client, SECOND / perSecond);
        publisher.scheduleNext();
        return publisher::stop;
    }

    private final class SteadyPublisher {
        private final SimClient client;
        private final long interval;
        private boolean stopped;

        SteadyPublisher(SimClient client, long interval) {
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
