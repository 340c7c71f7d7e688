package wavetank.sim.run.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.CompletedRun;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.scenario.file.ScenarioReader;

/**
 * Runs workloads and administrative commands while random faults are injected, and checks that the {@code textbook}
 * server profile violates no invariant. A failure message contains the scenario file, as minimized by jqwik.
 */
class AdministrationUnderFaultsTest {
    /**
     * Number of runs per jqwik try, each with its own timeline and seed. {@code -Dadministration.runs=100} gives over a
     * thousand runs.
     */
    private static final int RUNS_PER_TRY = Integer.getInteger("administration.runs", 1);

    private static final String SCENARIO_HEADER =
            """
            scenario: Administration under faults
            server: textbook
            clusters:
              - name: C1
                servers: [{name: n1, tags: [left]}, {name: n2, tags: [left]}, {name: n3, tags: [left, right]}, {name: n4, tags: [right]}, {name: n5, tags: [right]}]
              - {name: C2, servers: [n6, n7, n8]}
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, consumers: [{name: WORK}]}]
            workload: [{publish: {to: orders.new, rate: 2/s}}, {consume: {stream: ORDERS, consumer: WORK}}]
            nemesis: {faults: [kill, pause, partition, slow, stop, power off], every: 6s, until: 10s before end}
            run for: 90s
            timeline:
            """;

    private static final List<String> ADMIN_COMMANDS = List.of(
            "stream add EXTRA --subjects 'extra.>' --replicas 3 --defaults",
            "stream rm EXTRA --force",
            "stream rmm ORDERS 5 --force",
            "stream purge ORDERS --force --keep 10",
            "stream cluster step-down ORDERS",
            "consumer cluster step-down ORDERS WORK",
            "server cluster step-down --force",
            "consumer rm ORDERS WORK --force",
            "consumer edit ORDERS WORK --force --max-pending 50",
            "consumer edit ORDERS WORK --force --replicas 1",
            "consumer edit ORDERS WORK --force --replicas 3",
            "stream edit ORDERS --force --max-msgs 50",
            "stream edit ORDERS --force --replicas 1",
            "stream edit ORDERS --force --replicas 5",
            "stream edit ORDERS --force --replicas 3",
            "stream edit ORDERS --force --tag left",
            "stream edit ORDERS --force --tag right",
            "stream edit ORDERS --force --cluster C2",
            "stream edit ORDERS --force --cluster C1",
            "stream cluster peer-remove ORDERS n1 --force",
            "stream cluster peer-remove ORDERS n2 --force",
            "stream cluster peer-remove ORDERS n3 --force",
            "stream cluster peer-remove ORDERS n4 --force",
            "server cluster peer-remove n1 --force",
            "server cluster peer-remove n3 --force",
            "server cluster peer-remove n4 --force",
            "server cluster peer-remove n7 --force");

    @Test
    void restartedMetaLeaderDoesNotReuseGroupNames() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: Raft group names stay unique across a restart
                servers: 3
                meta leader: n1
                streams: [{name: ORDERS, replicas: 3}]
                timeline:
                  - {at: 5s, stop: n1}
                  - {after: 1s, start: n1}
                  - {after: 10s, run: nats server cluster step-down --host n1 --force}
                  - {after: 2s, run: "nats stream add EXTRA --subjects 'extra.>' --replicas 3 --defaults"}
                expect: [EXTRA is current, ORDERS is current]
                """);
        assertThat(outcome.failures()).isEmpty();
    }

    @Test
    void removedServersKeepDataUntilItIsReplicatedElsewhere() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: Removing two servers that host a majority of one stream and the only replica of another
                server: textbook
                servers: 5
                meta leader: n5
                streams:
                  - {name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n3], leader: n1, messages: 50 x 100B}
                  - {name: ONE, subjects: [one.>], replicas: 1, placed on: [n1], messages: 20 x 100B, consumers: [{name: WORK}]}
                timeline:
                  - {at: 1s, run: nats consumer next ONE WORK --count 3 --ack}
                  - {at: 2s, run: nats server cluster peer-remove n1 --force --timeout 90s}
                  - {at: 2s, run: nats server cluster peer-remove n2 --force --timeout 90s}
                  - {when: n1 holds no replica and n2 holds no replica and ORDERS is current, within: 120s}
                  - {after: 5s, run: nats consumer next ONE WORK --ack}
                expect: ['replicas of ORDERS: equal', ORDERS has at least 50 messages, ONE has at least 20 messages]
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.output("nats consumer next ONE WORK --ack")).contains("tries: 1 / cons seq: 4 / str seq: 4");
    }

    /** Only the leader is left when the stream is scaled to two replicas. */
    @Test
    void streamThatLostPeersScalesDownToRemainingPeers() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: Fewer peers than replicas
                servers: 3
                meta leader: n1
                streams: [{name: ORDERS, replicas: 3, leader: n1, messages: 10 x 10B}]
                timeline:
                  - {at: 1s, run: nats server cluster peer-remove n3 --force}
                  - {after: 5s, run: nats server cluster peer-remove n2 --force}
                  - {after: 5s, run: nats stream edit ORDERS --force --replicas 2}
                expect: [ORDERS has 1 replicas, ORDERS has at least 10 messages]
                """);
        assertThat(outcome.failures()).isEmpty();
    }

    /** Scaling while the stream is moving would create a third set of peers, in addition to the old and the new one. */
    @Test
    void movingStreamCannotBeScaled() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: Scale-up during a move
                server: textbook
                clusters: [{name: C1, servers: 3}, {name: C2, servers: 3}]
                streams: [{name: ORDERS, replicas: 1, placed on: [n1-c1], messages: 10 x 10B}]
                timeline:
                  - {at: 1s, run: nats stream edit ORDERS --force --cluster C2}
                  - {show: nats stream edit ORDERS --force --replicas 3}
                  - {when: cluster C1 holds 0 replicas and ORDERS has a leader, within: 60s}
                  - {run: nats stream edit ORDERS --force --replicas 3}
                expect: [cluster C1 holds 0 replicas, ORDERS has 3 replicas, ORDERS has at least 10 messages]
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.output("nats stream edit ORDERS --force --replicas 3"))
                .contains("stream move already in progress");
    }

    @Property(tries = 12, seed = "1", shrinking = ShrinkingMode.BOUNDED)
    @Tag("slow")
    void textbookProfileViolatesNoInvariant(@ForAll("timelines") List<String> timeline, @ForAll("seeds") long seed) {
        assertNoViolation(timeline, seed);
        for (int run = 1; run < RUNS_PER_TRY; run++) {
            assertNoViolation(timelines().sample(), seeds().sample());
        }
    }

    private static void assertNoViolation(List<String> timeline, long seed) {
        String text = SCENARIO_HEADER + String.join("", timeline);
        RecordingOutput recorder = new RecordingOutput();
        new ScenarioRun(ScenarioReader.read("found.yaml", text), seed, CliStyle.MODERN, recorder)
                .run(OptionalLong.empty());
        assertThat(recorder.failures())
                .as("./wavetank run found.yaml --seed %d, with found.yaml:%n%s", seed, text)
                .noneMatch(line -> line.startsWith("VIOLATION"));
    }

    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.longs().between(1, 1_000_000);
    }

    @Provide
    Arbitrary<List<String>> timelines() {
        return Combinators.combine(Arbitraries.integers().between(1, 12), Arbitraries.of(ADMIN_COMMANDS))
                .as((after, command) -> "  - {after: " + after + "s, show: \"nats " + command + "\"}\n")
                .list()
                .ofMinSize(3)
                .ofMaxSize(9);
    }
}
