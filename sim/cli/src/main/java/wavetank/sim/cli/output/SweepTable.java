package wavetank.sim.cli.output;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import wavetank.sim.check.Invariant;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.text.Numbers;
import wavetank.sim.run.output.RunResult;

/**
 * The summary table of the {@code sweep} command, which runs several scenarios with many seeds each. Each row
 * summarizes the message loss and replica divergence of one scenario.
 */
public final class SweepTable {
    /**
     * The invariants whose violation means that servers disagree on the contents of a stream (D5) or on assignments
     * (M1).
     */
    private static final Set<Invariant> DIVERGENCE_INVARIANTS = Set.of(Invariant.D5, Invariant.M1);

    private final int titleWidth;

    public SweepTable(List<Scenario> scenarios) {
        this.titleWidth =
                scenarios.stream().mapToInt(s -> s.title().length()).max().orElse(0);
    }

    public String header() {
        return formatLine("scenario", "server", "runs", "acked", "runs with loss", "max lost", "divergent", "failed")
                + formatLine(
                        "-".repeat(titleWidth),
                        "-".repeat(8),
                        "----",
                        "-".repeat(9),
                        "-".repeat(14),
                        "-".repeat(9),
                        "-".repeat(11),
                        "------");
    }

    public String row(Scenario scenario, List<RunResult> results) {
        long acked = results.stream().mapToLong(RunResult::acked).sum();
        long lossyRuns = results.stream().filter(r -> r.lost() > 0).count();
        long maxLost = results.stream().mapToLong(RunResult::lost).max().orElse(0);
        long divergentRuns = results.stream()
                .filter(r -> r.anomalies().stream().anyMatch(a -> DIVERGENCE_INVARIANTS.contains(a.invariant())))
                .count();
        long failed = results.stream()
                .filter(r -> r.verdict() != RunResult.Verdict.PASS)
                .count();
        return formatLine(
                scenario.title(),
                scenario.profile().keyword(),
                Numbers.formatGrouped(results.size()),
                Numbers.formatGrouped(acked),
                Numbers.formatGrouped(lossyRuns),
                Numbers.formatGrouped(maxLost),
                Numbers.formatGrouped(divergentRuns),
                Numbers.formatGrouped(failed));
    }

    private String formatLine(
            String title,
            String server,
            String runs,
            String acked,
            String lossyRuns,
            String maxLost,
            String divergentRuns,
            String failed) {
        String format = "%-" + titleWidth + "s  %-8s  %4s  %9s  %14s  %9s  %11s  %6s%n";
        return String.format(Locale.ROOT, format, title, server, runs, acked, lossyRuns, maxLost, divergentRuns, failed)
                .replace(System.lineSeparator(), "\n");
    }
}
