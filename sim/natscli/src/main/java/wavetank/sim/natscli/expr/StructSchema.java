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

/** The members of a Go structure by both names that expressions know: that of its text form and Go's own. */
public final class StructSchema<T> {
    private record Field<T>(String name, String goName, Function<T, @Nullable Object> value) {}

    /** A value that has a shape itself. */
    private record Nested<T>(StructSchema<T> schema, T value) {}

    private final String type;
    private final List<Field<T>> fields = new ArrayList<>();

    /** @param type Go's name of it, as errors tell it */
    public StructSchema(String type) {
        this.type = type;
    }

    public StructSchema<T> field(String name, String goName, Function<T, @Nullable Object> value) {
        fields.add(new Field<>(name, goName, value));
        return this;
    }

    /** A member whose text name is Go's in small letters. */
    public StructSchema<T> field(String goName, Function<T, @Nullable Object> value) {
        return field(goName.toLowerCase(Locale.ROOT), goName, value);
    }

    /** A value of this shape as a member of another one. */
    public @Nullable Object nested(@Nullable T value) {
        return value == null ? null : new Nested<>(this, value);
    }

    public List<?> nestedList(List<T> items) {
        return items.stream().map(value -> new Nested<>(this, value)).toList();
    }

    /** By the names of the text form, with durations as text. */
    public Map<String, Object> toMap(T value) {
        Map<String, Object> map = new LinkedHashMap<>();
        fields.forEach(
                field -> map.put(field.name(), toExpressionValue(field.value().apply(value), false)));
        return map;
    }

    /** By Go's names. */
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
            return nested(nested, useGoNames);
        }
        assert value instanceof Long || value instanceof Boolean || value instanceof String || value instanceof Instant
                : value;
        return value;
    }

    private static <N> Object nested(Nested<N> nested, boolean useGoNames) {
        return useGoNames
                ? nested.schema().toStruct(nested.value())
                : nested.schema().toMap(nested.value());
    }
}
