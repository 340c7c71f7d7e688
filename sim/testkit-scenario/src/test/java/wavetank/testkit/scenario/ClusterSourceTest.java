package wavetank.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.run.output.RunResult;
import wavetank.testkit.Cluster;
import wavetank.testkit.ClusterAssertions;
import wavetank.testkit.InvariantViolationError;

/** Starts clusters from files, continues them, and exports them. */
final class ClusterSourceTest {
    private static final Path CAPTURES = Path.of("sim", "testdata", "importer");

    private static final String SCENARIO =
            """
            scenario: Orders under faults
            seed: 5..9
            servers: 5
            streams:
              - {name: ORDERS, subjects: [orders.>], replicas: 3, messages: 10 x 1KiB, consumers: [WORK]}
            workload:
              - publish: {to: orders.new, rate: 2/s}
            timeline:
              - {every: 6s, show: nats stream ls}
              - {at: 1s, kill: leader of ORDERS, as: victim}
              - {when: ORDERS has a leader, pause: one follower of meta, for: 1s}
            faults:
              - {at: 15s, clog: one, for: 1s}
            nemesis: {faults: [slow], quiet: 2s, every: 2s, recover: 1s, until: 5s before end}
            run for: 20s
            expect: [lost: 0]
            show: nats stream report
            """;

    private final ClusterSource source = ClusterSource.fromScenarioText(SCENARIO);

    /** Does more to the cluster and asserts that the export still replays. */
    private static void continueAndReplay(Cluster cluster) {
        cluster.runFor(Duration.ofSeconds(13));
        NatsCommands.on(cluster).streamReport();
        cluster.healAndSettle();
        ClusterAssertions.assertThat(cluster).hasNoLostMessages().hasConverged();
        Replay.exactly(cluster).assertPasses();
    }

    @Test
    void startOnlySetsUp() {
        Cluster cluster = source.start();

        assertThat(cluster.seed()).isEqualTo(5);
        assertThat(cluster.now()).isZero();
        ClusterAssertions.assertThat(cluster.stream("ORDERS")).hasLeader().hasConsumers("WORK");
        continueAndReplay(cluster);
        ClusterAssertions.assertThat(cluster.stream("ORDERS")).hasMessageCount(10);
        assertThat(cluster.toScenario()).doesNotContain("kill", "clog", "nemesis");
    }

    @Test
    void startWithWorkloadsPublishes() {
        Cluster cluster = source.seed(-3).startWithWorkloads();

        continueAndReplay(cluster);

        assertThat(cluster.seed()).isEqualTo(-3);
        ClusterAssertions.assertThat(cluster.stream("ORDERS")).hasMessageCountAtLeast(30);
    }

    @Test
    void runTimelineMatchesTheScenarioRunner() {
        Cluster cluster = source.runTimeline();
        RunResult runner = Replay.of(SCENARIO.replace("show: nats stream report", "settle: no"))
                .result();

        assertThat(cluster.now()).isEqualTo(Duration.ofSeconds(20));
        assertThat(cluster.digest()).isEqualTo(runner.digest());
        assertThat(cluster.servers())
                .filteredOn(server -> !cluster.server(server).running())
                .hasSize(1);
        continueAndReplay(cluster);
    }

    @Test
    void anExportCanBeLoadedAndContinued(@TempDir Path directory) {
        Cluster first = Cluster.builder().seed(3).build();
        first.addStream("S", 3, "s").addConsumer("C");
        first.publish("s", new byte[1]);
        first.kill("n3");
        first.writeScenario(directory.resolve("a.yaml"));

        Cluster second = ClusterSource.fromScenario(directory.resolve("a.yaml")).runTimeline();

        assertThat(second.digest()).isEqualTo(first.digest());
        continueAndReplay(second);
    }

    @Test
    void failingTimelineFailsTheTest() {
        ClusterSource failing = ClusterSource.fromScenarioText(
                "scenario: A\nservers: 3\ntimeline:\n  - {kill: n1, expect: [lost: 1]}\n");

        assertThatThrownBy(failing::runTimeline)
                .isInstanceOf(AssertionError.class)
                .hasMessage("The timeline failed with seed 1:\n  scenario:4: lost: 1: 0");
    }

    @Test
    void lossFailsTheTimelineUnlessTheScenarioExpectsIt() {
        String lossy =
                """
                scenario: A
                servers: 3
                streams: [{name: S}]
                timeline: [{publish: S}, {power off: leader of S}, {settle: yes}]
                """;

        assertThatThrownBy(ClusterSource.fromScenarioText(lossy)::runTimeline)
                .isInstanceOf(InvariantViolationError.class);
        Replay.exactly(ClusterSource.fromScenarioText(lossy + "expect: [lost: 1]\n")
                        .runTimeline())
                .assertPasses();
    }

    @Test
    void importsAnAuditArchive() {
        ClusterSource imported = ClusterSource.fromCapture(CAPTURES.resolve("five-servers.zip"));
        Cluster cluster = imported.start();

        assertThat(cluster.servers()).hasSize(5);
        assertThat(cluster.streams()).isNotEmpty();
        assertThat(imported.notes()).isNotEmpty();
        continueAndReplay(cluster);
    }

    @Test
    void importsJszResponses() {
        Cluster cluster =
                ClusterSource.fromCapture(CAPTURES.resolve("kinds.ndjson")).start();

        Replay.exactly(cluster).assertPasses();
        assertThat(cluster.toScenario()).contains("streams:");
    }

    @Test
    void readsServerConfigurations(@TempDir Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            files.add(Files.writeString(
                    directory.resolve("server " + i + ".conf"),
                    """
                    server_name: s#
                    port: 422#
                    server_tags: ["az:#"]
                    jetstream { store_dir: /data/#, sync_interval: always }
                    cluster { name: east, port: 622#, routes: ["nats://localhost:6221"] }
                    accounts { SHOP { jetstream: enabled, users: [{user: shop, password: secret}] } }
                    """
                            .replace("#", Integer.toString(i))));
        }

        Cluster cluster =
                ClusterSource.fromServerConfigs(files.toArray(Path[]::new)).start();

        assertThat(cluster.servers()).containsExactly("s1", "s2", "s3");
        assertThat(cluster.addStream("S", 3, "s").account()).isEqualTo("SHOP");
        assertThat(NatsCommands.on(cluster).streamReport()).contains(" S ");
        continueAndReplay(cluster);
    }

    @Test
    void badInputNamesTheProblem(@TempDir Path directory) throws IOException {
        Path missing = directory.resolve("missing");
        Path junk = Files.writeString(directory.resolve("junk"), "scenario: A\nservers: many\n");

        assertThatThrownBy(() -> ClusterSource.fromScenario(missing))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessage("cannot read " + missing + ": no such file");
        assertThatThrownBy(() -> ClusterSource.fromScenario(junk))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(junk + ":2:10: invalid number 'many'");
        assertThatThrownBy(() -> ClusterSource.fromCapture(junk))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not a capture");
        assertThatThrownBy(() -> ClusterSource.fromServerConfigs(missing))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("missing");
        assertThatThrownBy(ClusterSource::fromCapture).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> ClusterSource.fromScenarioText(null))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("yaml");
        assertThatThrownBy(
                        ClusterSource.fromScenarioText("scenario: A\nservers: 3\nstreams: [{name: S, sealed: yes}]")
                                ::start)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("scenario:3:11: ");
    }
}
