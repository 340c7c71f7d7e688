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
import wavetank.sim.scenario.Scenario;
import wavetank.sim.scenario.ScenarioException;
import wavetank.sim.scenario.file.FaultWriter;
import wavetank.sim.scenario.file.ScenarioReader;
import wavetank.sim.scenario.text.DurationFormat;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlReader;
import wavetank.sim.scenario.yaml.YamlWriter;

/** Finds the least of a scenario's file that still fails as the whole does, with the same seed. */
public final class ScenarioShrinker {
    /** Asks such questions, several at a time if it likes. */
    @FunctionalInterface
    public interface TrialRunner {
        /** The first that says yes, if one does. */
        OptionalInt firstTrue(List<BooleanSupplier> trials);
    }

    /** What a cluster promises depends on these: with less of it, losses would be no news. */
    private static final Set<String> GUARANTEE_KEYS = Set.of("server", "config", "replicas");

    private final String file;
    private final long seed;
    private final RunFailure failure;
    private final TrialRunner trialRunner;
    private final int maxTrials;

    private final Set<String> tried = new TreeSet<>();

    /**
     * A search.
     *
     * @param file what the scenario is called
     * @param failure how it fails with that seed
     * @param maxTrials after so many runs it ends with what it has
     */
    public ScenarioShrinker(String file, long seed, RunFailure failure, TrialRunner trialRunner, int maxTrials) {
        this.file = file;
        this.seed = seed;
        this.failure = failure;
        this.trialRunner = trialRunner;
        this.maxTrials = maxTrials;
    }

    /** How many texts have been tried. */
    public int trialCount() {
        return tried.size();
    }

    /** The text of the smallest one; {@code text}: that of a scenario that needs no other files. */
    public String shrink(String text) {
        YamlNode root = rewrite(YamlReader.read(file, text).orElseThrow(), List.of("seed"), ImmutableMap.of());
        YamlNode explicit =
                failure.injectedFaults().isEmpty() ? root : firstFailingOr(root, List.of(withExplicitFaults(root)));
        YamlNode shortened = firstFailingOr(explicit, earlyEndings(explicit));
        YamlNode smallest = new TreeShrinker(this::firstFailing, GUARANTEE_KEYS).shrink(shortened);
        return YamlWriter.write(smallest, List.of(), ImmutableMap.of("seed", YamlWriter.parse(Long.toString(seed))));
    }

    /** What the nemesis did by chance, fault by fault. */
    private YamlNode withExplicitFaults(YamlNode root) {
        List<YamlNode> faults =
                failure.injectedFaults().stream().map(FaultWriter::toNode).toList();
        return rewrite(
                root, List.of("nemesis"), ImmutableMap.of("faults", YamlWriter.blockList(faults, root.context())));
    }

    /** Runs that end with the failure, or at least without healing and waiting: all that follow are shorter, too. */
    private List<YamlNode> earlyEndings(YamlNode root) {
        YamlNode failureTime = YamlWriter.parse(DurationFormat.formatCompact(failure.at() + 1));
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
        for (int i = 0; i < candidates.size() && tried.size() < maxTrials; i++) {
            String text = YamlWriter.write(candidates.get(i), List.of(), ImmutableMap.of());
            if (tried.add(text)) {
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
                    .filter(found -> found.matches(failure))
                    .isPresent();
        } catch (ScenarioException e) {
            return false;
        }
    }
}
