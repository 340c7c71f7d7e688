package wavetank.sim.cli.output;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.model.AllowedAnomaly;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Numbers;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;

/** A run listener that collects the findings (failures) of one run, with their locations in the scenario file. */
final class RunFindings extends NoOpOutput {
    /** The kinds of finding, most severe first. */
    enum Kind {
        ERROR,
        VIOLATION,
        ANOMALY,
        UNMET,
        INCONCLUSIVE
    }

    /**
     * One failure.
     *
     * @param location location in the file, or {@link SourceLocation#UNKNOWN}
     * @param title a single line that is identical for all runs with the same failure
     * @param text the time, the actual value and the command that reproduces the run
     */
    record Finding(Kind kind, String file, SourceLocation location, String title, String text) {
        boolean isSameProblem(Finding other) {
            return file.equals(other.file) && location.equals(other.location) && title.equals(other.title);
        }
    }

    private final Scenario scenario;
    private final RunInputs run;
    private final String reproduceCommand;
    private final List<Finding> findings = new ArrayList<>();
    private @Nullable RunResult result;

    RunFindings(Scenario scenario, RunInputs run, String reproduceCommand) {
        this.scenario = scenario;
        this.run = run;
        this.reproduceCommand = reproduceCommand;
    }

    String file() {
        return scenario.file();
    }

    long seed() {
        return run.seed();
    }

    List<Finding> findings() {
        return findings;
    }

    /** Returns the result, or null if the run has not finished. */
    @Nullable
    RunResult result() {
        return result;
    }

    private void add(Kind kind, SourceLocation location, String title, long at, String details) {
        String prefix = "seed " + run.seed() + (at == Micros.NEVER ? "" : ", at " + DurationFormat.format(at));
        findings.add(new Finding(
                kind,
                scenario.file(),
                location,
                kind + " " + title,
                prefix + "\n" + details + "\nreproduce: " + reproduceCommand));
    }

    /** Adds a violation. Its report already includes the commands to reproduce it. */
    @Override
    public void onViolation(ViolationReport report) {
        String title = Kind.VIOLATION + " " + report.invariant() + " "
                + report.invariant().title();
        String text = String.join("\n", report.lines()).replace("\n  ", "\n");
        findings.add(new Finding(Kind.VIOLATION, scenario.file(), SourceLocation.UNKNOWN, title, text));
    }

    @Override
    public void onAnomaly(Anomaly anomaly) {
        if (!anomaly.allowed()) {
            SourceLocation location = scenario.allow().stream()
                    .filter(allow -> allow.id() == anomaly.invariant())
                    .map(AllowedAnomaly::location)
                    .findFirst()
                    .orElse(SourceLocation.UNKNOWN);
            String title = anomaly.invariant() + " " + anomaly.invariant().title() + ", not allowed";
            String details = "occurrences: " + Numbers.formatGrouped(anomaly.count());
            add(Kind.ANOMALY, location, title, anomaly.firstAt(), details);
        }
    }

    @Override
    public void onExpectationFailed(long time, RunResult.Outcome outcome) {
        String actual = "actual: " + outcome.description().stripTrailing();
        add(Kind.UNMET, outcome.location(), outcome.text(), time, actual);
    }

    @Override
    public void onRunFinished(RunResult finalResult) {
        result = finalResult;
        if (finalResult.verdict() == RunResult.Verdict.INCONCLUSIVE) {
            String actual = "actual: " + Numbers.formatGrouped(finalResult.acked());
            add(Kind.INCONCLUSIVE, SourceLocation.UNKNOWN, "too few messages acknowledged", Micros.NEVER, actual);
        }
    }
}
