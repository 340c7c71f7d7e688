package wavetank.sim.run.fault;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.CompletedRun;

/** Checks that overlapping faults on one server end independently. */
final class OverlappingFaultsTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: several faults at once
            servers: 3
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
            workload: [{publish: {to: orders.new, rate: 10/s}}]
            """;

    private static String replicaLineOfN3(String timeline) {
        CompletedRun outcome = CompletedRun.run(SCENARIO_HEADER + timeline);
        return outcome.lines("nats stream info ORDERS", "Replica: n3").get(0);
    }

    @Test
    void overlappingOverloadsEndIndependently() {
        assertThat(
                        replicaLineOfN3(
                                """
                        timeline:
                          - {at: 5s, overload: {target: n3, factor: 10}, for: 30s}
                          - {at: 8s, overload: {target: n3, factor: 20000}, for: 10s}
                          - {at: 25s, show: nats stream info ORDERS}
                        run for: 40s
                        """))
                .contains("current");
    }

    @Test
    void freeingDiskDoesNotResumePausedServer() {
        assertThat(
                        replicaLineOfN3(
                                """
                        timeline:
                          - {at: 5s, fill disk: n3, for: 10s}
                          - {at: 8s, pause: n3, for: 60s}
                          - {at: 30s, show: nats stream info ORDERS}
                        run for: 40s
                        """))
                .doesNotContain("current");
    }

    @Test
    void diskStaysSlowUntilLastFaultEnds() {
        ClusterFixture fixture = ClusterFixture.start("scenario: slow\nservers: 3\n", 1);
        Runnable undoFirst = fixture.run().cluster().diskFaults().slowDown(fixture.server("n3"), 10, null);
        Runnable undoSecond = fixture.run().cluster().diskFaults().slowDown(fixture.server("n3"), 2, null);
        undoSecond.run();
        assertThat(fixture.run().cluster().diskFaults().isSlow(fixture.server("n3")))
                .isTrue();
        undoFirst.run();
        assertThat(fixture.run().cluster().diskFaults().isSlow(fixture.server("n3")))
                .isFalse();
    }

    /** The timeline keeps its schedule while an entry's expectation is evaluated. */
    @Test
    void expectationDoesNotDelayLaterEntries() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                        timeline:
                          - {at: 5s, isolate: n3}
                          - {at: 10s, mark: a, expect: ["replicas of ORDERS: equal"]}
                          - {at: 20s, heal: all}
                          - {at: 21s, show: nats stream info ORDERS, expect: [ORDERS has a leader]}
                        run for: 30s
                        """);
        assertThat(outcome.failures()).hasSize(1);
        assertThat(outcome.output("nats stream info ORDERS")).contains("Replica: n3");
    }

    @Test
    void nemesisSkipsFaultsUnsupportedOnStandaloneServer() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: a standalone server with a nemesis
                servers: 1
                seed: 3
                streams: [{name: ORDERS, subjects: [orders.>]}]
                nemesis: {faults: [tear tail], every: 3s}
                run for: 2m
                allow: [D2, H1]
                """);
        assertThat(outcome.failures()).isEmpty();
    }
}
