package wavetank.sim.run.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import wavetank.sim.check.Invariant;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.CompletedRun;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;
import wavetank.sim.scenario.file.ScenarioReader;

/**
 * Checks that a rack-wide power failure loses the messages acknowledged since the last sync, and none with
 * {@code sync_interval: always}. {@code JepsenFindingsTest} covers the loss rates and the other Jepsen findings.
 */
final class PowerFailureTest {
    private static final String RACK_POWER_LOSS_FILE = "09-rack-power-loss.yaml";

    private final RecordingOutput recorder = new RecordingOutput();

    private static String example(String name) {
        try (InputStream in = PowerFailureTest.class.getResourceAsStream("/scenario/examples/" + name)) {
            assertThat(in).as(name).isNotNull();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String withSyncAlways(String text) {
        return text.replaceFirst("sync_interval: \\w+", "sync_interval: always")
                .replaceFirst("(?m)^allow: .*$", "")
                .replaceFirst("(?m)^expect: .*$", "expect: ['lost: 0']");
    }

    private RunResult run(String text, long seed) {
        return new ScenarioRun(ScenarioReader.read("power.yaml", text), seed, CliStyle.MODERN, recorder)
                .run(OptionalLong.empty());
    }

    @Test
    void rackPowerLossLosesAcknowledgedMessages() {
        RunResult result = run(example(RACK_POWER_LOSS_FILE), 4);
        assertThat(result.lost()).isPositive();
        assertThat(result.verdict()).as("%s", recorder.failures()).isEqualTo(RunResult.Verdict.PASS);
        assertThat(result.anomalies())
                .extracting(Anomaly::invariant)
                .contains(Invariant.D2)
                .doesNotContain(Invariant.S1, Invariant.S6);
    }

    @Test
    void rackThatSyncsEveryWriteLosesNothing() {
        RunResult result = run(withSyncAlways(example(RACK_POWER_LOSS_FILE)), 2);
        assertThat(result.verdict()).as("%s", recorder.failures()).isEqualTo(RunResult.Verdict.PASS);
        assertThat(result.lost()).isZero();
        assertThat(result.anomalies()).isEmpty();
    }

    @Test
    void lossThatIsNotAllowedFailsRun() {
        String scenarioWithoutAllowList = example(RACK_POWER_LOSS_FILE)
                .replaceFirst("(?m)^allow: .*$", "")
                .replaceFirst("(?m)^expect: .*$", "");
        RunResult result = run(scenarioWithoutAllowList, 2);
        assertThat(result.verdict()).isEqualTo(RunResult.Verdict.FAIL);
        assertThat(recorder.anomalies()).isNotEmpty().noneMatch(Anomaly::allowed);
    }

    @Test
    void violationReportListsDetailsAndReproductionCommands() {
        ViolationReport report = new ViolationReport(
                Invariant.S4,
                67_304_118,
                48_113,
                42,
                "ORDERS (S-R3F-abc)",
                List.of("n1", "n3"),
                "entry 7",
                "the leader's log ends at index 6",
                List.of("F1 10s kill n1"),
                "./wavetank run orders.yaml --seed 42 --until 1m7.304118s",
                "./wavetank shrink orders.yaml --seed 42");
        assertThat(report.lines())
                .containsExactly(
                        "VIOLATION S4 leader completeness at 1m7.304118s step 48,113 seed 42",
                        "  group: ORDERS (S-R3F-abc)",
                        "  servers: n1, n3",
                        "  expected: entry 7",
                        "  actual: the leader's log ends at index 6",
                        "  faults: F1 10s kill n1",
                        "  reproduce: ./wavetank run orders.yaml --seed 42 --until 1m7.304118s",
                        "  shrink: ./wavetank shrink orders.yaml --seed 42");
    }

    /** A server that still has power when the fault is undone stays on. */
    @Test
    void pendingPowerOffIsCancelledWhenFaultEnds() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: A power-off window that outlasts the fault
                servers: 3
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]
                timeline:
                  - {power off: {target: all, within: 20s}, for: 1ms}
                  - {wait: 30s}
                run for: 40s
                """);
        assertThat(outcome.clusterEvents()).isEmpty();
    }
}
