package wavetank.bench;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs JMH benchmarks and caches their scores, so that each benchmark runs only once. */
final class BenchmarkRunner {
    private static final double NANOS_PER_SECOND = 1e9;

    /**
     * The result of a benchmark.
     *
     * @param rate median operations per second of CPU time, or of wall time for average-time benchmarks
     * @param bytesPerOperation bytes allocated per operation
     */
    record Score(double rate, double bytesPerOperation) {
        /** Returns the time per operation in ns. */
        double nanosPerOperation() {
            return NANOS_PER_SECOND / rate;
        }
    }

    private final MeasurementPreset preset;
    private final Map<String, Score> cache = new TreeMap<>();

    BenchmarkRunner(MeasurementPreset preset) {
        this.preset = preset;
    }

    Score measure(BenchmarkTarget.BenchmarkRef benchmark) throws RunnerException {
        String key = benchmark.toString();
        Score cached = cache.get(key);
        if (cached != null) {
            return cached;
        }
        Collection<RunResult> results = new Runner(options(benchmark).build()).run();
        if (results.size() != 1) {
            throw new IllegalStateException(results.size() + " results for " + benchmark);
        }
        Score score = measure(results.iterator().next());
        cache.put(key, score);
        return score;
    }

    private ChainedOptionsBuilder options(BenchmarkTarget.BenchmarkRef benchmark) {
        ChainedOptionsBuilder options = new OptionsBuilder()
                .include("^wavetank\\.bench\\.\\w+\\." + Pattern.quote(benchmark.method()) + "$")
                .addProfiler(CpuTimeProfiler.class)
                .addProfiler(GCProfiler.class)
                .verbosity(VerboseMode.SILENT)
                .shouldFailOnError(true);
        for (String parameter : benchmark.parameters()) {
            int equalsIndex = parameter.indexOf('=');
            options.param(parameter.substring(0, equalsIndex), parameter.substring(equalsIndex + 1));
        }
        preset.configure(options);
        return options;
    }

    private static Score measure(RunResult result) {
        Result<?> primary = result.getPrimaryResult();
        boolean isAverageTime = result.getParams().getMode() == Mode.AverageTime;
        double rate = isAverageTime
                ? NANOS_PER_SECOND / primary.getStatistics().getPercentile(50)
                : secondaryResult(result, "cpu").getStatistics().getPercentile(50);
        return new Score(rate, secondaryResult(result, "gc.alloc.rate.norm").getScore());
    }

    private static Result<?> secondaryResult(RunResult result, String label) {
        for (String name : result.getSecondaryResults().keySet()) {
            if (name.endsWith(label)) {
                return result.getSecondaryResults().get(name);
            }
        }
        throw new IllegalStateException("JMH reported no secondary result named " + label);
    }
}
