package wavetank.sim.gocompat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import wavetank.sim.gocompat.JsonObject.JsonNull;
import wavetank.sim.gocompat.JsonObject.JsonNumber;

/**
 * Decoder that mimics how Go's {@code encoding/json} unmarshals a request body into a struct.
 *
 * <p>Field names match case-insensitively, {@code null} means the zero value, and error messages are Go's. As in Go, a
 * type mismatch does not stop decoding, and only the first error is reported.
 */
public final class GoDecoder {
    /**
     * The outcome of decoding.
     *
     * @param value the fields under their canonical names, without nulls and values of the wrong type
     * @param error Go's error message, or null on success
     */
    public record Result(JsonObject value, @Nullable String error) {}

    /** Aborts decoding because a type with a custom {@code UnmarshalJSON} rejected its value. */
    private static final class UnmarshalerException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private UnmarshalerException(String error) {
            super(error, null, false, false);
        }
    }

    private final boolean strict;
    private final Deque<String> path = new ArrayDeque<>();
    private String structName = "";
    private @Nullable String error;

    private GoDecoder(boolean strict) {
        this.strict = strict;
    }

    /**
     * Decodes a body and treats unknown fields as errors. Concatenated values are merged into one (NATS
     * {@code unmarshalRequest}).
     */
    public static Result decodeStrict(byte[] body, GoType.Struct type) {
        GoScanner scanner = new GoScanner(body);
        Map<String, Object> fields = new LinkedHashMap<>();
        while (!scanner.atEnd()) {
            int from = scanner.offset();
            if (!scanner.skipValue()) {
                return failed(
                        scanner.error().isEmpty()
                                ? "unexpected EOF"
                                : scanner.error() + " at offset " + scanner.offset());
            }
            Result result = new GoDecoder(true).decode(body, from, scanner.offset(), type);
            if (result.error() != null) {
                return result;
            }
            fields.putAll(result.value().fields());
        }
        return new Result(new JsonObject(fields), null);
    }

    /** Decodes exactly one value and ignores unknown fields (Go {@code json.Unmarshal}). */
    public static Result decodeLenient(byte[] body, GoType.Struct type) {
        GoScanner scanner = new GoScanner(body);
        if (!scanner.skipValue()) {
            return failed(scanner.error().isEmpty() ? "unexpected end of JSON input" : scanner.error());
        }
        int end = scanner.offset();
        if (!scanner.atEnd()) {
            int next = body[scanner.offset()] & 0xff;
            return failed("invalid character " + GoText.quoteByte(next) + " after top-level value");
        }
        return new GoDecoder(false).decode(body, 0, end, type);
    }

    private static Result failed(String error) {
        return new Result(new JsonObject(Map.of()), error);
    }

    private Result decode(byte[] body, int from, int to, GoType.Struct type) {
        try {
            Object value = read(JsonObject.parseValue(body, from, to), type);
            JsonObject object = value instanceof JsonObject decoded ? decoded : new JsonObject(Map.of());
            return new Result(object, error);
        } catch (UnmarshalerException | JsonException e) {
            return failed(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the value checked against its type, or null if it is JSON {@code null} or has the wrong type. */
    private @Nullable Object read(Object value, GoType type) {
        if (type instanceof GoType.Unmarshaler unmarshaler) {
            return readUnmarshaler(value, unmarshaler);
        }
        if (type instanceof GoType.StringEnum unmarshaler) {
            return readStringEnum(value, unmarshaler);
        }
        if (value == JsonNull.NULL) {
            return null;
        }
        if (type instanceof GoType.Struct structType && value instanceof JsonObject object) {
            return readStruct(object, structType);
        }
        if (type instanceof GoType.SliceType sliceType && value instanceof List<?> elements) {
            return readList(elements, sliceType);
        }
        if (type instanceof GoType.StringMapType && value instanceof JsonObject object) {
            return readMap(object);
        }
        return readScalar(value, type);
    }

    private @Nullable Object readScalar(Object value, GoType type) {
        if (type instanceof GoType.IntegerType integerType && value instanceof JsonNumber number) {
            if (integerType.accepts(number.literal())) {
                return number;
            }
            recordError(typeError("number " + number.literal(), type));
            return null;
        }
        boolean matchesType = (type instanceof GoType.StringType && value instanceof String)
                || (type instanceof GoType.BoolType && value instanceof Boolean);
        if (matchesType) {
            return value;
        }
        recordError(typeError(jsonTypeOf(value), type));
        return null;
    }

    private static @Nullable Object readUnmarshaler(Object value, GoType.Unmarshaler unmarshaler) {
        if (value == JsonNull.NULL && unmarshaler.nullable()) {
            return null;
        }
        String error = unmarshaler.validator().apply(toCompactJson(value));
        if (error != null) {
            throw new UnmarshalerException(error);
        }
        return value;
    }

    private Object readStringEnum(Object value, GoType.StringEnum enumType) {
        if (value instanceof String text && enumType.values().contains(text)) {
            return text;
        }
        boolean isStringOrNull = value instanceof String || value == JsonNull.NULL;
        throw new UnmarshalerException(
                isStringOrNull ? enumType.unknownValueError() : typeError(jsonTypeOf(value), enumType));
    }

    private JsonObject readStruct(JsonObject object, GoType.Struct type) {
        Map<String, Object> fields = new LinkedHashMap<>();
        object.fields().forEach((name, value) -> {
            GoType.Field field = type.field(name);
            if (field != null) {
                put(fields, field.name(), readField(value, type, field));
            } else if (strict) {
                recordError("json: unknown field " + GoText.quote(name));
            }
        });
        return new JsonObject(fields);
    }

    private @Nullable Object readField(Object value, GoType.Struct type, GoType.Field field) {
        String outerStructName = structName;
        int depth = path.size();
        structName = type.name();
        if (!field.embedded().isEmpty()) {
            path.addLast(field.embedded());
        }
        path.addLast(field.name());
        Object decoded = read(value, field.type());
        while (path.size() > depth) {
            path.removeLast();
        }
        structName = outerStructName;
        return decoded;
    }

    private List<Object> readList(List<?> elements, GoType.SliceType type) {
        List<Object> decodedElements = new ArrayList<>();
        for (Object element : elements) {
            Object decoded = read(element, type.element());
            if (decoded != null) {
                decodedElements.add(decoded);
            }
        }
        return decodedElements;
    }

    private JsonObject readMap(JsonObject object) {
        Map<String, Object> fields = new LinkedHashMap<>();
        object.fields().forEach((name, value) -> put(fields, name, read(value, GoType.STRING)));
        return new JsonObject(fields);
    }

    private static void put(Map<String, Object> fields, String name, @Nullable Object value) {
        if (value != null) {
            fields.put(name, value);
        }
    }

    private void recordError(String text) {
        if (error == null) {
            error = text;
        }
    }

    /** Formats a Go {@code UnmarshalTypeError}: the enclosing struct, then the full path to the field. */
    private String typeError(String kind, GoType type) {
        String target = path.isEmpty() ? "value" : "struct field " + structName + "." + String.join(".", path);
        return "json: cannot unmarshal " + kind + " into Go " + target + " of type " + type.goName();
    }

    private static String jsonTypeOf(Object value) {
        if (value instanceof String) {
            return "string";
        }
        if (value instanceof JsonNumber) {
            return "number";
        }
        if (value instanceof Boolean) {
            return "bool";
        }
        return value instanceof List ? "array" : "object";
    }

    /** Returns the compact JSON of a value, for errors that quote it. */
    private static String toCompactJson(Object value) {
        if (value instanceof String text) {
            return '"' + text + '"';
        }
        if (value instanceof JsonNumber number) {
            return number.literal();
        }
        if (value instanceof List<?> elements) {
            return elements.stream().map(GoDecoder::toCompactJson).collect(Collectors.joining(",", "[", "]"));
        }
        if (value instanceof JsonObject object) {
            return object.fields().entrySet().stream()
                    .map(field -> toCompactJson(field.getKey()) + ":" + toCompactJson(field.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        return value == JsonNull.NULL ? "null" : value.toString();
    }
}
