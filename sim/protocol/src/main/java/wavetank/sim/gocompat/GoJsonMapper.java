package wavetank.sim.gocompat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.common.collect.ImmutableMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.NameTransformer;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Jackson data binding for records, configured to behave like Go's {@code encoding/json}. Thread-safe.
 *
 * <p>Record components are written in declaration order under their snake-case names, with any {@code Nanos} suffix
 * removed. Null components are omitted. When reading, unknown fields are ignored, and a field that is missing or has
 * the wrong JSON type becomes Go's zero value, or null if its component is {@code @Nullable}. Deviations from these
 * rules are registered in a {@link GoModule}, so the records themselves need no Jackson annotations.
 */
public final class GoJsonMapper {
    private final JsonMapper mapper;

    public GoJsonMapper(GoModule module) {
        this.mapper = JsonMapper.builder()
                .propertyNamingStrategy(new FieldNaming())
                .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
                .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
                .changeDefaultNullHandling(nulls -> nulls.withContentNulls(Nulls.SKIP))
                .addModule(module)
                .build();
    }

    /** Writes the components of a record as fields of the JSON object that {@code out} is currently writing. */
    public void writeFields(GoJsonWriter out, Object record) {
        mapper.writeValue(out.generator(), new Inline(record));
    }

    /**
     * Binds a parsed object to a record.
     *
     * @throws JsonException if a time, duration or enumerated value is invalid
     */
    public <T> T read(JsonObject in, Class<T> type) {
        TokenBuffer tokens = TokenBuffer.forGeneration();
        JsonObject.writeValue(tokens, in);
        try {
            return mapper.readValue(tokens, type);
        } catch (JacksonException e) {
            throw new JsonException(JsonException.reason(e));
        }
    }

    private static final class FieldNaming extends PropertyNamingStrategies.SnakeCaseStrategy {
        private static final long serialVersionUID = 1L;

        @Override
        protected String translate(String component) {
            return super.translate(component.replaceFirst("Nanos$", ""));
        }
    }

    /** A record to be written without the enclosing braces. */
    @JsonSerialize(using = InlineSerializer.class)
    private record Inline(Object record) {}

    private static final class InlineSerializer extends ValueSerializer<Inline> {
        /** Immutable, because parallel runs share the mapper. An entry that is lost in a race is created again. */
        private ImmutableMap<Class<?>, ValueSerializer<Object>> serializers = ImmutableMap.of();

        @Override
        public void serialize(Inline inline, JsonGenerator generator, SerializationContext context) {
            Class<?> type = inline.record().getClass();
            ValueSerializer<Object> serializer = serializers.get(type);
            if (serializer == null) {
                serializer = context.findValueSerializer(type).unwrappingSerializer(NameTransformer.NOP);
                serializers = ImmutableMap.<Class<?>, ValueSerializer<Object>>builder()
                        .putAll(serializers)
                        .put(type, serializer)
                        .buildKeepingLast();
            }
            serializer.serialize(inline.record(), generator, context);
        }
    }
}
