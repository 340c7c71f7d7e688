package wavetank.sim.gocompat;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.JsonRecyclerPools;
import wavetank.core.api.common.ApiTime;

/**
 * Streaming JSON writer whose output matches Go's {@code encoding/json}: no whitespace, {@code < > &} escaped, fields
 * in call order. The {@code …Unless…} methods omit zero values (Go's {@code omitempty}).
 */
public final class GoJsonWriter {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .characterEscapes(new GoEscapes())
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .recyclerPool(JsonRecyclerPools.threadLocalPool())
            .build();

    private final JsonGenerator generator;

    GoJsonWriter(JsonGenerator generator) {
        this.generator = generator;
    }

    /** Returns the UTF-8 bytes of an object whose fields {@code body} writes. */
    public static byte[] object(Consumer<GoJsonWriter> body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
        try (JsonGenerator generator = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
            new GoJsonWriter(generator).writeObject(body);
        }
        return bytes.toByteArray();
    }

    /** Returns the UTF-8 bytes of an array of strings. */
    public static byte[] stringArray(List<String> values) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(512);
        try (JsonGenerator generator = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
            new GoJsonWriter(generator).writeArray(values, generator::writeString);
        }
        return bytes.toByteArray();
    }

    JsonGenerator generator() {
        return generator;
    }

    void writeObject(Consumer<GoJsonWriter> body) {
        generator.writeStartObject();
        body.accept(this);
        generator.writeEndObject();
    }

    private <T> void writeArray(List<T> elements, Consumer<T> writer) {
        generator.writeStartArray();
        elements.forEach(writer);
        generator.writeEndArray();
    }

    public void string(String name, String value) {
        generator.writeStringProperty(name, value);
    }

    public void stringUnlessEmpty(String name, String value) {
        if (!value.isEmpty()) {
            string(name, value);
        }
    }

    public void number(String name, long value) {
        generator.writeNumberProperty(name, value);
    }

    public void numberUnlessZero(String name, long value) {
        if (value != 0) {
            number(name, value);
        }
    }

    /** Writes a uint64: −1 becomes 18446744073709551615. */
    public void unsigned(String name, long value) {
        generator.writeNumberProperty(name, new BigInteger(Long.toUnsignedString(value)));
    }

    /** Writes a float64, without a decimal point if the value is integral. */
    public void decimal(String name, double value) {
        generator.writeName(name);
        generator.writeRawValue(formatFloat(value));
    }

    static String formatFloat(double value) {
        return new BigDecimal(Double.toString(value)).stripTrailingZeros().toPlainString();
    }

    public void bool(String name, boolean value) {
        generator.writeBooleanProperty(name, value);
    }

    public void boolUnlessFalse(String name, boolean value) {
        if (value) {
            bool(name, true);
        }
    }

    public void time(String name, Instant value) {
        string(name, ApiTime.format(value));
    }

    public void timeUnlessZero(String name, Instant value) {
        if (!ApiTime.isZero(value)) {
            time(name, value);
        }
    }

    public void timeUnlessNull(String name, @Nullable Instant value) {
        if (value != null) {
            time(name, value);
        }
    }

    public void nullValue(String name) {
        generator.writeNullProperty(name);
    }

    public void object(String name, Consumer<GoJsonWriter> body) {
        generator.writeName(name);
        writeObject(body);
    }

    /** Writes {@code value} as a nested object, or omits the field if it is null. */
    public <T> void objectUnlessNull(String name, @Nullable T value, FieldWriter<T> writer) {
        if (value != null) {
            object(name, out -> writer.write(out, value));
        }
    }

    public <T> void objects(String name, List<T> values, FieldWriter<T> writer) {
        generator.writeName(name);
        writeArray(values, value -> writeObject(out -> writer.write(out, value)));
    }

    public <T> void objectsUnlessEmpty(String name, List<T> values, FieldWriter<T> writer) {
        if (!values.isEmpty()) {
            objects(name, values, writer);
        }
    }

    public void strings(String name, List<String> values) {
        generator.writeName(name);
        writeArray(values, generator::writeString);
    }

    public void stringsUnlessEmpty(String name, List<String> values) {
        if (!values.isEmpty()) {
            strings(name, values);
        }
    }

    public void numbers(String name, List<Long> values) {
        generator.writeName(name);
        writeArray(values, value -> generator.writeNumber(value.longValue()));
    }

    public void numbersUnlessEmpty(String name, List<Long> values) {
        if (!values.isEmpty()) {
            numbers(name, values);
        }
    }

    public void stringMapUnlessEmpty(String name, SortedMap<String, String> values) {
        if (!values.isEmpty()) {
            object(name, out -> values.forEach(out::string));
        }
    }

    public void numberMapUnlessEmpty(String name, SortedMap<String, Long> values) {
        if (!values.isEmpty()) {
            object(name, out -> values.forEach(out::number));
        }
    }

    /** Writes the fields of a value into the current object. */
    public interface FieldWriter<T> {
        void write(GoJsonWriter out, T value);
    }

    /** Go's HTML-safe escaping: {@code < > &}, U+2028 and U+2029. */
    private static final class GoEscapes extends CharacterEscapes {
        private static final long serialVersionUID = 1L;
        private static final String ESCAPED = "<>&";
        private static final SerializedString LINE_SEPARATOR = unicodeEscape('\u2028');
        private static final SerializedString PARAGRAPH_SEPARATOR = unicodeEscape('\u2029');

        private final int[] codes = standardAsciiEscapesForJSON();
        private final @Nullable SerializedString[] sequences = new SerializedString[codes.length];

        private GoEscapes() {
            ESCAPED.chars().forEach(c -> {
                codes[c] = ESCAPE_CUSTOM;
                sequences[c] = unicodeEscape(c);
            });
        }

        private static SerializedString unicodeEscape(int c) {
            return new SerializedString(String.format(Locale.ROOT, "\\u%04x", c));
        }

        /** Returns the shared table without copying it; generators only read it. */
        @Override
        public int[] getEscapeCodesForAscii() {
            return codes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int c) {
            if (c < sequences.length) {
                return sequences[c];
            }
            return c == '\u2028' ? LINE_SEPARATOR : c == '\u2029' ? PARAGRAPH_SEPARATOR : null;
        }
    }
}
