package wavetank.sim.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.sim.check.Invariant;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;

/**
 * The way in which a run fails. The descriptions contain no times or server names, so that the failures of different
 * runs can be compared.
 *
 * @param descriptions one description per failure, most severe first, such as
 *     {@code VIOLATION S4 leader completeness}
 * @param timeMicros time of the violation that ended the run, or of the end of the run, in µs since the start of
 *     the timeline
 * @param injectedFaults the faults that the nemesis (the random fault injector) had injected, as entries for a
 *     scenario's {@code faults} key
 */
public record RunFailure(List<String> descriptions, long timeMicros, List<TimelineEntry> injectedFaults) {
    public RunFailure {
        descriptions = List.copyOf(descriptions);
        injectedFaults = List.copyOf(injectedFaults);
    }

    /** Captures the violation report of a run. */
    private static final class ViolationCollector extends NoOpOutput {
        private Optional<ViolationReport> violation = Optional.empty();

        @Override
        public void onViolation(ViolationReport report) {
            violation = Optional.of(report);
        }
    }

    /** Runs the scenario with the seed and returns its failure, or empty if it does not fail. */
    public static Optional<RunFailure> find(Scenario scenario, long seed) {
        ViolationCollector collector = new ViolationCollector();
        ScenarioRun run = new ScenarioRun(scenario, seed, CliStyle.MODERN, collector);
        RunResult result = run.run(OptionalLong.empty());
        List<String> descriptions = describe(collector.violation, result);
        return descriptions.isEmpty()
                ? Optional.empty()
                : Optional.of(new RunFailure(descriptions, result.virtualMicros(), run.injectedFaults()));
    }

    private static List<String> describe(Optional<ViolationReport> violation, RunResult result) {
        List<String> descriptions = new ArrayList<>();
        violation.ifPresent(report -> descriptions.add("VIOLATION " + title(report.invariant())));
        result.expectations().stream()
                .filter(RunResult.Outcome::failsRun)
                .forEach(outcome -> descriptions.add(
                        "UNMET " + outcome.text() + (outcome.hasNoData() ? ": " + outcome.description() : "")));
        result.anomalies().stream()
                .filter(anomaly -> !anomaly.allowed())
                .forEach(anomaly -> descriptions.add("ANOMALY " + title(anomaly.invariant())));
        return descriptions;
    }

    private static String title(Invariant invariant) {
        return invariant + " " + invariant.title();
    }

    /** Returns the description of the most severe failure. */
    public String summary() {
        return descriptions.get(0);
    }

    /** Returns whether this failure has the same most severe description as {@code other} and no additional ones. */
    boolean reproduces(RunFailure other) {
        return summary().equals(other.summary()) && other.descriptions.containsAll(descriptions);
    }
}
