package wavetank.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.core.api.common.Headers;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.scenario.file.ScenarioReader;
import wavetank.sim.shrink.RunFailure;
import wavetank.sim.shrink.ScenarioShrinker;
import wavetank.testkit.ApiErrorException;
import wavetank.testkit.Cluster;
import wavetank.testkit.ClusterAction;
import wavetank.testkit.ClusterAssertions;
import wavetank.testkit.ConsumerHandle;
import wavetank.testkit.GroupTarget;
import wavetank.testkit.InvariantViolationError;
import wavetank.testkit.NoRespondersException;
import wavetank.testkit.StreamHandle;
import wavetank.testkit.Target;
import wavetank.testkit.Workload;

/** Checks the text and the outcome of exported tests. */
final class ClusterExportTest {
    private final Cluster cluster = Cluster.builder().seed(7).build();

    /** Returns the export with placeholders for its times and digest, which depend on details of the simulation. */
    private static String masked(String yaml) {
        return yaml.replaceAll("(at:?|for:) \\d[\\dms.u]*s", "$1 T").replaceAll("digest \\p{XDigit}{16}", "digest D");
    }

    @Test
    void passingTestIsReadableAndPasses() {
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
        ConsumerHandle worker = orders.addConsumer("WORKER");
        cluster.publish("orders.new", new byte[16]);
        cluster.publish("orders.new", "{\"id\": 2}".getBytes(StandardCharsets.UTF_8), Headers.of("Nats-Msg-Id", "b"));
        worker.fetch(1).get(0).ack();
        assertThatThrownBy(() -> cluster.publish("invoices.new", new byte[] {-1}))
                .isInstanceOf(NoRespondersException.class);
        cluster.start(Workload.publish("orders.new").ratePerSecond(5));
        cluster.kill("n2");
        cluster.runFor(Duration.ofSeconds(20));
        cluster.healAndSettle();
        ClusterAssertions.assertThat(cluster).hasNoLostMessages().hasConverged();

        assertThat(masked(Replay.exactly(cluster).assertPasses().yaml()))
                .isEqualTo(
                        """
                        # Exported from a test. 'wavetank run' replays it and ends at T with digest D.
                        scenario: Recorded test
                        seed: 7
                        servers: 3
                        timeline:
                          - {at: T, add stream: {name: ORDERS, subjects: [orders.>], replicas: 3}}
                          - {add consumer: {stream: ORDERS, durable: WORKER}}
                          - {publish: {to: orders.new, size: 16B}}
                          - {publish: {to: orders.new, payload: '{"id": 2}', headers: {Nats-Msg-Id: b}}}
                          - {fetch: {consumer: ORDERS > WORKER, wait: 1s}}
                          - {ack: {consumer: ORDERS > WORKER, sequence: 1, delivery: 1}}
                          - {publish: {to: invoices.new, base64: "/w=="}, expect: [command fails: no responders on invoices.new]}
                          - {add workload: {name: workload-1, publish: {to: orders.new, rate: 5/s, size: 256B}}}
                          - {at: T, kill: n2}
                          - {at: T, settle: yes}
                          - {expect: [lost: 0]}
                          - {expect: all groups have converged}
                        run for: T
                        settle: no
                        """);
    }

    @Test
    void clusterWithoutActionsReplays() {
        Replay.exactly(cluster).assertPasses();
        cluster.runFor(Duration.ofNanos(1_000));
        Replay.exactly(cluster).assertPasses();
    }

    @Test
    void workloadWithoutAcknowledgmentsIsNotInconclusive() {
        cluster.start(Workload.publish("nowhere"));
        cluster.runFor(Duration.ofSeconds(1));

        Replay.exactly(cluster).assertPasses();
    }

    @ParameterizedTest
    @ValueSource(strings = {"meta", "null", "and", "123", "a:b", "[a,b]", "{a}", "#a", "-", "é😀", "'\"", "${x}", "~"})
    void awkwardNamesReplay(String name) {
        Cluster named = Cluster.builder().seed(Long.MIN_VALUE).build();
        named.addServer("all");
        StreamHandle stream = named.addStream(name, 3, "s." + name);
        ConsumerHandle consumer = stream.addConsumer(name);
        named.publish(
                "s." + name,
                name.getBytes(StandardCharsets.UTF_8),
                Headers.of("A", name).with("B", "").with("A", " "));
        consumer.fetch(1).get(0).nak();
        named.start(Workload.consume(name, name));
        stream.stepDown();
        named.pause("all");
        named.healAndSettle();
        ClusterAssertions.assertThat(stream).hasLeader().hasConverged();
        ClusterAssertions.assertThat(consumer).hasLeader();
        ClusterAssertions.assertThat(named).hasLeaderInEveryGroup();

        Replay.exactly(named).assertPasses();
    }

    @Test
    void rejectedConfigurationReplays() {
        StreamConfig invalid = StreamConfig.builder("S", "a..b").maxAgeNanos(-1).build();
        assertThatThrownBy(() -> cluster.addStream(invalid)).isInstanceOf(ApiErrorException.class);

        assertThat(Replay.exactly(cluster).assertPasses().yaml()).contains("max_age: -1ns", "command fails: ");
    }

