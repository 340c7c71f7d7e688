package wavetank.sim.scenario.yaml;

/** The definition of a key in a YAML map. {@code description} is shown in the JSON schema. */
public record Key<T>(String name, NodeParser<T> parser, boolean required, String description) {
    public static <T> Key<T> optional(String name, NodeParser<T> parser, String description) {
        return new Key<>(name, parser, false, description);
    }

    public static <T> Key<T> required(String name, NodeParser<T> parser, String description) {
        return new Key<>(name, parser, true, description);
    }
}
