package wavetank.sim.cli.output;

import java.util.Locale;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Numbers;
import wavetank.sim.run.output.RunResult;

/** The pass and fail counts of the scenarios in a directory. */
public final class ScenarioTally {
    private int passed;
    private int failed;
    private int inconclusive;

    /** Counts a scenario and returns its result line. {@code lastResult} is the result of its last seed. */
    public String add(Scenario scenario, SeedTally seeds, RunResult lastResult) {
        String verdict =
                switch (seeds.status()) {
                    case ExitCodes.OK -> {
                        passed++;
                        yield "PASS";
                    }
                    case ExitCodes.INCONCLUSIVE -> {
                        inconclusive++;
                        yield "INCONCLUSIVE";
                    }
                    default -> {
                        failed++;
                        yield "FAIL";
                    }
                };
        String details = scenario.seeds().isMultiple()
                ? seeds.text(scenario.seeds().text()).strip()
                : String.format(
                        Locale.ROOT,
                        "seed=%d virtual=%s acked=%s lost=%s",
                        lastResult.seed(),
                        DurationFormat.format(lastResult.virtualMicros()),
                        Numbers.formatGrouped(lastResult.acked()),
                        Numbers.formatGrouped(lastResult.lost()));
        return verdict + " " + scenario.file() + " " + details + "\n";
    }

    public String summary() {
        return Numbers.formatGrouped(passed + failed + inconclusive) + " scenarios: " + Numbers.formatGrouped(passed)
                + " passed, " + Numbers.formatGrouped(failed) + " failed, " + Numbers.formatGrouped(inconclusive)
                + " inconclusive\n";
    }
}
