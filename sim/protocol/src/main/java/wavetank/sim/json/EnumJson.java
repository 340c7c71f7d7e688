package wavetank.sim.json;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.consumer.ReplayPolicy;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.Storage;
import wavetank.sim.gocompat.GoModule;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.gocompat.JsonException;

/** JSON names of the API's enum constants. */
final class EnumJson {
    private EnumJson() {}

    static void register(GoModule module) {
        register(module, Retention.class, Map.of("workqueue", Retention.WORK_QUEUE));
        register(module, Storage.class, Map.of());
        register(module, Discard.class, Map.of());
        register(module, AckPolicy.class, Map.of());
        register(module, DeliverPolicy.class, Map.of("undefined", DeliverPolicy.ALL));
        register(module, ReplayPolicy.class, Map.of());
    }

    private static <E extends Enum<E>> void register(GoModule module, Class<E> type, Map<String, E> aliases) {
        module.mapToString(
                type,
                EnumJson::toJson,
                name -> Objects.requireNonNullElseGet(aliases.get(name), () -> parse(type, name)));
    }

    static String toJson(Enum<?> constant) {
        return constant == Retention.WORK_QUEUE ? "workqueue" : constant.name().toLowerCase(Locale.ROOT);
    }

    /** Parses a name in any case. The empty string is the first constant, which is Go's zero value. */
    private static <E extends Enum<E>> E parse(Class<E> type, String name) {
        for (E constant : type.getEnumConstants()) {
            if (name.isEmpty() || constant.name().equalsIgnoreCase(name)) {
                return constant;
            }
        }
        throw new JsonException("can not unmarshal " + GoText.quote('"' + name + '"'));
    }
}
