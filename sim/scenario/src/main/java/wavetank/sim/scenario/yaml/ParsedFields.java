package wavetank.sim.scenario.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import wavetank.sim.scenario.ScenarioException;
import wavetank.sim.scenario.SourceLocation;

/** The values of a map, read by a table of keys. */
public final class ParsedFields {
    /** A pair whose key is not in the table. */
    public record PatternField(YamlNode key, YamlNode nodeOf, Object parse) {}

    private record Field(SourceLocation keyLocation, YamlNode nodeOf, Object parse) {}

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

    /** The map, or the value that stands for it. */
    public YamlNode node() {
        return node;
    }

    public ParseContext context() {
        return node.context();
    }

    public boolean has(Key<?> key) {
        return fields.containsKey(key.name());
    }

    /** The value of a key that is there. */
    public <T> T get(Key<T> key) {
        return find(key).orElseThrow(() -> new AssertionError(key.name()));
    }

    /** Unchecked, but a key's name is unique in its table and its form made the value. */
    @SuppressWarnings("unchecked")
    public <T> Optional<T> find(Key<T> key) {
        return Optional.ofNullable(fields.get(key.name())).map(field -> (T) field.parse());
    }

    public <T> T get(Key<T> key, T defaultValue) {
        return find(key).orElse(defaultValue);
    }

    /** Pairs with free keys, in order. */
    public List<PatternField> patternFields() {
        return patternFields;
    }

    /** The value's node. */
    public YamlNode nodeOf(Key<?> key) {
        Field field = fields.get(key.name());
        return field == null ? node : field.nodeOf();
    }

    /** Where the key stands; the map's place when it is not there. */
    public SourceLocation location(Key<?> key) {
        Field field = fields.get(key.name());
        return field == null ? node.location() : field.keyLocation();
    }

    /** Something is wrong with a key's value. */
    public ScenarioException error(Key<?> key, String problem) {
        return nodeOf(key).error(problem);
    }

    /** Two keys that cannot stand together; the complaint is at the second. */
    public void requireExclusive(Key<?> first, Key<?> second, String suffix) {
        if (has(first) && has(second)) {
            SourceLocation location =
                    location(first).compareTo(location(second)) > 0 ? location(first) : location(second);
            throw context()
                    .error(location, "'" + first.name() + "' and '" + second.name() + "' exclude each other" + suffix);
        }
    }
}
