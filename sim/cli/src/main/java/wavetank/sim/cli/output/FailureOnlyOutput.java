package wavetank.sim.cli.output;

import java.util.function.Consumer;
import wavetank.sim.cli.support.Version;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.TextOutput;
import wavetank.sim.run.output.ViolationReport;

/** Output that prints only violations, anomalies and unmet expectations. Used when many scenarios run together. */
public final class FailureOnlyOutput extends NoOpOutput {
    private final TextOutput text;

    public FailureOnlyOutput(Scenario scenario, CliStyle style, Consumer<String> out) {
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
