package wavetank.sim.model.writer;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Keyword;
import wavetank.sim.model.text.SizeFormat;

/**
 * An ordered YAML map under construction. The methods that take a default value, an optional value, a list or a flag
 * omit the key if the value is the default, absent, empty or false.
 */
final class YamlMap {
    /** A value in flow style. {@code map} is the same value if it is a map, which can also be written as a block. */
    private record Value(String flow, @Nullable YamlMap map) {}

    private final Map<String, Value> pairs = new LinkedHashMap<>();

    /** Adds a value that is already formatted as YAML. */
    YamlMap yaml(String key, String value) {
        pairs.put(key, new Value(value, null));
        return this;
    }

    /** Adds a nested map, which must be complete. */
    YamlMap map(String key, YamlMap value) {
        pairs.put(key, new Value(value.flow(), value));
        return this;
    }

    <T> YamlMap map(String key, @Nullable T value, Function<T, YamlMap> formatter) {
        return value == null ? this : map(key, formatter.apply(value));
    }

    /** Adds a nested map or, if {@code mainKey} is its only key, just the value of that key. */
    YamlMap shorthand(String key, YamlMap value, String mainKey) {
        return value.hasOnly(mainKey) ? yaml(key, value.flow(mainKey)) : map(key, value);
    }

    YamlMap putAll(YamlMap other) {
        pairs.putAll(other.pairs);
        return this;
    }

    YamlMap string(String key, String value) {
        return yaml(key, YamlText.string(value));
    }

    YamlMap string(String key, String value, String defaultValue) {
        return value.equals(defaultValue) ? this : string(key, value);
    }

    YamlMap string(String key, Optional<String> value) {
        return optional(key, value, YamlText::string);
    }

    YamlMap strings(String key, List<String> values) {
        return list(key, values, YamlText::string);
    }

    YamlMap stringMap(String key, Map<String, String> values) {
        YamlMap map = new YamlMap();
        values.forEach(map::string);
        return values.isEmpty() ? this : map(key, map);
    }

    <T> YamlMap optional(String key, Optional<T> value, Function<? super T, String> formatter) {
        return value.isEmpty() ? this : yaml(key, formatter.apply(value.get()));
    }

    YamlMap optional(String key, OptionalLong value, LongFunction<String> formatter) {
        return value.isEmpty() ? this : yaml(key, formatter.apply(value.getAsLong()));
    }

    <T> YamlMap list(String key, List<T> values, Function<? super T, String> formatter) {
        return values.isEmpty() ? this : yaml(key, YamlText.list(values, formatter));
    }

    YamlMap flag(String key, boolean isSet) {
        return isSet ? yaml(key, "yes") : this;
    }

    YamlMap keyword(String key, Keyword value) {
        return yaml(key, value.keyword());
    }

    <K extends Keyword> YamlMap keyword(String key, K value, K defaultValue) {
        return value.equals(defaultValue) ? this : keyword(key, value);
    }

    /** Adds an enum constant by its name in lower case. */
    <E extends Enum<E>> YamlMap constant(String key, E value, E defaultValue) {
        return value == defaultValue ? this : yaml(key, value.name().toLowerCase(Locale.ROOT));
    }

    YamlMap integer(String key, long value, long defaultValue) {
        return value == defaultValue ? this : yaml(key, Long.toString(value));
    }

    YamlMap integer(String key, OptionalLong value) {
        return optional(key, value, Long::toString);
    }

    YamlMap integer(String key, OptionalInt value) {
        return value.isEmpty() ? this : yaml(key, Integer.toString(value.getAsInt()));
    }

    YamlMap decimal(String key, double value, double defaultValue) {
        return value == defaultValue ? this : yaml(key, YamlText.decimal(value));
    }

    YamlMap decimal(String key, OptionalDouble value) {
        return value.isEmpty() ? this : yaml(key, YamlText.decimal(value.getAsDouble()));
    }

    /** Adds a size in bytes. A negative size is written as a plain number. */
    YamlMap size(String key, long bytes, long defaultBytes) {
        return bytes == defaultBytes ? this : yaml(key, bytes < 0 ? Long.toString(bytes) : SizeFormat.format(bytes));
    }

    YamlMap duration(String key, long micros) {
        return yaml(key, DurationFormat.formatCompact(micros));
    }

    YamlMap duration(String key, long micros, long defaultMicros) {
        return micros == defaultMicros ? this : duration(key, micros);
    }

    YamlMap duration(String key, OptionalLong micros) {
        return optional(key, micros, DurationFormat::formatCompact);
    }

    /** Adds a duration of an API record unless it is 0. */
    YamlMap nanos(String key, long nanos) {
        return nanos == 0 ? this : yaml(key, DurationFormat.formatNanos(nanos));
    }

    YamlMap time(String key, @Nullable Instant time) {
        return time == null ? this : string(key, time.toString());
    }

    YamlMap selector(String key, ServerSelector servers) {
        return yaml(key, YamlText.selector(servers));
    }

    boolean isEmpty() {
        return pairs.isEmpty();
    }

    private boolean hasOnly(String key) {
        return pairs.size() == 1 && pairs.containsKey(key);
    }

    /** Returns the map on one line, in braces. */
    String flow() {
        return pairs.entrySet().stream()
                .map(pair -> formatPair(pair.getKey(), pair.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** Like {@link #flow()}, but returns just the value of {@code mainKey} if that is the only key. */
    String flow(String mainKey) {
        return hasOnly(mainKey) ? pairs.values().iterator().next().flow() : flow();
    }

    /** Returns one line per key. A nested map that does not fit on its line becomes a block as well. */
    String block(String indent) {
        StringBuilder text = new StringBuilder();
        pairs.forEach((key, value) -> {
            String line = indent + formatPair(key, value);
            YamlMap nested = value.map();
            text.append(
                    nested != null && line.length() > YamlText.MAX_LINE_WIDTH
                            ? indent + YamlText.string(key) + ":\n" + nested.block(indent + "  ")
                            : line + "\n");
        });
        return text.toString();
    }

    /** Returns the map as an item of a top-level list, on one line if it fits. */
    String listItem() {
        String line = "  - " + flow();
        return line.length() <= YamlText.MAX_LINE_WIDTH ? line + "\n" : blockListItem();
    }

    /** Returns the map as an item of a top-level list, with one line per key. */
    String blockListItem() {
        return "  - " + block("    ").substring(4);
    }

    private static String formatPair(String key, Value value) {
        return YamlText.string(key) + ": " + value.flow();
    }
}
