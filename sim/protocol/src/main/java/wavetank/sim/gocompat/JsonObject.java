package wavetank.sim.gocompat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonRecyclerPools;
import wavetank.core.api.common.ApiTime;

/**
 * A parsed JSON object with lenient accessors. A field that is missing, {@code null} or of an unexpected type is
 * returned as Go's zero value, so responses from other nats-server versions can still be mapped to records.
 *
 * <p>A field value is a {@link String}, a {@link JsonNumber}, a {@link Boolean}, a {@link List}, a {@code JsonObject}
 * or {@link JsonNull}.
 */
public final class JsonObject {
    /** JSON {@code null}. */
    public enum JsonNull {
        NULL
    }

    /** A number, kept as its source literal. */
    public record JsonNumber(String literal) {
        /**
         * Returns the value as a long. A uint64 above {@link Long#MAX_VALUE} wraps to a negative value; a fraction is
         * truncated.
         */
        long toLong() {
            try {
                return Long.parseLong(literal);
            } catch (NumberFormatException e) {
                return parseUnsignedOrTruncate();
            }
        }

        private long parseUnsignedOrTruncate() {
            try {
                return Long.parseUnsignedLong(literal);
            } catch (NumberFormatException e) {
                return (long) toDouble();
            }
        }

        /** Writes a long for an integer literal, otherwise a double. */
        private void writeTo(JsonGenerator generator) {
            if (literal.indexOf('.') < 0 && literal.indexOf('e') < 0 && literal.indexOf('E') < 0) {
                generator.writeNumber(toLong());
            } else {
                generator.writeNumber(toDouble());
            }
        }

        public double toDouble() {
            return Double.parseDouble(literal);
        }
    }

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .recyclerPool(JsonRecyclerPools.threadLocalPool())
            .build();

    private static final JsonFactory STRICT = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private final Map<String, Object> fields;

    public JsonObject(Map<String, Object> fields) {
        this.fields = fields;
    }

    /**
     * Parses one object. If a field occurs twice, the last value wins.
     *
     * @throws JsonException if the bytes are not exactly one JSON object
     */
    public static JsonObject parse(byte[] bytes) {
        if (parseValue(bytes, 0, bytes.length) instanceof JsonObject object) {
            return object;
        }
        throw new JsonException("not a JSON object");
    }

    /** Parses exactly one JSON value from a byte range. */
    static Object parseValue(byte[] bytes, int from, int to) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), bytes, from, to - from)) {
            parser.nextToken();
            Object value = readValue(parser);
            if (parser.nextToken() != null) {
                throw new JsonException("more than one JSON value");
            }
            return value;
        } catch (JacksonException e) {
            throw new JsonException(JsonException.reason(e));
        }
    }

    /**
     * Parses concatenated JSON values.
     *
     * @throws JsonException with line and column if the input is malformed or has a duplicate field
     */
    public static List<Object> parseAll(byte[] bytes) {
        List<Object> values = new ArrayList<>();
        try (JsonParser parser = STRICT.createParser(ObjectReadContext.empty(), bytes)) {
            while (parser.nextToken() != null) {
                values.add(readValue(parser));
            }
            return values;
        } catch (JacksonException e) {
            TokenStreamLocation location = e.getLocation();
            String prefix = location == null
                    ? ""
                    : "line " + location.getLineNr() + ", column " + location.getColumnNr() + ": ";
            throw new JsonException(prefix + JsonException.reason(e));
        }
    }

    private static Object readValue(JsonParser parser) {
        JsonToken token = parser.currentToken();
        if (token == null) {
            throw new JsonException("unexpected end of JSON input");
        }
        return switch (token) {
            case START_OBJECT -> readObject(parser);
            case START_ARRAY -> readArray(parser);
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new JsonNumber(parser.getString());
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> JsonNull.NULL;
            default -> throw new AssertionError(token);
        };
    }

    static JsonObject readObject(JsonParser parser) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            fields.put(name, readValue(parser));
        }
        return new JsonObject(fields);
    }

    private static List<Object> readArray(JsonParser parser) {
        List<Object> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            elements.add(readValue(parser));
        }
        return elements;
    }

    /** Replays a parsed value as tokens, for data binding. */
    static void writeValue(JsonGenerator generator, Object value) {
        if (value instanceof JsonObject object) {
            generator.writeStartObject();
            object.fields.forEach((name, field) -> writeValue(generator.writeName(name), field));
            generator.writeEndObject();
        } else if (value instanceof List<?> elements) {
            generator.writeStartArray();
            elements.forEach(element -> writeValue(generator, element));
            generator.writeEndArray();
        } else if (value instanceof JsonNumber number) {
            number.writeTo(generator);
        } else if (value instanceof String string) {
            generator.writeString(string);
        } else if (value instanceof Boolean bool) {
            generator.writeBoolean(bool);
        } else {
            generator.writeNull();
        }
    }

    /** Returns the fields in document order. */
    public Map<String, Object> fields() {
        return Collections.unmodifiableMap(fields);
    }

    public boolean has(String name) {
        return fields.containsKey(name);
    }

    public String string(String name) {
        return fields.get(name) instanceof String string ? string : "";
    }

    public long number(String name) {
        return fields.get(name) instanceof JsonNumber number ? number.toLong() : 0;
    }

    public int integer(String name) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, number(name)));
    }

    public double decimal(String name) {
        return fields.get(name) instanceof JsonNumber number ? number.toDouble() : 0;
    }

    public boolean bool(String name) {
        return Boolean.TRUE.equals(fields.get(name));
    }

    /** Returns a timestamp field, or {@link ApiTime#ZERO} if it is missing. */
    public Instant time(String name) {
        Instant time = timeOrNull(name);
        return time == null ? ApiTime.ZERO : time;
    }

    public @Nullable Instant timeOrNull(String name) {
        return fields.get(name) instanceof String string ? GoTime.parse(string) : null;
    }

    public @Nullable JsonObject object(String name) {
        return fields.get(name) instanceof JsonObject object ? object : null;
    }

    /** Returns an object field, or an empty object if it is missing. */
    public JsonObject objectOrEmpty(String name) {
        JsonObject object = object(name);
        return object == null ? new JsonObject(Map.of()) : object;
    }

    public List<JsonObject> objects(String name) {
        return elements(name, JsonObject.class);
    }

    public List<String> strings(String name) {
        return elements(name, String.class);
    }

    public List<Long> numbers(String name) {
        List<Long> numbers = new ArrayList<>();
        for (JsonNumber number : elements(name, JsonNumber.class)) {
            numbers.add(number.toLong());
        }
        return numbers;
    }

    private <T> List<T> elements(String name, Class<T> elementType) {
        List<T> elements = new ArrayList<>();
        if (fields.get(name) instanceof List<?> list) {
            for (Object element : list) {
                if (elementType.isInstance(element)) {
                    elements.add(elementType.cast(element));
                }
            }
        }
        return elements;
    }

    public SortedMap<String, String> stringMap(String name) {
        SortedMap<String, String> strings = new TreeMap<>();
        objectOrEmpty(name).fields.forEach((key, value) -> {
            if (value instanceof String string) {
                strings.put(key, string);
            }
        });
        return strings;
    }

    public SortedMap<String, Long> numberMap(String name) {
        SortedMap<String, Long> numbers = new TreeMap<>();
        objectOrEmpty(name).fields.forEach((key, value) -> {
            if (value instanceof JsonNumber number) {
                numbers.put(key, number.toLong());
            }
        });
        return numbers;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JsonObject object && fields.equals(object.fields);
    }

    @Override
    public int hashCode() {
        return fields.hashCode();
    }
}
