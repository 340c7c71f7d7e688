package wavetank.sim.cli.output;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.run.output.RunResult;

/** The aggregated results of one scenario over several seeds. */
public final class SeedTally {
    /**
     * The required and the observed pass rate of an expectation that must be met with a minimum percentage of the
     * seeds.
     */
    private static final class PassRate {
        final SourceLocation location;
        final double requiredPercent;
        int metRuns;
        int runs;

        PassRate(SourceLocation location, double requiredPercent) {
            this.location = location;
            this.requiredPercent = requiredPercent;
        }

        boolean isMet() {
            return metRuns * 100.0 >= requiredPercent * runs;
        }
    }

    /** An expectation whose pass rate across the seeds was below the required minimum. */
    public record UnmetPassRate(SourceLocation location, String expectation, String actual) {
        public String text() {
            return "UNMET " + expectation + ": " + actual + "\n";
        }
    }

    private final Map<String, PassRate> passRates = new LinkedHashMap<>();
    private int passed;
    private int failed;
    private int inconclusive;

    public void add(RunResult result) {
        switch (result.verdict()) {
            case PASS -> passed++;
            case FAIL -> failed++;
            case INCONCLUSIVE -> inconclusive++;
        }
        for (RunResult.Outcome outcome : result.expectations()) {
            outcome.requiredPercent().ifPresent(percent -> {
                PassRate passRate =
                        passRates.computeIfAbsent(outcome.text(), t -> new PassRate(outcome.location(), percent));
                passRate.runs++;
                passRate.metRuns += outcome.met() ? 1 : 0;
            });
        }
    }

    /** Returns the expectations whose pass rate was below the required minimum. */
    public List<UnmetPassRate> unmetPassRates() {
        List<UnmetPassRate> unmet = new ArrayList<>();
        passRates.forEach((text, passRate) -> {
            if (!passRate.isMet()) {
                unmet.add(
                        new UnmetPassRate(passRate.location, text, "in " + passRate.metRuns + " of " + passRate.runs));
            }
        });
        return unmet;
    }

    /** Returns the highest exit status of the runs. */
    public int status() {
        if (inconclusive > 0) {
            return ExitCodes.INCONCLUSIVE;
        }
        return failed > 0 || !unmetPassRates().isEmpty() ? ExitCodes.FAILED : ExitCodes.OK;
    }

    public String text(String seeds) {
        return "seeds " + seeds + ": " + passed + " passed, " + failed + " failed, " + inconclusive + " inconclusive\n";
    }

    public String toJson(String file, String seeds) {
        return JsonLine.format(line -> {
            line.writeStringProperty("type", "seeds");
            line.writeStringProperty("file", file);
            line.writeStringProperty("seeds", seeds);
            line.writeNumberProperty("passed", passed);
            line.writeNumberProperty("failed", failed);
            line.writeNumberProperty("inconclusive", inconclusive);
        });
    }

    public static String toJson(UnmetPassRate unmet) {
        return JsonLine.format(line -> {
            line.writeStringProperty("type", "unmet");
            line.writeStringProperty("text", unmet.expectation());
            line.writeStringProperty("actual", unmet.actual());
        });
    }
}
