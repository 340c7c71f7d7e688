package wavetank.sim.scenario.yaml;

import java.util.List;
import java.util.Optional;

/** The schema of a YAML value, limited to the subset of JSON Schema draft 07 that the parsers need. */
public sealed interface NodeSchema {
    /**
     * A string: one of {@code keywords}, or any scalar if that list is empty. Any scalar includes numbers and booleans,
     * because YAML may give unquoted text those types.
     */
    record Text(List<String> keywords, List<String> examples) implements NodeSchema {}

    record IntegerRange(long min, long max) implements NodeSchema {}

    record DecimalRange(double min, double max) implements NodeSchema {}

    /** One of {@code yes}, {@code no}, {@code true} and {@code false}. */
    record YesNo() implements NodeSchema {}

    record ListOf(NodeSchema item) implements NodeSchema {}

    record AnyOf(List<NodeSchema> alternatives) implements NodeSchema {}

    record Map(List<Key<?>> keys, Optional<PatternKeys> patternKeys) implements NodeSchema {}

    record PatternKeys(String pattern, NodeParser<?> parser) {}

    record Any() implements NodeSchema {}
}
