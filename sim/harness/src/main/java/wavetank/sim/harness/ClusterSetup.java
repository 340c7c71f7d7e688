package wavetank.sim.harness;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Payload;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.Retention;
import wavetank.core.raft.RaftView;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.env.PlacementOverride;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.BulkPublisher;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.harness.context.BlockingRequester;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.json.ResponseReader;
import wavetank.sim.model.ConsumerSpec;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.StreamSpec;

/**
 * Sets up the cluster of a scenario before its timeline starts. It starts all servers, creates streams and consumers
 * through the API, moves leaders to the requested servers, and waits until every Raft group is current, that is, it has
 * a leader and all replicas are up to date.
 */
public final class ClusterSetup {
    /** Time limit for each setup step. */
    private static final long STEP_TIMEOUT = 5 * MINUTE;

    private static final long REQUEST_TIMEOUT = 5 * SECOND;
    /** Time for which the cluster runs idle before the timeline starts. */
    private static final long IDLE_TIME_BEFORE_TIMELINE = 12 * SECOND;

    private static final int MAX_LEADER_MOVE_ATTEMPTS = 5;
    /** Maximum number of unacknowledged publishes while a stream is filled with its initial messages. */
    private static final int MAX_PRELOAD_IN_FLIGHT = 256;

    private final RunContext context;
    private final Scenario scenario;

    /** Location in the scenario file of the stream or consumer being created. */
    private SourceLocation location = SourceLocation.UNKNOWN;

    /** The Raft group that was lagging at the last check; null if all groups were current. */
    private @Nullable GroupRef laggingGroup;

    /** Connections by account and server. Closed after the last stream is created. */
    private final Map<String, SimClient> connections = new TreeMap<>();

    public ClusterSetup(RunContext context) {
        this.context = context;
        this.scenario = context.scenario();
    }

    public void run() {
        context.cluster().startAll();
        await("a meta leader with all servers as peers", this::hasMetaLeaderWithAllPeers);
        scenario.metaLeader().ifPresent(this::moveMetaLeader);
        for (StreamSpec stream : scenario.streams()) {
            createStream(stream);
        }
        location = SourceLocation.UNKNOWN;
        connections.values().forEach(SimClient::close);
        await("a leader and current replicas for every stream and consumer", this::areAllGroupsCurrent);
        long idleUntil = context.cluster().now() + IDLE_TIME_BEFORE_TIMELINE;
        context.cluster().loop().runUntil(idleUntil);
        await("a leader and current replicas for every stream and consumer", this::areAllGroupsCurrent);
    }

    private boolean hasMetaLeaderWithAllPeers() {
        RaftView meta = context.inspector().leaderView(new GroupRef.Meta());
        int servers = context.cluster().servers().size();
        return meta != null
                && Long.bitCount(meta.peers()) == servers
                && meta.clusterSize() == servers
                && context.cluster().haveAllServersReported();
    }

    /**
     * Returns whether all groups are current. Called after every event, so it first checks the group that was lagging
     * last time.
     */
    private boolean areAllGroupsCurrent() {
        ClusterInspector inspector = context.inspector();
        if (laggingGroup != null && !inspector.isCurrent(laggingGroup)) {
            return false;
        }
        laggingGroup = inspector.allGroups().stream()
                .filter(group -> !inspector.isCurrent(group))
                .findFirst()
                .orElse(null);
        return laggingGroup == null;
    }

    private void await(String description, BooleanSupplier done) {
        if (!context.await(done, STEP_TIMEOUT)) {
            throw timeoutError(description);
        }
    }

    private ScenarioException timeoutError(String description) {
        return setupError("setup timed out after 5 min while waiting for " + description);
    }

    private ScenarioException setupError(String problem) {
        return new ScenarioException(scenario.file(), location, problem);
    }

    // ---- meta leader

