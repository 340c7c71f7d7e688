package wavetank.sim.natscli.expr;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.DurationStrings;

/**
 * Mapping from a Java value to the fields of a Go struct. Expressions can access each field by its JSON name or its Go
 * name.
 */
public final class StructSchema<T> {
    private record Field<T>(String name, String goName, Function<T, @Nullable Object> value) {}

    /** A field value with its own schema. */
    private record Nested<T>(StructSchema<T> schema, T value) {}

    private final String type;
    private final List<Field<T>> fields = new ArrayList<>();

    /**
     * Creates an empty schema.
     *
     * @param type Go type name, used in error messages
     */
    public StructSchema(String type) {
        this.type = type;
    }

    public StructSchema<T> field(String name, String goName, Function<T, @Nullable Object> value) {
        fields.add(new Field<>(name, goName, value));
        return this;
    }

    /** Adds a field whose JSON name is its Go name in lowercase. */
    public StructSchema<T> field(String goName, Function<T, @Nullable Object> value) {
        return field(goName.toLowerCase(Locale.ROOT), goName, value);
    }

    /** Wraps a value for use as a field of another schema; null stays null. */
    public @Nullable Object nested(@Nullable T value) {
        return value == null ? null : new Nested<>(this, value);
    }

    public List<?> nestedList(List<T> items) {
        return items.stream().map(value -> new Nested<>(this, value)).toList();
    }

    /** Converts a value to a map keyed by JSON names, with durations as strings. */
    public Map<String, Object> toMap(T value) {
        Map<String, Object> map = new LinkedHashMap<>();
        fields.forEach(
                field -> map.put(field.name(), toExpressionValue(field.value().apply(value), false)));
        return map;
    }

    /** Converts a value to a struct keyed by Go names. */
    public StructValue toStruct(T value) {
        Map<String, Object> map = new LinkedHashMap<>();
        fields.forEach(
                field -> map.put(field.goName(), toExpressionValue(field.value().apply(value), true)));
        return new StructValue(type, map);
    }

    private static Object toExpressionValue(@Nullable Object value, boolean useGoNames) {
        if (value == null) {
            return Nil.NIL;
        } else if (value instanceof Integer number) {
            return number.longValue();
        } else if (value instanceof Duration duration) {
            return useGoNames ? duration : DurationStrings.format(duration.toNanos());
        } else if (value instanceof List<?> list) {
            return list.stream()
                    .map(item -> toExpressionValue(item, useGoNames))
                    .toList();
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, Object> converted = new LinkedHashMap<>();
            map.forEach((key, item) -> converted.put(key, toExpressionValue(item, useGoNames)));
            return converted;
        } else if (value instanceof Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT);
        } else if (value instanceof Nested<?> nested) {
            return convertNested(nested, useGoNames);
        }
        assert value instanceof Long || value instanceof Boolean || value instanceof String || value instanceof Instant
                : value;
        return value;
    }

    private static <N> Object convertNested(Nested<N> nested, boolean useGoNames) {
        return useGoNames
                ? nested.schema().toStruct(nested.value())
                : nested.schema().toMap(nested.value());
    }
}
