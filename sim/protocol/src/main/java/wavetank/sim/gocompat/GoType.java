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

/** What Go expects in one place of a body. {@link #goName()} is the name that its errors show. */
public sealed interface GoType {
    String goName();

    /** Text; {@code int} and so on would be {@link IntegerType}. */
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

    /** A whole number within bounds, both included. */
    record IntegerType(String goName, BigInteger min, BigInteger max) implements GoType {
        /** Go takes digits with a sign only, no fraction and no exponent. */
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

    /** A list; {@code pointers} tells whether Go holds pointers in it. */
    record SliceType(GoType element, boolean pointers) implements GoType {
        @Override
        public String goName() {
            return (pointers ? "[]*" : "[]") + element.goName();
        }
    }

    /** Texts by name. */
    record StringMapType() implements GoType {
        @Override
        public String goName() {
            return "map[string]string";
        }
    }

    /**
     * A type that reads itself ({@code UnmarshalJSON}); its errors end the reading at once.
     *
     * @param validator tells of a value's JSON text what is wrong with it, null when nothing is
     */
    record Unmarshaler(String goName, boolean nullable, Function<String, @Nullable String> validator)
            implements GoType {}

    /** A type that reads itself but takes only texts, and says of other values what Go says of a text's place. */
    record StringEnum(Set<String> values, String unknownValueError) implements GoType {
        @Override
        public String goName() {
            return "string";
        }
    }

    /** An object with known members, by their names. */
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

        /** The field for a member's name: the same name, else the same but for case. */
        @Nullable
        Field field(String jsonName) {
            Field exact = fields.get(jsonName);
            return exact == null ? fields.get(jsonName.toLowerCase(Locale.ROOT)) : exact;
        }
    }

    /**
     * A member of a {@link Struct}.
     *
     * @param embedded name of the embedded struct that the member comes from, or empty
     * @param name in JSON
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

    /** An enumeration of the server: {@code can not unmarshal "\"x\""}. */
    static Unmarshaler enumType(String goName, String... values) {
        return enumType(goName, json -> "can not unmarshal " + GoText.quote(json), values);
    }

    /** An enumeration of the server that takes its words in capitals too. */
    static Unmarshaler caseInsensitiveEnumType(String goName, String... values) {
        Unmarshaler exact = enumType(goName, values);
        return new Unmarshaler(goName, false, json -> {
            boolean known = exact.validator().apply(json.toLowerCase(Locale.ROOT)) == null;
            return known ? null : exact.validator().apply(json);
        });
    }

    /** An enumeration of the server with its own words for what it does not know. */
    static Unmarshaler enumType(String goName, Function<String, String> unknownValueError, String... values) {
        Set<String> known = new TreeSet<>(List.of(values));
        return new Unmarshaler(goName, false, json -> known.contains(json) ? null : unknownValueError.apply(json));
    }

    private static @Nullable String validateTime(String json) {
        if (json.length() < 2 || json.charAt(0) != '"') {
            return "Time.UnmarshalJSON: input is not a JSON string";
        }
        String text = json.substring(1, json.length() - 1);
        return GoTime.tryParse(text) == null ? GoTime.parseError(text) : null;
    }
}