    private void moveMetaLeader(String server) {
        GroupRef meta = new GroupRef.Meta();
        Placement placement = new Placement("", List.of(), server);
        for (int i = 0; i < MAX_LEADER_MOVE_ATTEMPTS && !isLeader(meta, server); i++) {
            await("a meta group with all servers current", () -> context.inspector()
                    .isCurrent(meta));
            request("$SYS", "$JS.API.META.LEADER.STEPDOWN", new ApiRequest.StepDown(placement), firstServer());
            context.awaitChange(() -> isLeader(meta, server), SECOND);
        }
        if (!isLeader(meta, server)) {
            throw setupError("meta leader: " + server + " did not become leader");
        }
    }

    private boolean isLeader(GroupRef group, String server) {
        return context.inspector()
                .leader(group)
                .map(SimServer::name)
                .filter(server::equals)
                .isPresent();
    }

    // ---- streams

    private void createStream(StreamSpec stream) {
        location = stream.location();
        overridePlacement(stream);
        requestOrFail(
                stream.account(),
                "$JS.API.STREAM.CREATE." + stream.name(),
                new ApiRequest.StreamCreate(stream.config(), false),
                requestServerFor(stream));
        clearPlacementOverride();
        GroupRef group = new GroupRef.Stream(stream.name());
        if (!context.awaitChange(() -> context.inspector().leader(group).isPresent(), STEP_TIMEOUT)) {
            throw timeoutError("a leader of " + stream.name());
        }
        stream.leader()
                .ifPresent(leader -> moveLeader(group, "STREAM.LEADER.STEPDOWN." + stream.name(), stream, leader));
        boolean interestRetention = stream.config().retention() == Retention.INTEREST;
        if (!interestRetention) {
            stream.messages().ifPresent(preload -> preload(stream, preload));
        }
        for (ConsumerSpec consumer : stream.consumers()) {
            createConsumer(stream, consumer);
        }
        if (interestRetention) {
            stream.messages().ifPresent(preload -> preload(stream, preload));
        }
    }

    private void overridePlacement(StreamSpec stream) {
        List<Integer> servers =
                stream.placedOn().stream().map(this::serverIndex).toList();
        int leader = stream.leader().map(this::serverIndex).orElse(RaftView.NO_PEER);
        overridePlacement(new PlacementOverride(servers, leader));
    }

    private void overridePlacement(PlacementOverride override) {
        for (SimServer server : context.cluster().servers()) {
            JetStreamServer process = server.serverOrNull();
            if (process != null) {
                process.setPlacementOverride(override);
            }
        }
    }

    private void clearPlacementOverride() {
        overridePlacement(PlacementOverride.NONE);
    }

    private int serverIndex(String server) {
        SimServer found = context.cluster().server(server);
        if (found == null) {
            throw setupError("unknown server " + server);
        }
        return found.index();
    }

    /** Returns a server to send requests through, in the cluster where the stream should be placed. */
    private SimServer requestServerFor(StreamSpec stream) {
        if (!stream.placedOn().isEmpty()) {
            return context.cluster().servers().get(serverIndex(stream.placedOn().get(0)));
        }
        return stream.leader()
                .map(name -> context.cluster().servers().get(serverIndex(name)))
                .orElse(firstServer());
    }

    private SimServer firstServer() {
        return context.cluster().servers().get(0);
    }

    private void moveLeader(GroupRef group, String apiSubject, StreamSpec stream, String leader) {
        Placement placement = new Placement("", List.of(), leader);
        for (int i = 0; i < MAX_LEADER_MOVE_ATTEMPTS && !isLeader(group, leader); i++) {
            context.await(() -> context.inspector().isCurrent(group), 5 * SECOND);
            request(stream.account(), "$JS.API." + apiSubject, new ApiRequest.StepDown(placement), firstServer());
            context.awaitChange(() -> isLeader(group, leader), SECOND);
        }
        if (!isLeader(group, leader)) {
            throw setupError(group.text() + ": " + leader + " did not become leader");
        }
    }

