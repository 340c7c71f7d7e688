package wavetank.sim.gocompat;

import com.google.common.primitives.Ints;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.ValueInstantiators;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import wavetank.core.api.common.ApiTime;
import wavetank.sim.gocompat.GoJsonWriter.FieldWriter;

/** The Jackson module of a {@link GoJsonMapper}: Go's scalar formats and zero values, plus custom mappings. */
public final class GoModule extends SimpleModule {
    private static final long serialVersionUID = 1L;

    private record Field(Class<?> owner, String name) {}

    private final transient Map<Field, FieldWriter<Object>> fieldWriters = new HashMap<>();

    public GoModule() {
        addWriter(double.class, (generator, value) -> generator.writeRawValue(GoJsonWriter.formatFloat(value)));
        // // Go's int has 64 bits, so a value outside the range of a Java int is valid input. It is clamped.
        addReader(
                int.class, parser -> Ints.saturatedCast(parser.getNumberValue().longValue()), 0);
        addReader(long.class, parser -> parser.getNumberValue().longValue(), 0L);
        mapToString(Instant.class, ApiTime::format, GoTime::parse);
        setDeserializerModifier(new LenientDeserializer.Modifier());
        setSerializerModifier(new FieldWriterModifier());
    }

    /** Maps a type to a JSON string. */
    public <T> void mapToString(Class<T> type, Function<T, String> format, Function<String, T> parse) {
        addWriter(type, (generator, value) -> generator.writeString(format.apply(value)));
        addReader(type, parser -> parse.apply(parser.getString()), null);
    }

    /**
     * Maps a type to a JSON object with a hand-written writer and reader, wherever it occurs in a record that Jackson
     * binds.
     */
    public <T> void mapToObject(Class<T> type, FieldWriter<T> writer, Function<JsonObject, T> reader) {
        addWriter(type, (generator, value) -> new GoJsonWriter(generator).writeObject(out -> writer.write(out, value)));
        addReader(type, parser -> reader.apply(JsonObject.readObject(parser)), null);
    }

    /**
     * Overrides how one field of a record is serialized. Deserialization is not affected.
     *
     * @param name the JSON name of the field
     * @param writer receives the whole record and writes any number of fields
     */
    public <T> void overrideField(Class<T> type, String name, FieldWriter<T> writer) {
        fieldWriters.put(new Field(type, name), (out, record) -> writer.write(out, type.cast(record)));
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.addValueInstantiators(new ValueInstantiators.Base() {
            @Override
            public ValueInstantiator modifyValueInstantiator(
                    DeserializationConfig config, BeanDescription.Supplier bean, ValueInstantiator standard) {
                return bean.getBeanClass().isRecord() ? new ZeroValueInstantiator(standard) : standard;
            }
        });
    }

    private <T> void addWriter(Class<T> type, BiConsumer<JsonGenerator, T> writer) {
        addSerializer(type, new ValueSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator generator, SerializationContext context) {
                writer.accept(generator, value);
            }
        });
    }

    private <T> void addReader(Class<T> type, Function<JsonParser, T> reader, @Nullable T nullValue) {
        addDeserializer(type, new StdDeserializer<T>(type) {
            @Override
            public T deserialize(JsonParser parser, DeserializationContext context) {
                return reader.apply(parser);
            }

            @Override
            public @Nullable T getNullValue(DeserializationContext context) {
                return nullValue;
            }
        });
    }

    private final class FieldWriterModifier extends ValueSerializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> properties) {
            properties.replaceAll(property -> {
                FieldWriter<Object> writer = fieldWriters.get(new Field(bean.getBeanClass(), property.getName()));
                return writer == null
                        ? property
                        : new BeanPropertyWriter(property) {
                            @Override
                            public void serializeAsProperty(
                                    Object record, JsonGenerator generator, SerializationContext context) {
                                writer.write(new GoJsonWriter(generator), record);
                            }
                        };
            });
            return properties;
        }
    }
}
