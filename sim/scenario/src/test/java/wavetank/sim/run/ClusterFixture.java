package wavetank.sim.run;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.command.CommandResult;
import wavetank.sim.run.command.SimConnection;
import wavetank.sim.scenario.GroupRef;
import wavetank.sim.scenario.file.ScenarioReader;

/** A cluster at t0 to try things in. */
public final class ClusterFixture {
    public static final GroupRef META = new GroupRef.Meta();
    public static final GroupRef ORDERS = new GroupRef.Stream("ORDERS");

    /** One cluster of five, nothing in it. */
    public static final String FIVE = "scenario: five servers\nclusters: [{name: C1, servers: 5}]\n";

    /** The same with a stream of three replicas. */
    public static final String FIVE_WITH_ORDERS =
            FIVE + "streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, consumers: [{name: NEW}]}]\n";

    private final ScenarioRun run;

    private ClusterFixture(ScenarioRun run) {
        this.run = run;
    }

    /** Sets up what a scenario file says; {@code text} is the file. */
    public static ClusterFixture start(String text, long seed) {
        return start(text, seed, CliStyle.MODERN);
    }

    static ClusterFixture start(String text, long seed, CliStyle style) {
        ScenarioRun run = new ScenarioRun(ScenarioReader.read("lab.yaml", text), seed, style, new RecordingOutput());
        run.setUp();
        return new ClusterFixture(run);
    }

    /** The same without rules held against what happens, as clusters are served. */
    public static ClusterFixture startUnchecked(String text, long seed) {
        ScenarioRun run = new ScenarioRun(
                ScenarioReader.read("lab.yaml", text), seed, CliStyle.MODERN, new RecordingOutput(), false);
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

    /** Lets time pass until something holds; how long that took, µs. */
    public long await(String description, long timeoutMicros, BooleanSupplier condition) {
        long start = now();
        if (!run.cluster().loop().runUntil(start + timeoutMicros, condition)) {
            throw new AssertionError("within " + timeoutMicros / SECOND + " s there was not " + description);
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

    /** Who holds the group, but for its leader. */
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

    /** The answer to a request of the user {@code app} at a server. */
    public String request(SimServer server, String subject, String body) {
        return request(server, "app", subject, body);
    }

    /** The answer to a request of a user, {@code app} or {@code admin}, at a server. */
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
