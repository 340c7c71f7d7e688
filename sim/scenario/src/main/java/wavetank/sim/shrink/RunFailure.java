package wavetank.sim.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.sim.check.Invariant;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;
import wavetank.sim.scenario.Scenario;
import wavetank.sim.scenario.TimelineEntry;

/**
 * How a run fails.
 *
 * @param descriptions what does not hold, without when and where, the worst first: {@code VIOLATION S4 leader completeness}
 * @param at when the rule was broken that ended the run, µs after t0; else its end
 * @param injectedFaults what the nemesis had done by then, as faults of a scenario
 */
public record RunFailure(List<String> descriptions, long at, List<TimelineEntry> injectedFaults) {
    public RunFailure {
        descriptions = List.copyOf(descriptions);
        injectedFaults = List.copyOf(injectedFaults);
    }

    /** Keeps the broken rule. */
    private static final class ViolationCollector extends NoOpOutput {
        private Optional<ViolationReport> violation = Optional.empty();

        @Override
        public void onViolation(ViolationReport report) {
            violation = Optional.of(report);
        }
    }

    /** Runs the scenario with that seed; empty: it does not fail. */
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

    /** The worst of it. */
    public String summary() {
        return descriptions.get(0);
    }

    /** Whether the worst is the same, and nothing is new. */
    boolean matches(RunFailure other) {
        return summary().equals(other.summary()) && other.descriptions.containsAll(descriptions);
    }
}
