package wavetank.sim.check;

import java.util.Arrays;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.file.ScenarioReader;

/**
 * Runs scenarios for the mutant tests. It is public because it is invoked by reflection in the mutant's class loader.
 */
public final class MutantScenarioRunner {
    private MutantScenarioRunner() {}

    /** Returns whether the scenario passes with only the given invariant checked. */
    public static boolean satisfies(String invariant, String scenarioText, long seed) {
        String others = Arrays.stream(Invariant.values())
                .map(Invariant::name)
                .filter(name -> !name.equals(invariant))
                .collect(Collectors.joining(", "));
        return !run(scenarioText + "checks: {skip: [" + others + "]}\n", seed).isFailure();
    }

    /** Returns whether two runs with the same seed have the same result. */
    public static boolean isDeterministic(String scenarioText, long seed) {
        return run(scenarioText, seed).equals(run(scenarioText, seed));
    }

    private static RunResult run(String scenarioText, long seed) {
        Scenario scenario = ScenarioReader.read("mutant.yaml", scenarioText);
        return new ScenarioRun(scenario, seed, CliStyle.MODERN, new NoOpOutput()).run(OptionalLong.empty());
    }
}
