package wavetank.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.opentest4j.TestAbortedException;
import wavetank.core.api.common.Headers;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.model.topology.ServerProfile;
import wavetank.sim.model.topology.TimingProfile;
import wavetank.testkit.ActionKind;
import wavetank.testkit.Cluster;
import wavetank.testkit.ClusterArbitraries;
import wavetank.testkit.ClusterAssertions;
import wavetank.testkit.ClusterBuilder;
import wavetank.testkit.ClusterTopology;
import wavetank.testkit.ConsumerHandle;
import wavetank.testkit.FaultScheduleArbitrary;
import wavetank.testkit.InvariantViolationError;
import wavetank.testkit.JetStreamException;
import wavetank.testkit.ReceivedMessage;

/** Checks that whatever a test does to a cluster, its export replays to the same state and outcome. */
final class ExportPropertyTest {
    private static final String STREAM = ClusterArbitraries.STREAM;
    private static final String CONSUMER = ClusterArbitraries.CONSUMER;
    private static final String SUBJECT = ClusterArbitraries.SUBJECT;

    /** One call of a test. */
    record Call(String name, Consumer<Cluster> body) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** A generated test. */
    record Program(
            long seed,
            ClusterTopology topology,
            Set<Option> options,
            StreamConfig stream,
            ConsumerConfig consumer,
            List<Call> calls) {}

    /** The settings of a cluster other than its topology. */
    enum Option {
        OLD_VERSION,
        TEST_TIMING,
        SYNC_ALWAYS,
        DATAGRAMS,
        SLOW_DISK,
        ALLOW_ANOMALIES,
        NO_CHECKS
    }

    @Property(tries = 25, seed = "1")
    void exportsReplay(@ForAll("programs") Program program) {
        assertReplays(program);
    }

    @net.jqwik.api.Tag("campaign")
    @Property(tries = 600, seed = "2")
    void manyExportsReplay(@ForAll("programs") Program program) {
        assertReplays(program);
    }

    private static void assertReplays(Program program) {
        Cluster cluster;
        try {
            cluster = build(program);
        } catch (InvariantViolationError e) {
            throw new TestAbortedException("the cluster failed while forming, so there is nothing to export", e);
        }
        try {
            attempt(() -> cluster.addStream(program.stream()).addConsumer(program.consumer()));
            program.calls().forEach(call -> attempt(() -> call.body().accept(cluster)));
        } catch (InvariantViolationError e) {
            Replay.exactly(cluster).assertBreaks(e.invariant());
            return;
        } catch (AssertionError e) {
            Replay replay = Replay.exactly(cluster);
            assertThat(replay.unmet())
                    .as("%s%n%s", e.getMessage(), replay.yaml())
                    .hasSize(1);
            return;
        }
        Replay.exactly(cluster).assertPasses();
    }

    /** Makes a call that may fail or may not apply to the cluster's current state. */
    private static void attempt(Runnable call) {
        Throwable thrown = catchThrowable(call::run);
        if (thrown instanceof Error error) {
            throw error;
        }
        if (thrown != null) {
            assertThat(thrown)
                    .isInstanceOfAny(
                            JetStreamException.class, IllegalArgumentException.class, IllegalStateException.class);
        }
    }

    private static Cluster build(Program program) {
        ClusterBuilder builder = Cluster.builder()
                .topology(program.topology())
                .seed(program.seed())
                .account("OTHER");
        for (Option option : program.options()) {
            switch (option) {
                case OLD_VERSION -> builder.version(ServerProfile.V2_12_1);
                case TEST_TIMING -> builder.timing(TimingProfile.TEST_SUITE);
                case SYNC_ALWAYS -> builder.syncAlways();
                case DATAGRAMS -> builder.datagrams(0.01, 0.1 + 0.2).packetLoss(0.001);
                case SLOW_DISK -> builder.diskLatency(Duration.ofNanos(77_000), Duration.ofMillis(3));
                case ALLOW_ANOMALIES -> builder.allow(Invariant.values());
                case NO_CHECKS -> builder.checkInvariants(false);
            }
        }
        return builder.build();
    }

    @Provide
    Arbitrary<Program> programs() {
        return ClusterArbitraries.streamConfigs().flatMap(stream -> Combinators.combine(
                        Arbitraries.longs(),
                        ClusterArbitraries.topologies(),
                        Arbitraries.of(Option.class).set().ofMaxSize(3),
                        ClusterArbitraries.consumerConfigs(stream, CONSUMER),
                        calls().list().ofMinSize(3).ofMaxSize(14))
                .as((seed, topology, options, consumer, calls) ->
                        new Program(seed, topology, options, stream, consumer, calls)));
    }

