package wavetank.sim.check;

import java.util.Arrays;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.Scenario;
import wavetank.sim.scenario.file.ScenarioReader;

/** Runs of a whole cluster. Public names, for it is called by name where the product has a mistake. */
public final class MutantScenarioRunner {
    private MutantScenarioRunner() {}

    /** Whether that scenario keeps that rule, as if there were no other. */
    public static boolean satisfies(String invariant, String scenarioText, long seed) {
        String others = Arrays.stream(Invariant.values())
                .map(Invariant::name)
                .filter(name -> !name.equals(invariant))
                .collect(Collectors.joining(", "));
        return !run(scenarioText + "checks: {skip: [" + others + "]}\n", seed).isFailure();
    }

    /** Whether that scenario is the same run again with the same seed. */
    public static boolean isDeterministic(String scenarioText, long seed) {
        return run(scenarioText, seed).equals(run(scenarioText, seed));
    }

    private static RunResult run(String scenarioText, long seed) {
        Scenario scenario = ScenarioReader.read("mutant.yaml", scenarioText);
        return new ScenarioRun(scenario, seed, CliStyle.MODERN, new NoOpOutput()).run(OptionalLong.empty());
    }
}