    private void createConsumer(StreamSpec stream, ConsumerSpec consumer) {
        location = consumer.location();
        int leader = consumer.leader().map(this::serverIndex).orElse(RaftView.NO_PEER);
        overridePlacement(new PlacementOverride(List.of(), leader));
        String durable = consumer.config().durableName();
        Payload createResponse = requestOrFail(
                stream.account(),
                "$JS.API.CONSUMER.CREATE." + stream.name() + (consumer.name().isEmpty() ? "" : "." + consumer.name()),
                new ApiRequest.ConsumerCreate(
                        stream.name(), consumer.config(), durable.isEmpty() ? "" : "create", false),
                requestServerFor(stream));
        clearPlacementOverride();
        if (consumer.unprocessed().isPresent()
                && ResponseReader.read(createResponse) instanceof ApiResponse.Consumer response) {
            skipProcessedMessages(
                    stream, response.info(), consumer.unprocessed().get());
        }
        GroupRef group = new GroupRef.Consumer(stream.name(), consumer.name());
        consumer.leader()
                .ifPresent(name -> moveLeader(
                        group, "CONSUMER.LEADER.STEPDOWN." + stream.name() + "." + consumer.name(), stream, name));
    }

    /**
     * Advances a new consumer past all but the last {@code unprocessed} of its pending messages. Assumes that the
     * pending messages have consecutive stream sequences.
     */
    private void skipProcessedMessages(StreamSpec stream, ConsumerInfo consumer, long unprocessed) {
        long processed = consumer.numPending() - unprocessed;
        if (processed < 0) {
            throw setupError("unprocessed: " + unprocessed + ", but only " + consumer.numPending() + " messages of "
                    + stream.name() + " match consumer " + consumer.name());
        }
        if (processed > 0) {
            requestOrFail(
                    stream.account(),
                    "$JS.API.CONSUMER.RESET." + stream.name() + "." + consumer.name(),
                    new ApiRequest.Reset(consumer.delivered().streamSeq() + processed + 1),
                    requestServerFor(stream));
        }
    }

    // ---- messages

    private void preload(StreamSpec stream, StreamSpec.Preload preload) {
        String subject = stream.effectiveSubjects().get(0).replace(">", "new").replace("*", "new");
        GroupRef group = new GroupRef.Stream(stream.name());
        SimServer server = context.inspector()
                .leader(group)
                .orElse(context.cluster().servers().get(0));
        SimClient client = context.cluster().connect(server, stream.account(), "setup");
        BulkPublisher publisher = new BulkPublisher(
                client, subject, preload.count(), number -> Payload.sized("setup-" + number, preload.sizeBytes()));
        publisher.start(MAX_PRELOAD_IN_FLIGHT);
        context.awaitChange(publisher::isDone, STEP_TIMEOUT);
        client.close();
        publisher.lastResponse().map(ResponseReader::readError).ifPresent(error -> {
            throw setupError("messages of " + stream.name() + ": " + error);
        });
        await(preload.count() + " messages in " + stream.name(), () -> context.inspector()
                .isCurrent(group));
    }

    // ---- requests

    /**
     * Sends a request and returns the response.
     *
     * @throws ScenarioException on an API error or a timeout
     */
    private Payload requestOrFail(String account, String subject, ApiRequest body, SimServer server) {
        Payload response = request(account, subject, body, server)
                .orElseThrow(
                        () -> setupError(subject + ": no response within " + REQUEST_TIMEOUT / MILLISECOND + " ms"));
        ApiError error = ResponseReader.readError(response);
        if (error != null) {
            throw setupError(subject + ": " + error);
        }
        return response;
    }

    private Optional<Payload> request(String account, String subject, ApiRequest body, SimServer server) {
        SimClient connection = connections.computeIfAbsent(
                account + "@" + server.name(), key -> context.cluster().connect(server, account, "setup"));
        return BlockingRequester.request(
                context.cluster(), connection, subject, RequestWriter.write(body), REQUEST_TIMEOUT);
    }
}