    private static Arbitrary<Call> calls() {
        FaultScheduleArbitrary schedules = ClusterArbitraries.faultSchedules()
                .including(ActionKind.values())
                .ofMaxSize(5);
        return Arbitraries.oneOf(
                schedules.map(schedule -> new Call("run " + schedule, cluster -> cluster.run(schedule))),
                schedules.actions().map(action -> new Call("perform " + action, cluster -> cluster.perform(action))),
                ClusterArbitraries.workloads()
                        .map(workload -> new Call(
                                "start " + workload,
                                cluster -> cluster.start(workload.lasting(Duration.ofSeconds(5))))),
                ClusterArbitraries.streamConfigs()
                        .map(config -> new Call("update " + config, cluster -> cluster.stream(STREAM)
                                .update(config))),
                Arbitraries.longs()
                        .between(0, 8_000_000)
                        .map(micros -> new Call(
                                "run for " + micros + "us",
                                cluster -> cluster.runFor(Duration.ofNanos(micros * 1_000)))),
                publishes(),
                Arbitraries.of(directCalls()),
                Arbitraries.of(directCalls()));
    }

    private static Arbitrary<Call> publishes() {
        Arbitrary<byte[]> payloads = Arbitraries.oneOf(
                Arbitraries.bytes().array(byte[].class).ofMaxSize(20),
                Arbitraries.strings().ofMaxLength(20).map(text -> text.getBytes(StandardCharsets.UTF_8)));
        return Combinators.combine(
                        payloads, Arbitraries.strings().ofMaxLength(5), Arbitraries.of(SUBJECT, SUBJECT, "nowhere"))
                .as((payload, id, subject) -> new Call(
                        "publish " + Arrays.toString(payload) + " with id " + id + " to " + subject,
                        cluster -> cluster.publish(subject, payload, Headers.of("Nats-Msg-Id", id))));
    }

    private static List<Call> directCalls() {
        return List.of(
                new Call("fetch and ack", cluster -> consumer(cluster).fetch(3).forEach(ReceivedMessage::ack)),
                new Call("fetch and nak", cluster -> consumer(cluster)
                        .fetch(2, Duration.ofMillis(300))
                        .forEach(message -> message.nak(Duration.ofMillis(5)))),
                new Call("fetch and term", cluster -> consumer(cluster).fetch(1).forEach(ReceivedMessage::term)),
                new Call("delete consumer", cluster -> consumer(cluster).delete()),
                new Call("consumer step-down", cluster -> consumer(cluster).stepDown()),
                new Call("meta step-down", cluster -> cluster.meta().stepDown()),
                new Call("purge", cluster -> cluster.stream(STREAM).purge(SUBJECT, 1)),
                new Call("delete message", cluster -> cluster.stream(STREAM).deleteMessage(1)),
                new Call("delete stream", cluster -> cluster.stream(STREAM).delete()),
                new Call("add stream", cluster -> cluster.addStream(STREAM, 1, SUBJECT)
                        .addConsumer(CONSUMER)),
                new Call("same name in another account", cluster -> cluster.account("OTHER")
                        .addStream(STREAM, 1, SUBJECT)
                        .addConsumer(CONSUMER)
                        .fetch(1)),
                new Call(
                        "raw request",
                        cluster -> cluster.request("$JS.API.STREAM.INFO." + STREAM, "{\"deleted_details\": true}")),
                new Call(
                        "kill leader",
                        cluster -> cluster.stream(STREAM).leader().ifPresent(cluster::kill)),
                new Call("add server", cluster -> cluster.addServer("extra")),
                new Call("heal", Cluster::heal),
                new Call("settle", Cluster::healAndSettle),
                new Call("reports", cluster -> NatsCommands.on(cluster).reports()),
                new Call(
                        "await leader",
                        cluster ->
                                cluster.runUntil(() -> cluster.meta().leader().isPresent(), Duration.ofSeconds(5))),
                new Call(
                        "await no leader",
                        cluster -> cluster.tryRunUntil(
                                () -> cluster.meta().leader().isEmpty(), Duration.ofSeconds(3))),
                new Call("assert no loss", cluster -> ClusterAssertions.assertThat(cluster)
                        .hasNoLostMessages()),
                new Call("assert converged", cluster -> ClusterAssertions.assertThat(cluster)
                        .hasConverged()),
                new Call("settle and assert", cluster -> {
                    cluster.healAndSettle();
                    ClusterAssertions.assertThat(cluster)
                            .hasNoLostMessages()
                            .hasNoUnavailableMessages()
                            .hasConverged();
                }));
    }

    private static ConsumerHandle consumer(Cluster cluster) {
        return cluster.stream(STREAM).consumer(CONSUMER);
    }
}
