package wavetank.sim.json;

import com.google.common.collect.ImmutableMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.gocompat.GoJsonMapper;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.GoModule;
import wavetank.sim.gocompat.JsonObject;

/**
 * Data binding for the API records, through one shared {@link GoJsonMapper} that is built on first use.
 *
 * <p>The classes {@code JetStreamBinding}, {@code ServerBinding} and {@code MonitorBinding} hold Jackson mix-ins. A
 * mix-in lists only the components that deviate from the defaults of the mapper; Jackson matches them by name and ignores
 * their types. A record without deviations needs no mix-in.
 */
public final class ApiJson {
    static final Map<Class<?>, Class<?>> MIX_INS = ImmutableMap.<Class<?>, Class<?>>builder()
            .putAll(JetStreamBinding.MIX_INS)
            .putAll(ServerBinding.MIX_INS)
            .putAll(MonitorBinding.MIX_INS)
            .buildOrThrow();

    private static final GoJsonMapper MAPPER = createMapper();

    private ApiJson() {}

    private static GoJsonMapper createMapper() {
        GoModule module = new GoModule();
        MIX_INS.forEach(module::setMixInAnnotation);
        EnumJson.register(module);
        ServerBinding.overrideFields(module);
        module.mapToObject(ConsumerInfo.class, ConsumerInfoJson::write, ConsumerInfoJson::read);
        module.overrideField(
                StreamConfig.class,
                "compression",
                (out, config) ->
                        out.string("compression", config.compression().isEmpty() ? "none" : config.compression()));
        // // If there are no streams, nats-server writes null (a nil Go slice). The other list responses use an empty
        // array.
        module.overrideField(ApiResponse.StreamNames.class, "streams", (out, names) -> {
            if (names.page().total() == 0) {
                out.nullValue("streams");
            } else {
                out.strings("streams", names.streams());
            }
        });
        return new GoJsonMapper(module);
    }

    /**
     * Writes the components of a record, in nats-server's field order, as fields of the JSON object that {@code out} is
     * currently writing.
     */
    public static void writeFields(GoJsonWriter out, Object record) {
        MAPPER.writeFields(out, record);
    }

    /** Writes a record as a nested object, or omits the field if the record is null. */
    public static void write(GoJsonWriter out, String name, @Nullable Object record) {
        out.objectUnlessNull(name, record, MAPPER::writeFields);
    }

    /**
     * Binds a parsed object to a record.
     *
     * @throws wavetank.sim.gocompat.JsonException if a time, duration or enumerated value is invalid
     */
    public static <T> T read(JsonObject in, Class<T> type) {
        return MAPPER.read(in, type);
    }

    /** Binds a nested object to a record, or returns null if there is no such object. */
    static <T> @Nullable T readOrNull(JsonObject in, String name, Class<T> type) {
        JsonObject nested = in.object(name);
        return nested == null ? null : read(nested, type);
    }
}
