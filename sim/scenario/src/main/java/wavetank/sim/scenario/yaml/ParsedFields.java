package wavetank.sim.scenario.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SourceLocation;

/** The parsed values of a YAML map, accessed by {@link Key}. */
public final class ParsedFields {
    /** A pair whose key matched the map's key pattern instead of a fixed key. */
    public record PatternField(YamlNode key, YamlNode node, Object value) {}

    private record Field(SourceLocation keyLocation, YamlNode node, Object value) {}

    private final YamlNode node;
    private final Map<String, Field> fields = new LinkedHashMap<>();
    private final List<PatternField> patternFields = new ArrayList<>();

    ParsedFields(YamlNode node) {
        this.node = node;
    }

    <T> void parse(Key<T> key, SourceLocation location, YamlNode value) {
        fields.put(key.name(), new Field(location, value, key.parser().parse(value)));
    }

    void addPatternField(YamlNode key, YamlNode value, Object parsed) {
        patternFields.add(new PatternField(key, value, parsed));
    }

    /** Returns the map node or, if the file gives a shorthand value instead of a map, the node of that value. */
    public YamlNode node() {
        return node;
    }

    public ParseContext context() {
        return node.context();
    }

    public boolean has(Key<?> key) {
        return fields.containsKey(key.name());
    }

    /** Returns the value of a key that is known to be present. */
    public <T> T get(Key<T> key) {
        return find(key).orElseThrow(() -> new AssertionError(key.name()));
    }

    /**
     * Returns the value of a key, if present. The cast is safe because key names are unique within a map and the key's
     * own parser produced the value.
     */
    @SuppressWarnings("unchecked")
    public <T> Optional<T> find(Key<T> key) {
        return Optional.ofNullable(fields.get(key.name())).map(field -> (T) field.value());
    }

    public <T> T get(Key<T> key, T defaultValue) {
        return find(key).orElse(defaultValue);
    }

    /** Returns the pairs that matched the key pattern, in source order. */
    public List<PatternField> patternFields() {
        return patternFields;
    }

    /** Returns the node of the key's value, or the map node if the key is absent. */
    public YamlNode nodeOf(Key<?> key) {
        Field field = fields.get(key.name());
        return field == null ? node : field.node();
    }

    /** Returns the location of the key, or of the map if the key is absent. */
    public SourceLocation location(Key<?> key) {
        Field field = fields.get(key.name());
        return field == null ? node.location() : field.keyLocation();
    }

    /** Creates an exception located at the key's value. */
    public ScenarioException error(Key<?> key, String problem) {
        return nodeOf(key).error(problem);
    }

    /**
     * Throws if both keys are present. The error is located at the later key, and {@code suffix} is appended to its
     * message.
     */
    public void requireExclusive(Key<?> first, Key<?> second, String suffix) {
        if (has(first) && has(second)) {
            SourceLocation location =
                    location(first).compareTo(location(second)) > 0 ? location(first) : location(second);
            throw context()
                    .error(
                            location,
                            "'" + first.name() + "' and '" + second.name() + "' are mutually exclusive" + suffix);
        }
    }
}
