package wavetank.sim.gocompat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;

/**
 * A deserializer that treats a value of the wrong JSON type as {@code null}, where Jackson would coerce it or fail.
 * Responses from other nats-server versions can therefore still be mapped to records. The accessors of
 * {@link JsonObject} are lenient in the same way.
 */
final class LenientDeserializer extends DelegatingDeserializer {
    private final Class<?> type;

    private LenientDeserializer(ValueDeserializer<?> delegate, Class<?> type) {
        super(delegate);
        this.type = type;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
        return new LenientDeserializer(delegate, type);
    }

    @Override
    public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
        if (accepts(parser.currentToken())) {
            return super.deserialize(parser, context);
        }
        parser.skipChildren();
        return getNullValue(context);
    }

    /**
     * Reads JSON {@code null} as an empty list (Go's nil slice), so a list component is null only if its field is
     * missing.
     */
    @Override
    public @Nullable Object getNullValue(DeserializationContext context) {
        return type == List.class ? List.of() : super.getNullValue(context);
    }

    private boolean accepts(JsonToken token) {
        return switch (token) {
            case VALUE_STRING -> type == String.class || type == Instant.class || type.isEnum();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
                type == long.class || type == int.class || type == double.class || type == Long.class;
            case VALUE_TRUE, VALUE_FALSE -> type == boolean.class;
            case START_ARRAY -> type == List.class;
            default -> type.isRecord() || Map.class.isAssignableFrom(type);
        };
    }

    /** Wraps the deserializers of all types. */
    static final class Modifier extends ValueDeserializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public ValueDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> standard) {
            return new LenientDeserializer(standard, bean.getBeanClass());
        }

        @Override
        public ValueDeserializer<?> modifyEnumDeserializer(
                DeserializationConfig config,
                JavaType type,
                BeanDescription.Supplier bean,
                ValueDeserializer<?> standard) {
            return new LenientDeserializer(standard, type.getRawClass());
        }

        @Override
        public ValueDeserializer<?> modifyCollectionDeserializer(
                DeserializationConfig config,
                CollectionType type,
                BeanDescription.Supplier bean,
                ValueDeserializer<?> standard) {
            return new LenientDeserializer(standard, List.class);
        }

        @Override
        public ValueDeserializer<?> modifyMapDeserializer(
                DeserializationConfig config,
                MapType type,
                BeanDescription.Supplier bean,
                ValueDeserializer<?> standard) {
            return new LenientDeserializer(standard, Map.class);
        }
    }
}
