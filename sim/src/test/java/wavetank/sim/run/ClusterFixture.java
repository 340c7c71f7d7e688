package wavetank.sim.run;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import wavetank.core.api.Headers;
import wavetank.core.api.Payload;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.nats.CliConnection;
import wavetank.sim.report.CliStyle;
import wavetank.sim.scenario.GroupRef;
import wavetank.sim.scenario.file.ScenarioReader;

/** A cluster at t0 to try things in. */
final class ClusterFixture {
    static final GroupRef META = new GroupRef.Meta();
    static final GroupRef ORDERS = new GroupRef.Stream("ORDERS");

    /** One cluster of five, nothing in it. */
    static final String FIVE = "scenario: five servers\nclusters: [{name: C1, servers: 5}]\n";

    /** The same with a stream of three replicas. */
    static final String FIVE_WITH_ORDERS =
            FIVE + "streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, consumers: [{name: NEW}]}]\n";

    private final ScenarioRun run;

    private ClusterFixture(ScenarioRun run) {
        this.run = run;
    }

    /** Sets up what a scenario file says; {@code text} is the file. */
    static ClusterFixture start(String text, long seed) {
        return start(text, seed, CliStyle.MODERN);
    }

    static ClusterFixture start(String text, long seed, CliStyle style) {
        ScenarioRun run = new ScenarioRun(ScenarioReader.read("lab.yaml", text), seed, style, new RecordingOutput());
        run.setUp();
        return new ClusterFixture(run);
    }

    /** The same without rules held against what happens, as clusters are served. */
    static ClusterFixture startUnchecked(String text, long seed) {
        ScenarioRun run = new ScenarioRun(
                ScenarioReader.read("lab.yaml", text), seed, CliStyle.MODERN, new RecordingOutput(), false);
        run.setUp();
        return new ClusterFixture(run);
    }

    ScenarioRun run() {
        return run;
    }

    long now() {
        return run.cluster().now();
    }

    void advance(long micros) {
        run.cluster().loop().runUntil(now() + micros);
    }

    /** Lets time pass until something holds; how long that took, µs. */
    long await(String description, long timeoutMicros, BooleanSupplier condition) {
        long start = now();
        if (!run.cluster().loop().runUntil(start + timeoutMicros, condition)) {
            throw new AssertionError("within " + timeoutMicros / SECOND + " s there was not " + description);
        }
        return now() - start;
    }

    SimServer server(String name) {
        return run.cluster().servers().stream()
                .filter(s -> s.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    Optional<SimServer> leader(GroupRef group) {
        return run.inspector().leader(group);
    }

    SimServer leaderOf(GroupRef group) {
        return leader(group).orElseThrow(() -> new AssertionError(group.text() + " has no leader"));
    }

    /** Who holds the group, but for its leader. */
    List<SimServer> followers(GroupRef group) {
        SimServer leader = leaderOf(group);
        return run.inspector().peers(group).stream().filter(s -> s != leader).toList();
    }

    boolean isFullyReplicated(GroupRef group, int replicas) {
        return run.inspector().hasReplicas(group, replicas) && run.inspector().isCurrent(group);
    }

    void kill(SimServer... servers) {
        for (SimServer server : servers) {
            run.cluster().kill(server);
        }
    }

    CommandResult nats(String line, String... answers) {
        return run.nats(line, answers);
    }

    /** The answer to a request of the user {@code app} at a server. */
    String request(SimServer server, String subject, String body) {
        return request(server, "app", subject, body);
    }

    /** The answer to a request of a user, {@code app} or {@code admin}, at a server. */
    String request(SimServer server, String user, String subject, String body) {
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
