package wavetank.sim.gocompat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.Nulls;
import com.google.common.primitives.Ints;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.ValueInstantiators;
import tools.jackson.databind.deser.bean.PropertyValueBuffer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.NameTransformer;
import wavetank.core.api.common.ApiTime;

/**
 * Jackson data binding for records, configured to behave like Go's {@code encoding/json}.
 *
 * <p>Record components are written in declaration order under their snake-case names; null components are omitted.
 * When reading, unknown fields are ignored, and a missing field becomes Go's zero value unless its component is {@link
 * Nullable}. Mix-ins declare the exceptions, so the records themselves need no Jackson annotations.
 *
 * <p>The first use loads about 900 classes. Keep it off the paths that most runs take (see ADR 9).
 */
public final class GoJsonMapper {
    private final JsonMapper mapper;

    /**
     * Creates a mapper.
     *
     * @param mixIns for each record type, the type whose annotations apply to the components of the same name
     */
    public GoJsonMapper(Map<Class<?>, Class<?>> mixIns) {
        this.mapper = JsonMapper.builder()
                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
                .changeDefaultNullHandling(nulls -> nulls.withContentNulls(Nulls.SKIP))
                .addModule(new GoModule())
                .addMixIns(mixIns)
                .build();
    }

    /** Writes the components of a record as fields of the object that {@code out} has open. */
    public void writeFields(GoJsonWriter out, Object record) {
        mapper.writeValue(out.generator(), new Inline(record));
    }

    /**
     * Binds a parsed object to a record.
     *
     * @throws JsonException if a field has the wrong type or an invalid value
     */
    public <T> T read(JsonObject in, Class<T> type) {
        try {
            return mapper.convertValue(in, type);
        } catch (JacksonException e) {
            throw new JsonException(JsonException.reason(e));
        }
    }

    /** A record to be written without the enclosing braces. */
    @JsonSerialize(using = InlineSerializer.class)
    private record Inline(Object record) {}

    private static final class InlineSerializer extends ValueSerializer<Inline> {
        @Override
        public void serialize(Inline inline, JsonGenerator generator, SerializationContext context) {
            context.findValueSerializer(inline.record().getClass())
                    .unwrappingSerializer(NameTransformer.NOP)
                    .serialize(inline.record(), generator, context);
        }
    }

    private static final class GoModule extends SimpleModule {
        private static final long serialVersionUID = 1L;

        GoModule() {
            addSerializer(double.class, new FloatSerializer());
            addSerializer(Instant.class, new TimeSerializer());
            addDeserializer(int.class, new IntDeserializer());
            addDeserializer(Instant.class, new TimeDeserializer());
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
    }

    private static final class FloatSerializer extends ValueSerializer<Double> {
        @Override
        public void serialize(Double value, JsonGenerator generator, SerializationContext context) {
            generator.writeRawValue(GoJsonWriter.formatFloat(value));
        }
    }

    /** Go's {@code int} has 64 bits, so a value beyond the range of Java's is valid and is clamped. */
    private static final class IntDeserializer extends ValueDeserializer<Integer> {
        @Override
        public Integer deserialize(JsonParser parser, DeserializationContext context) {
            return Ints.saturatedCast(parser.getLongValue());
        }

        @Override
        public Integer getNullValue(DeserializationContext context) {
            return 0;
        }
    }

    private static final class TimeSerializer extends ValueSerializer<Instant> {
        @Override
        public void serialize(Instant time, JsonGenerator generator, SerializationContext context) {
            generator.writeString(ApiTime.format(time));
        }
    }

    private static final class TimeDeserializer extends ValueDeserializer<Instant> {
        @Override
        public Instant deserialize(JsonParser parser, DeserializationContext context) {
            return GoTime.parse(parser.getString());
        }
    }

    /** Passes Go's zero value to a record constructor wherever Jackson would pass null to a non-null component. */
    private static final class ZeroValueInstantiator extends ValueInstantiator.Delegating {
        ZeroValueInstantiator(ValueInstantiator delegate) {
            super(delegate);
        }

        @Override
        public ValueInstantiator createContextual(DeserializationContext context, BeanDescription.Supplier bean) {
            return new ZeroValueInstantiator(delegate().createContextual(context, bean));
        }

        @Override
        public Object createFromObjectWith(
                DeserializationContext context, SettableBeanProperty[] properties, PropertyValueBuffer buffer) {
            Object[] arguments = buffer.getParameters(context, properties);
            RecordComponent[] components = getValueClass().getRecordComponents();
            for (int i = 0; i < components.length; i++) {
                if (arguments[i] == null && !components[i].getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                    arguments[i] = zeroValue(context, components[i].getType());
                }
            }
            return createFromObjectWith(context, arguments);
        }

        private static Object zeroValue(DeserializationContext context, Class<?> type) {
            if (type == String.class) {
                return "";
            } else if (type == Instant.class) {
                return ApiTime.ZERO;
            } else if (type == List.class) {
                return List.of();
            } else if (type == SortedMap.class) {
                return Collections.emptySortedMap();
            } else if (type.isEnum()) {
                return type.getEnumConstants()[0];
            }
            return context.readTreeAsValue(context.getNodeFactory().objectNode(), type);
        }
    }
}
