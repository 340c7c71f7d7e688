package wavetank.sim.gocompat;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;

/**
 * Go's {@code omitempty}: omits a component that is null, 0, false, the zero time, or an empty string, list or map. On
 * a mix-in record, it applies to all components except those marked {@link KeepEmpty}.
 */
@JacksonAnnotationsInside
@JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = OmitEmpty.Filter.class)
@Retention(RetentionPolicy.RUNTIME)
public @interface OmitEmpty {
    /** A Jackson value filter. Jackson omits the values that the filter is equal to. */
    final class Filter {
        @Override
        public boolean equals(@Nullable Object value) {
            return value == null
                    || value.equals(false)
                    || value.equals("")
                    || (value instanceof Number number && number.doubleValue() == 0)
                    || (value instanceof Instant time && ApiTime.isZero(time))
                    || (value instanceof List<?> list && list.isEmpty())
                    || (value instanceof Map<?, ?> map && map.isEmpty());
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }
}
