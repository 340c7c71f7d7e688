package wavetank.sim.shrink;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.writer.ScenarioWriter;
import wavetank.sim.scenario.file.ScenarioReader;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlReader;
import wavetank.sim.scenario.yaml.YamlWriter;

/** Reduces a failing scenario to a smaller one that fails in the same way with the same seed. */
public final class ScenarioShrinker {
    /**
     * Runs trials, possibly in parallel. A trial runs one candidate scenario and returns whether it reproduces the
     * failure.
     */
    @FunctionalInterface
    public interface TrialRunner {
        /** Returns the index of the first trial that returns true, or empty if none does. */
        OptionalInt firstTrue(List<BooleanSupplier> trials);
    }

    /**
     * Keys that determine the cluster's durability guarantees. Shrinking them could turn a real failure into an
     * expected loss.
     */
    private static final Set<String> DURABILITY_KEYS = Set.of("server", "config", "replicas");

    private final String file;
    private final long seed;
    private final RunFailure failure;
    private final TrialRunner trialRunner;
    private final int maxTrials;

    private final Set<String> triedScenarios = new TreeSet<>();

    /**
     * Creates a shrinker for one failure.
     *
     * @param file name of the scenario file
     * @param failure the failure of the original scenario with this seed
     * @param maxTrials maximum number of candidate scenarios to run
     */
    public ScenarioShrinker(String file, long seed, RunFailure failure, TrialRunner trialRunner, int maxTrials) {
        this.file = file;
        this.seed = seed;
        this.failure = failure;
        this.trialRunner = trialRunner;
        this.maxTrials = maxTrials;
    }

    /** Returns the number of candidate scenarios tried so far. */
    public int trialCount() {
        return triedScenarios.size();
    }

    /**
     * Returns the YAML of the smallest failing scenario found.
     *
     * @param text YAML of a scenario that does not refer to other files
     */
    public String shrink(String text) {
        YamlNode root = rewrite(YamlReader.read(file, text).orElseThrow(), List.of("seed"), ImmutableMap.of());
        YamlNode withoutNemesis =
                failure.injectedFaults().isEmpty() ? root : firstFailingOr(root, List.of(withExplicitFaults(root)));
        YamlNode shortened = firstFailingOr(withoutNemesis, shorterRuns(withoutNemesis));
        YamlNode smallest = new TreeShrinker(this::firstFailing, DURABILITY_KEYS).shrink(shortened);
        return YamlWriter.write(smallest, List.of(), ImmutableMap.of("seed", YamlWriter.parse(Long.toString(seed))));
    }

    /** Replaces the nemesis (the random fault injector) with an explicit list of the faults that it injected. */
    private YamlNode withExplicitFaults(YamlNode root) {
        List<YamlNode> faults = failure.injectedFaults().stream()
                .map(ScenarioWriter::formatFault)
                .map(YamlWriter::parse)
                .toList();
        return rewrite(
                root, List.of("nemesis"), ImmutableMap.of("faults", YamlWriter.blockList(faults, root.context())));
    }

    /**
     * Returns variants that end at the time of the failure, skip the final phase in which the cluster settles, or both.
     * This makes all later trials shorter.
     */
    private List<YamlNode> shorterRuns(YamlNode root) {
        YamlNode failureTime = YamlWriter.parse(DurationFormat.formatCompact(failure.timeMicros() + 1));
        YamlNode no = YamlWriter.parse("no");
        return List.of(
                rewrite(root, List.of(), ImmutableMap.of("run for", failureTime, "settle", no)),
                rewrite(root, List.of(), ImmutableMap.of("run for", failureTime)),
                rewrite(root, List.of(), ImmutableMap.of("settle", no)));
    }

    private YamlNode firstFailingOr(YamlNode fallback, List<YamlNode> candidates) {
        OptionalInt found = firstFailing(candidates);
        return found.isPresent() ? candidates.get(found.getAsInt()) : fallback;
    }

    private YamlNode rewrite(YamlNode root, List<String> removedKeys, Map<String, YamlNode> replacements) {
        List<String> omitted = new ArrayList<>(removedKeys);
        replacements.forEach((key, value) -> omitted.add(key));
        return YamlReader.read(file, YamlWriter.write(root, omitted, replacements))
                .orElseThrow();
    }

    private OptionalInt firstFailing(List<YamlNode> candidates) {
        List<BooleanSupplier> trials = new ArrayList<>();
        List<Integer> indexes = new ArrayList<>();
        for (int i = 0; i < candidates.size() && triedScenarios.size() < maxTrials; i++) {
            String text = YamlWriter.write(candidates.get(i), List.of(), ImmutableMap.of());
            if (triedScenarios.add(text)) {
                indexes.add(i);
                trials.add(() -> reproducesFailure(text));
            }
        }
        OptionalInt found = trialRunner.firstTrue(trials);
        return found.isPresent() ? OptionalInt.of(indexes.get(found.getAsInt())) : found;
    }

    private boolean reproducesFailure(String text) {
        try {
            Scenario scenario = ScenarioReader.read(file, text, Optional.empty());
            return RunFailure.find(scenario, seed)
                    .filter(found -> found.reproduces(failure))
                    .isPresent();
        } catch (ScenarioException e) {
            return false;
        }
    }
}
