package wavetank.sim.scenario.yaml;

import java.util.List;
import java.util.Optional;

/** The schema of a YAML value, limited to the subset of JSON Schema draft 07 that the parsers need. */
public sealed interface NodeSchema {
    /**
     * A string. Numbers and booleans are also accepted, since YAML may type a scalar that way, unless {@code keywords}
     * restricts the values.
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
