package wavetank.sim.gocompat;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The Go type that a JSON value is decoded into. {@link #goName()} is the type name shown in Go's errors. */
public sealed interface GoType {
    String goName();

    /** Go's {@code string}. */
    record StringType() implements GoType {
        @Override
        public String goName() {
            return "string";
        }
    }

    record BoolType() implements GoType {
        @Override
        public String goName() {
            return "bool";
        }
    }

    /** An integer type with inclusive bounds. */
    record IntegerType(String goName, BigInteger min, BigInteger max) implements GoType {
        /**
         * Returns whether the literal is in range. Go accepts only digits and a sign, not a fraction or an exponent.
         */
        boolean accepts(String literal) {
            for (int i = 0; i < literal.length(); i++) {
                if (literal.charAt(i) != '-' && !Character.isDigit(literal.charAt(i))) {
                    return false;
                }
            }
            BigInteger value = new BigInteger(literal);
            return value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
        }
    }

    /** A slice. {@code pointers} is true if its elements are pointers in Go. */
    record SliceType(GoType element, boolean pointers) implements GoType {
        @Override
        public String goName() {
            return (pointers ? "[]*" : "[]") + element.goName();
        }
    }

    /** Go's {@code map[string]string}. */
    record StringMapType() implements GoType {
        @Override
        public String goName() {
            return "map[string]string";
        }
    }

    /**
     * A type with a custom {@code UnmarshalJSON}. Its errors abort decoding.
     *
     * @param validator maps the JSON of a value to an error message, or to null if the value is valid
     */
    record Unmarshaler(String goName, boolean nullable, Function<String, @Nullable String> validator)
            implements GoType {}

    /**
     * An enum type whose {@code UnmarshalJSON} first decodes the value as a string, so that any other JSON type
     * produces Go's standard type mismatch error.
     */
    record StringEnum(Set<String> values, String unknownValueError) implements GoType {
        @Override
        public String goName() {
            return "string";
        }
    }

    /** A struct, with its fields keyed by JSON name. */
    record Struct(String name, Map<String, Field> fields) implements GoType {
        public static Struct of(String name, List<Field> fields) {
            Map<String, Field> byName = new HashMap<>();
            fields.forEach(field -> byName.putIfAbsent(field.name(), field));
            return new Struct(name, byName);
        }

        @Override
        public String goName() {
            return "server." + name;
        }

        /** Returns the field with that JSON name, preferring an exact match over a case-insensitive one, or null. */
        @Nullable
        Field field(String jsonName) {
            Field exact = fields.get(jsonName);
            return exact == null ? fields.get(jsonName.toLowerCase(Locale.ROOT)) : exact;
        }
    }

    /**
     * A field of a {@link Struct}.
     *
     * @param embedded name of the embedded struct that declares the field, or empty
     * @param name the JSON name
     */
    record Field(String embedded, String name, GoType type) {}

    StringType STRING = new StringType();
    BoolType BOOL = new BoolType();
    IntegerType INT = signed("int", 64);
    IntegerType INT32 = signed("int32", 32);
    IntegerType INT64 = signed("int64", 64);
    IntegerType DURATION = signed("time.Duration", 64);
    IntegerType UINT64 = new IntegerType(
            "uint64", BigInteger.ZERO, BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE));
    SliceType STRINGS = new SliceType(STRING, false);
    StringMapType METADATA = new StringMapType();
    Unmarshaler TIME = new Unmarshaler("time.Time", true, GoType::validateTime);

    private static IntegerType signed(String goName, int bits) {
        BigInteger limit = BigInteger.ONE.shiftLeft(bits - 1);
        return new IntegerType(goName, limit.negate(), limit.subtract(BigInteger.ONE));
    }

    /** Returns a nats-server enum type whose error for an unknown value is {@code can not unmarshal "\"x\""}. */
    static Unmarshaler enumType(String goName, String... values) {
        return enumType(goName, json -> "can not unmarshal " + GoText.quote(json), values);
    }

    /** Returns a nats-server enum type that matches its values case-insensitively. */
    static Unmarshaler caseInsensitiveEnumType(String goName, String... values) {
        Unmarshaler caseSensitive = enumType(goName, values);
        return new Unmarshaler(goName, false, json -> {
            boolean isValid = caseSensitive.validator().apply(json.toLowerCase(Locale.ROOT)) == null;
            return isValid ? null : caseSensitive.validator().apply(json);
        });
    }

    /** Returns a nats-server enum type with a custom error message for unknown values. */
    static Unmarshaler enumType(String goName, Function<String, String> unknownValueError, String... values) {
        Set<String> validValues = new TreeSet<>(List.of(values));
        return new Unmarshaler(
                goName, false, json -> validValues.contains(json) ? null : unknownValueError.apply(json));
    }

    private static @Nullable String validateTime(String json) {
        if (json.length() < 2 || json.charAt(0) != '"') {
            return "Time.UnmarshalJSON: input is not a JSON string";
        }
        String text = json.substring(1, json.length() - 1);
        return GoTime.tryParse(text) == null ? GoTime.describeParseError(text) : null;
    }
}
