package wavetank.sim.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlTreeEditor;
import wavetank.sim.scenario.yaml.YamlWriter;

/**
 * Minimizes the YAML tree of a scenario while preserving its failure (hierarchical delta debugging). It removes large
 * parts first, then smaller parts of what remains, and replaces numbers with smaller ones.
 */
final class TreeShrinker {
    /** Tests candidate trees. */
    @FunctionalInterface
    interface CandidateTester {
        /**
         * Returns the index of the first candidate that still fails in the same way, or empty if none does or the trial
         * limit is reached.
         */
        OptionalInt firstFailing(List<YamlNode> candidates);
    }

    private final CandidateTester tester;
    private final Set<String> protectedKeys;

    /**
     * Creates a shrinker.
     *
     * @param protectedKeys keys that are never changed, and are removed only together with their parent
     */
    TreeShrinker(CandidateTester tester, Set<String> protectedKeys) {
        this.tester = tester;
        this.protectedKeys = protectedKeys;
    }

    /** Returns the smallest failing tree found. */
    YamlNode shrink(YamlNode tree) {
        YamlNode smallest = tree;
        YamlNode previous;
        do {
            previous = smallest;
            smallest = shrinkContainer(previous, embed -> embed);
        } while (smallest != previous);
        return smallest;
    }

    /** Shrinks one value. {@code embed} builds the complete tree with a replacement in this value's position. */
    private YamlNode shrink(YamlNode value, UnaryOperator<YamlNode> embed) {
        if (value.isScalar()) {
            return shrinkScalar(value, embed);
        }
        YamlNode smallest = shrinkContainer(value, embed);
        List<YamlNode> unwrapped = value.isMap() && YamlTreeEditor.count(smallest) == 1
                ? List.of(YamlTreeEditor.get(smallest, 0))
                : List.of();
        return firstFailing(unwrapped, embed).isPresent() ? unwrapped.get(0) : smallest;
    }

    private YamlNode shrinkContainer(YamlNode value, UnaryOperator<YamlNode> embed) {
        return shrinkChildren(shrinkChildren(removeChildren(value, embed), embed, true), embed, false);
    }

    /**
     * Shrinks either the scalar children or the map and list children. The caller shrinks scalars first, because run
     * length and server count determine the cost of every later trial.
     */
    private YamlNode shrinkChildren(YamlNode value, UnaryOperator<YamlNode> embed, boolean scalarChildren) {
        YamlNode smallest = value;
        for (int i = 0; i < YamlTreeEditor.count(smallest); i++) {
            int childIndex = i;
            YamlNode parent = smallest;
            YamlNode child = YamlTreeEditor.get(parent, childIndex);
            if (child.isScalar() == scalarChildren && !hasProtectedKey(parent, childIndex, childIndex + 1)) {
                YamlNode shrunk =
                        shrink(child, replacement -> embed.apply(YamlTreeEditor.with(parent, childIndex, replacement)));
                smallest = shrunk == child ? smallest : YamlTreeEditor.with(parent, childIndex, shrunk);
            }
        }
        return smallest;
    }

    private YamlNode removeChildren(YamlNode value, UnaryOperator<YamlNode> embed) {
        YamlNode smallest = value;
        for (int chunkSize = YamlTreeEditor.count(value); chunkSize > 0; chunkSize /= 2) {
            int from = 0;
            while (from < YamlTreeEditor.count(smallest)) {
                List<YamlNode> candidates = new ArrayList<>();
                List<Integer> positions = new ArrayList<>();
                for (int chunkStart = from; chunkStart < YamlTreeEditor.count(smallest); chunkStart += chunkSize) {
                    int to = Math.min(chunkStart + chunkSize, YamlTreeEditor.count(smallest));
                    if (!hasProtectedKey(smallest, chunkStart, to)) {
                        candidates.add(YamlTreeEditor.without(smallest, chunkStart, to));
                        positions.add(chunkStart);
                    }
                }
                OptionalInt found = firstFailing(candidates, embed);
                from = found.isPresent() ? positions.get(found.getAsInt()) : YamlTreeEditor.count(smallest);
                smallest = found.isPresent() ? candidates.get(found.getAsInt()) : smallest;
            }
        }
        return smallest;
    }

    private boolean hasProtectedKey(YamlNode value, int from, int to) {
        return IntStream.range(from, to)
                .anyMatch(childIndex -> protectedKeys.contains(YamlTreeEditor.key(value, childIndex)));
    }

    private YamlNode shrinkScalar(YamlNode value, UnaryOperator<YamlNode> embed) {
        YamlNode smallest = value;
        OptionalInt found = OptionalInt.of(0);
        while (found.isPresent()) {
            YamlNode current = smallest;
            List<YamlNode> candidates = ScalarSimplifier.candidatesFor(current.text()).stream()
                    .map(YamlWriter::parse)
                    .toList();
            found = firstFailing(candidates, embed);
            smallest = found.isPresent() ? candidates.get(found.getAsInt()) : smallest;
        }
        return smallest;
    }

    private OptionalInt firstFailing(List<YamlNode> replacements, UnaryOperator<YamlNode> embed) {
        return replacements.isEmpty()
                ? OptionalInt.empty()
                : tester.firstFailing(replacements.stream().map(embed).toList());
    }
}
