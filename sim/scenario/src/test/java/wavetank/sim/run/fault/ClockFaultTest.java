package wavetank.sim.run.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.run.CompletedRun;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.scenario.file.ScenarioReader;

/** Checks that clock faults affect message timestamps but never cause elections. */
final class ClockFaultTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: clocks
            servers: 3
            streams:
              - {name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, max_age: 1h}
            """;

    @Test
    void messageTimestampComesFromLeaderClock() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                timeline:
                  - {at: 5s, clock: {target: n1, skew: 10m}, for: 10s}
                  - run: nats pub orders.new late --jetstream
                  - show: nats stream get ORDERS 1
                  - {at: 20s, run: nats pub orders.new right --jetstream}
                  - show: nats stream get ORDERS 2
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.output("nats stream get ORDERS 1")).contains("2026-01-01 00:10:");
        assertThat(outcome.output("nats stream get ORDERS 2")).contains("2026-01-01 00:00:");
    }

    @Test
    void rejectsSubMillisecondStrobeAndExcessiveDrift() {
        for (String setting : List.of("strobe: {amplitude: 1s, period: 1us}", "drift: 2000")) {
            String text = SCENARIO_HEADER + "timeline: [{at: 5s, clock: {target: n1, " + setting + "}}]\n";
            assertThatThrownBy(() -> ScenarioRun.requireSupported(ScenarioReader.read("clock.yaml", text)))
                    .isInstanceOf(ScenarioException.class)
                    .hasMessage("clock.yaml:5:12: 'clock n1' is not supported with these parameters"
                            + " (supported alternative: clock: {target: n1, skew: 1s})");
        }
    }

    @Test
    void jumpStrobeAndDriftCauseNoElectionOrLoss() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO_HEADER
                        + """
                workload: [{publish: {to: orders.new, rate: 50/s}}]
                timeline:
                  - {at: 5s, clock: {target: n1, jump: -5m}, for: 20s}
                  - {at: 6s, clock: {target: n2, strobe: {amplitude: 200ms, period: 20ms}}, for: 20s}
                  - {at: 7s, clock: {target: n3, drift: 500}, for: 20s}
                expect: ['ORDERS leader changed: 0', 'meta leader changed: 0', 'lost: 0', 'replicas of ORDERS: equal']
                """);
        assertThat(outcome.failures()).isEmpty();
    }
}
