package wavetank.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.runner.RunnerException;

/**
 * Runs the benchmark of each {@link BenchmarkTarget} and prints its rate, baseline and target. Rates are median units
 * of work per second of CPU time, or of wall time in rows marked "(wall)". Each baseline runs directly after its
 * benchmark, so that both run under the same machine load.
 * <pre>
 * java -cp bench/target/benchmarks.jar wavetank.bench.Report [-quick | -busy] [FILTER...]
 * </pre>
 *
 * <p>If filters are given, only rows whose title contains one of them are measured. See {@link MeasurementPreset} for
 * the flags.
 */
public final class Report {
    private static final String ROW_FORMAT = "%-48s %12s %12s %8s  %-22s %10s  %s%n";

    private final MeasurementPreset preset;
    private final BenchmarkRunner runner;
    private final List<String> filters;

    private Report(MeasurementPreset preset, List<String> filters) {
        this.preset = preset;
        this.runner = new BenchmarkRunner(preset);
        this.filters = filters;
    }

    public static void main(String[] args) throws RunnerException, IOException, InterruptedException {
        List<String> filters = new ArrayList<>(List.of(args));
        new Report(MeasurementPreset.extractFrom(filters), filters).run();
    }

    private void run() throws RunnerException, IOException, InterruptedException {
        System.out.printf(
                Locale.ROOT, ROW_FORMAT, "benchmark", "wavetank", "baseline", "ratio", "target", "B/op", "met");
        for (BenchmarkTarget benchmarkTarget : BenchmarkTarget.all()) {
            if (isSelected(benchmarkTarget.title())) {
                measure(benchmarkTarget);
            }
        }
        measureStartups();
    }

    private boolean isSelected(String title) {
        return filters.isEmpty() || filters.stream().anyMatch(title::contains);
    }

    private void measure(BenchmarkTarget benchmarkTarget) throws RunnerException {
        BenchmarkTarget.BenchmarkRef baselineRef = benchmarkTarget.baseline();
        if (baselineRef != null && baselineRef.className().isEmpty()) {
            return; // the OpenSearch baseline is built only with the Maven profile "opensearch"
        }
        BenchmarkRunner.Score score = runner.measure(benchmarkTarget.benchmark());
        BenchmarkRunner.Score baseline = baselineRef == null ? null : runner.measure(baselineRef);
        print(benchmarkTarget, score, baseline);
    }

    // ---- output

    private static void print(
            BenchmarkTarget benchmarkTarget, BenchmarkRunner.Score score, BenchmarkRunner.@Nullable Score baseline) {
        double rate = score.rate() * benchmarkTarget.unitsPerOperation();
        double ratio = baseline == null ? 0 : score.rate() / baseline.rate();
        List<String> target = new ArrayList<>();
        boolean targetMet = score.bytesPerOperation() <= benchmarkTarget.maxBytes();
        if (benchmarkTarget.minRate() > 0) {
            target.add("≥ " + formatRate(benchmarkTarget.minRate()));
            targetMet &= rate >= benchmarkTarget.minRate();
        }
        if (benchmarkTarget.minRatio() > 0) {
            target.add(String.format(Locale.ROOT, "≥ %.1f ×", benchmarkTarget.minRatio()));
            targetMet &= ratio >= benchmarkTarget.minRatio();
        }
        boolean hasTarget = !target.isEmpty();
        System.out.printf(
                Locale.ROOT,
                ROW_FORMAT,
                benchmarkTarget.title(),
                formatRate(rate),
                baseline == null ? "" : formatRate(baseline.rate() * benchmarkTarget.unitsPerOperation()),
                baseline == null ? "" : String.format(Locale.ROOT, "%.2f", ratio),
                String.join(", ", target),
                String.format(Locale.ROOT, "%,.2f", score.bytesPerOperation()),
                hasTarget ? targetMet ? "yes" : "NO" : "");
    }

    private static String formatRate(double rate) {
        if (rate >= 1e5) {
            return String.format(Locale.ROOT, "%.3g M", rate / 1e6);
        }
        return String.format(Locale.ROOT, "%,.0f", rate);
    }

    // ---- start-up time

    /** Measures start-up times if the working directory contains the {@code wavetank} start script. */
    private void measureStartups() throws IOException, InterruptedException {
        if (!Files.isExecutable(Path.of("wavetank")) || !isSelected("start-up ms")) {
            return;
        }
        measureStartup("100 streams", 400, "./wavetank", "run", "bench/scenarios/hundred-streams.yaml");
        measureStartup("server report", 600, "./wavetank", "nats", "server", "report", "jetstream");
    }

    private void measureStartup(String label, double limitMillis, String... command)
            throws IOException, InterruptedException {
        double millis =
                StartupTimer.measure(preset.startupRuns(), List.of(command)).millisToReport();
        System.out.printf(
                Locale.ROOT,
                ROW_FORMAT,
                "start-up ms, " + label + " (wall)",
                String.format(Locale.ROOT, "%.0f", millis),
                "",
                "",
                String.format(Locale.ROOT, "≤ %.0f", limitMillis),
                "",
                millis <= limitMillis ? "yes" : "NO");
    }
}
