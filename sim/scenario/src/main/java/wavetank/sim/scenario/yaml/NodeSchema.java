package wavetank.sim.scenario.yaml;

import java.util.List;
import java.util.Optional;

/** What a JSON schema says about a value; the subset of draft 07 that the forms need. */
public sealed interface NodeSchema {
    /** A text; YAML may take it for a number or a truth value, so those are let through unless {@code keywords} are given. */
    record Text(List<String> keywords, List<String> examples) implements NodeSchema {}

    record IntegerRange(long min, long max) implements NodeSchema {}

    record DecimalRange(double min, double max) implements NodeSchema {}

    /** {@code yes}, {@code no}, {@code true}, {@code false}. */
    record YesNo() implements NodeSchema {}

    record ListOf(NodeSchema item) implements NodeSchema {}

    record AnyOf(List<NodeSchema> alternatives) implements NodeSchema {}

    record Map(List<Key<?>> keys, Optional<PatternKeys> patternKeys) implements NodeSchema {}

    record PatternKeys(String pattern, NodeParser<?> parser) {}

    record Any() implements NodeSchema {}
}
