package wavetank.sim.cli;

import java.util.function.Consumer;
import wavetank.sim.report.CliStyle;
import wavetank.sim.run.Anomaly;
import wavetank.sim.run.NoOpOutput;
import wavetank.sim.run.RunResult;
import wavetank.sim.run.TextOutput;
import wavetank.sim.run.ViolationReport;
import wavetank.sim.scenario.Scenario;

/** A run among many: what does not hold, and nothing else. */
final class FailureOnlyOutput extends NoOpOutput {
    private final TextOutput text;

    FailureOnlyOutput(Scenario scenario, CliStyle style, Consumer<String> out) {
        this.text = new TextOutput(scenario, Version.text(), style, true, out);
    }

    @Override
    public void onViolation(ViolationReport report) {
        text.onViolation(report);
    }

    @Override
    public void onAnomaly(Anomaly anomaly) {
        text.onAnomaly(anomaly);
    }

    @Override
    public void onExpectationFailed(long time, RunResult.Outcome outcome) {
        text.onExpectationFailed(time, outcome);
    }
}