    static Stream<Arguments> failedChecks() {
        return Stream.of(
                failedCheck("all groups have converged", cluster -> ClusterAssertions.assertThat(cluster)
                        .hasConverged()),
                failedCheck("unavailable: 0", cluster -> ClusterAssertions.assertThat(cluster)
                        .hasNoUnavailableMessages()),
                failedCheck("lost: >= 1", cluster -> ClusterAssertions.assertThat(cluster)
                        .hasLostMessages()),
                failedCheck("meta can commit", cluster -> ClusterAssertions.assertThat(cluster)
                        .hasMetaLeader()),
                failedCheck("S has 1 replicas", cluster -> ClusterAssertions.assertThat(cluster.stream("S"))
                        .hasReplicas(1)),
                failedCheck("S can commit and S leader is all but n1", cluster -> ClusterAssertions.assertThat(
                                cluster.stream("S"))
                        .hasLeaderOtherThan("n1")),
                failedCheck(
                        "S can commit",
                        cluster -> cluster.runUntil(
                                () -> cluster.stream("S").leader().isPresent(), Duration.ofSeconds(9))));
    }

    private static Arguments failedCheck(String expectation, Consumer<Cluster> check) {
        return Arguments.of(expectation, check);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("failedChecks")
    void failedCheckFailsTheReplay(String expectation, Consumer<Cluster> check) {
        cluster.addStream("S", 3, "s");
        cluster.publish("s", new byte[1]);
        cluster.kill("n1");
        cluster.kill("n2");
        cluster.runFor(Duration.ofSeconds(30));
        assertThatThrownBy(() -> check.accept(cluster)).isInstanceOf(AssertionError.class);

        Replay replay = Replay.exactly(cluster);

        assertThat(replay.unmet()).containsExactly(expectation);
        assertThat(replay.yaml()).contains("# The test failed at ").doesNotContain("No expectation states");
    }

    @Test
    void checkWithoutAnExpectationBecomesAComment() {
        assertThatThrownBy(() -> cluster.runUntil(() -> false, Duration.ofSeconds(2)))
                .isInstanceOf(AssertionError.class);

        assertThat(Replay.exactly(cluster).assertPasses().yaml())
                .contains("# The test failed at 2s: The condition of runUntil did not hold within 2s.")
                .contains("# No expectation states this check");
    }

    @Test
    void assertionInsideAConditionIsNotExported() {
        cluster.runUntil(
                () -> ClusterAssertions.assertThat(cluster).hasNoLostMessages() != null
                        && cluster.now().toSeconds() > 0,
                Duration.ofSeconds(2));

        assertThat(Replay.exactly(cluster).assertPasses().yaml()).doesNotContain("lost");
    }

    /** Loses a message among actions that have nothing to do with the loss. */
    private static void loseAMessage(Cluster lossy) {
        lossy.addStream("ORDERS", 1, "orders.>");
        lossy.addStream("OTHER", 3, "other").addConsumer("IDLE");
        lossy.publish("other", new byte[100]);
        lossy.publish("orders.new", new byte[8]);
        lossy.meta().stepDown();
        lossy.perform(ClusterAction.powerOff(Target.leaderOf(GroupTarget.stream("ORDERS"))));
        lossy.healAndSettle();
    }

    @Test
    void anomalyOccursAgain() {
        InvariantViolationError error = assertThrows(InvariantViolationError.class, () -> loseAMessage(cluster));

        Replay.exactly(cluster).assertBreaks(error.invariant());
    }

    @Test
    void lostMessagesCanBeShrunk() {
        Cluster lossy = Cluster.builder().allow(Invariant.values()).build();
        loseAMessage(lossy);
        assertThatThrownBy(() -> ClusterAssertions.assertThat(lossy).hasNoLostMessages())
                .isInstanceOf(AssertionError.class);
        String yaml = Replay.exactly(lossy).yaml();
        RunFailure failure = RunFailure.find(ScenarioReader.read("a.yaml", yaml), lossy.seed())
                .orElseThrow();

        String shrunk = new ScenarioShrinker(
                        "a.yaml",
                        lossy.seed(),
                        failure,
                        trials -> IntStream.range(0, trials.size())
                                .filter(i -> trials.get(i).getAsBoolean())
                                .findFirst(),
                        80)
                .shrink(yaml);

        assertThat(Replay.of(yaml).result().acked()).isEqualTo(2);
        assertThat(failure.descriptions()).containsExactly("UNMET lost: 0");
        assertThat(Replay.of(shrunk).unmet()).containsExactly("lost: 0");
        assertThat(shrunk).contains("add stream", "power off").doesNotContain("OTHER", "transfer leadership");
    }

    @Test
    void explainWorksOnStreamsThatTheTestAdded() {
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
        cluster.kill(orders.leader().orElseThrow());
        cluster.healAndSettle();
        ScenarioRun run = new ScenarioRun(
                ScenarioReader.read("a.yaml", cluster.toScenario()), cluster.seed(), CliStyle.MODERN, new NoOpOutput());
        run.recordElections();
        run.setUp();
        run.runToEnd();

        assertThat(run.explain(List.of("leader", "ORDERS")).toString())
                .contains(orders.leader().orElseThrow());
        assertThat(run.explain(List.of("peer-remove", "n1")).toString()).contains("ORDERS");
    }

    @Test
    void writesTheFileAndItsDirectory(@TempDir Path directory) {
        Path file = directory.resolve("failures/a.yaml");

        cluster.writeScenario(file);

        assertThat(file).hasContent(cluster.toScenario());
        assertThatThrownBy(() -> cluster.writeScenario(directory))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageStartingWith("cannot write " + directory);
    }
}
