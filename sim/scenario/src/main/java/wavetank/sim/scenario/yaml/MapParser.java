package wavetank.sim.scenario.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.text.SpellingSuggester;

/**
 * Parser for a YAML map with a fixed set of keys. Any other key is an error unless it matches the optional key pattern.
 */
public final class MapParser<T> implements NodeParser<T> {
    private record PatternKeys(Pattern pattern, String example, NodeParser<?> parser) {}

    private final Map<String, Key<?>> keys = new LinkedHashMap<>();
    private final Function<ParsedFields, T> factory;
    private final Map<String, String> hints = new LinkedHashMap<>();
    private @Nullable Key<?> shorthandKey;
    private @Nullable PatternKeys patternKeys;

    private MapParser(Function<ParsedFields, T> factory) {
        this.factory = factory;
    }

    /** Creates a parser. {@code factory} is called only if all required keys are present. */
    public static <T> MapParser<T> of(Function<ParsedFields, T> factory, Key<?>... keys) {
        return of(factory, List.of(keys));
    }

    public static <T> MapParser<T> of(Function<ParsedFields, T> factory, List<? extends Key<?>> keys) {
        MapParser<T> parser = new MapParser<>(factory);
        for (Key<?> key : keys) {
            if (parser.keys.put(key.name(), key) != null) {
                throw new AssertionError(key.name());
            }
        }
        return parser;
    }

    /** Accepts a non-map value as shorthand for a map with only this key. */
    public MapParser<T> withShorthand(Key<?> key) {
        shorthandKey = key;
        return this;
    }

    /** Sets the hint that replaces the spelling suggestion when this unknown key is found. */
    public MapParser<T> hint(String key, String text) {
        hints.put(key, text);
        return this;
    }

    /** Also accepts keys that match the pattern. {@code example} is shown in error messages. */
    public MapParser<T> withPatternKeys(Pattern pattern, String example, NodeParser<?> parser) {
        patternKeys = new PatternKeys(pattern, example, parser);
        return this;
    }

    @Override
    public T parse(YamlNode value) {
        ParsedFields fields = new ParsedFields(value);
        Key<?> shorthand = shorthandKey;
        if (value.isMap()) {
            value.pairs().forEach(pair -> parsePair(fields, pair));
        } else if (shorthand != null) {
            fields.parse(shorthand, value.location(), value);
        } else {
            throw value.error("expected a map such as {" + example() + "}, but found " + value.describeType());
        }
        for (Key<?> key : keys.values()) {
            if (key.required() && !fields.has(key)) {
                throw value.error("missing required key '" + key.name() + "'");
            }
        }
        return factory.apply(fields);
    }

    private void parsePair(ParsedFields fields, YamlNode.Pair pair) {
        String name = pair.key().keyText();
        Key<?> key = keys.get(name);
        PatternKeys keyPattern = patternKeys;
        boolean matchesPattern = key == null
                && keyPattern != null
                && keyPattern.pattern.matcher(name).matches();
        if (key == null && !matchesPattern) {
            throw unknownKeyError(pair);
        }
        if (pair.value().isNull()) {
            throw pair.key().error("'" + name + "' has no value");
        }
        if (key != null) {
            fields.parse(key, pair.key().location(), pair.value());
        } else if (keyPattern != null) {
            fields.addPatternField(pair.key(), pair.value(), keyPattern.parser.parse(pair.value()));
        }
    }

    private ScenarioException unknownKeyError(YamlNode.Pair pair) {
        String name = pair.key().keyText();
        if (pair.value().isNull() && name.endsWith(")")) {
            return pair.key()
                    .error("unknown key '" + name + "' (inside { }, a value that contains a comma must be quoted)");
        }
        String hint = hints.get(name);
        String suggestion = hint != null ? " (" + hint + ")" : SpellingSuggester.didYouMean(name, keys.keySet());
        return pair.key().error("unknown key '" + name + "'" + (suggestion.isEmpty() ? formatKnownKeys() : suggestion));
    }

    private String formatKnownKeys() {
        List<String> names = new ArrayList<>(keys.keySet());
        if (patternKeys != null) {
            names.add(patternKeys.example);
        }
        return " (known: " + String.join(", ", names) + ")";
    }

    private String example() {
        Optional<Key<?>> first = keys.values().stream()
                .filter(Key::required)
                .findFirst()
                .or(() -> keys.values().stream().findFirst());
        return first.map(Key::name).orElse("key") + ": …";
    }

    @Override
    public NodeSchema schema() {
        NodeSchema map = new NodeSchema.Map(
                List.copyOf(keys.values()),
                Optional.ofNullable(patternKeys)
                        .map(keyPattern ->
                                new NodeSchema.PatternKeys(keyPattern.pattern.pattern(), keyPattern.parser)));
        return shorthandKey == null
                ? map
                : new NodeSchema.AnyOf(List.of(shorthandKey.parser().schema(), map));
    }
}
