package wavetank.sim.run;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.command.CommandResult;
import wavetank.sim.run.command.SimConnection;
import wavetank.sim.scenario.file.ScenarioReader;

/** A cluster that is set up from a scenario and then driven directly by a test. */
public final class ClusterFixture {
    public static final GroupRef META = new GroupRef.Meta();
    public static final GroupRef ORDERS = new GroupRef.Stream("ORDERS");

    /** A scenario with five servers and no streams. */
    public static final String FIVE_SERVERS = "scenario: five servers\nclusters: [{name: C1, servers: 5}]\n";

    /** A scenario with five servers and a three-replica stream that has one consumer. */
    public static final String FIVE_SERVERS_WITH_ORDERS =
            FIVE_SERVERS + "streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, consumers: [{name: NEW}]}]\n";

    private final ScenarioRun run;

    private ClusterFixture(ScenarioRun run) {
        this.run = run;
    }

    /** Sets up the cluster of a scenario given as YAML. */
    public static ClusterFixture start(String yaml, long seed) {
        return start(yaml, seed, CliStyle.MODERN);
    }

    static ClusterFixture start(String yaml, long seed, CliStyle style) {
        ScenarioRun run =
                new ScenarioRun(ScenarioReader.read("fixture.yaml", yaml), seed, style, new RecordingOutput());
        run.setUp();
        return new ClusterFixture(run);
    }

    /** Sets up the cluster without invariant checks, as {@code wavetank serve} does. */
    public static ClusterFixture startUnchecked(String yaml, long seed) {
        ScenarioRun run = new ScenarioRun(
                ScenarioReader.read("fixture.yaml", yaml), seed, CliStyle.MODERN, new RecordingOutput(), false);
        run.setUp();
        return new ClusterFixture(run);
    }

    public ScenarioRun run() {
        return run;
    }

    public long now() {
        return run.cluster().now();
    }

    public void advance(long micros) {
        run.cluster().loop().runUntil(now() + micros);
    }

    /**
     * Advances time until the condition holds and returns the elapsed time in µs.
     *
     * @throws AssertionError on timeout
     */
    public long await(String description, long timeoutMicros, BooleanSupplier condition) {
        long start = now();
        if (!run.cluster().loop().runUntil(start + timeoutMicros, condition)) {
            throw new AssertionError("timed out after " + timeoutMicros / SECOND + " s waiting for " + description);
        }
        return now() - start;
    }

    public SimServer server(String name) {
        return run.cluster().servers().stream()
                .filter(s -> s.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public Optional<SimServer> leader(GroupRef group) {
        return run.inspector().leader(group);
    }

    public SimServer leaderOf(GroupRef group) {
        return leader(group).orElseThrow(() -> new AssertionError(group.text() + " has no leader"));
    }

    /** Returns the group's peers other than its leader. */
    public List<SimServer> followers(GroupRef group) {
        SimServer leader = leaderOf(group);
        return run.inspector().peers(group).stream().filter(s -> s != leader).toList();
    }

    public boolean isFullyReplicated(GroupRef group, int replicas) {
        return run.inspector().hasReplicas(group, replicas) && run.inspector().isCurrent(group);
    }

    public void kill(SimServer... servers) {
        for (SimServer server : servers) {
            run.cluster().kill(server);
        }
    }

    public CommandResult nats(String line, String... answers) {
        return run.nats(line, answers);
    }

    /** Sends a request through a server as the user {@code app} and returns the response. */
    public String request(SimServer server, String subject, String body) {
        return request(server, "app", subject, body);
    }

    /** Sends a request through a server as the user {@code app} or {@code admin} and returns the response. */
    public String request(SimServer server, String user, String subject, String body) {
        String account = user.equals("admin") ? "$SYS" : "APP";
        SimConnection connection =
                new SimConnection(run.cluster(), run.cluster().connect(server, account, user));
        CliConnection.RequestResult response = connection.request(subject, Headers.NONE, Payload.of(body), 5 * SECOND);
        connection.close();
        return response instanceof CliConnection.RequestResult.Success received
                ? received.message().payload().text()
                : response.toString();
    }
}
