package wavetank.sim.gocompat;

import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.PropertyValueBuffer;
import wavetank.core.api.common.ApiTime;

/** A record factory that passes Go's zero value wherever Jackson would pass null to a non-null component. */
final class ZeroValueInstantiator extends ValueInstantiator.Delegating {
    private final RecordComponent[] components;
    private final boolean[] nullable;

    ZeroValueInstantiator(ValueInstantiator delegate) {
        super(delegate);
        components = delegate.getValueClass().getRecordComponents();
        nullable = new boolean[components.length];
        for (int i = 0; i < components.length; i++) {
            nullable[i] = components[i].getAnnotatedType().isAnnotationPresent(Nullable.class);
        }
    }

    @Override
    public ValueInstantiator createContextual(DeserializationContext context, BeanDescription.Supplier bean) {
        return new ZeroValueInstantiator(delegate().createContextual(context, bean));
    }

    @Override
    public Object createFromObjectWith(
            DeserializationContext context, SettableBeanProperty[] properties, PropertyValueBuffer buffer) {
        Object[] arguments = buffer.getParameters(context, properties);
        for (int i = 0; i < components.length; i++) {
            if (arguments[i] == null && !nullable[i]) {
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
