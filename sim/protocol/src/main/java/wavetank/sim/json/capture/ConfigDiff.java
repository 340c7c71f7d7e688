package wavetank.sim.json.capture;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;
import wavetank.sim.json.ApiJson;

/** Field-by-field comparison of stream and consumer configurations in their JSON form. */
public final class ConfigDiff {
    private ConfigDiff() {}

    /**
     * Returns the JSON names of the settings that are set in the first configuration and absent or different in the
     * second.
     */
    public static List<String> differingSettings(ConsumerConfig config, ConsumerConfig other) {
        return differingSettings(
                toJson(out -> ApiJson.writeFields(out, config)), toJson(out -> ApiJson.writeFields(out, other)));
    }

    /** Returns the JSON names of the stream settings that {@link StreamConfig} does not model. */
    static List<String> unknownStreamSettings(JsonObject config) {
        StreamConfig parsed = ApiJson.read(config, StreamConfig.class);
        return missingSettings(config, toJson(out -> ApiJson.writeFields(out, parsed)));
    }

    static List<String> unknownConsumerSettings(JsonObject config) {
        ConsumerConfig parsed = ApiJson.read(config, ConsumerConfig.class);
        return missingSettings(config, toJson(out -> ApiJson.writeFields(out, parsed)));
    }

    private static JsonObject toJson(Consumer<GoJsonWriter> body) {
        return JsonObject.parse(GoJsonWriter.object(body));
    }

    private static List<String> differingSettings(JsonObject config, JsonObject other) {
        return config.fields().entrySet().stream()
                .filter(field -> isSet(field.getValue()))
                .filter(field -> !field.getValue().equals(other.fields().get(field.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String> missingSettings(JsonObject config, JsonObject roundTripped) {
        return config.fields().entrySet().stream()
                .filter(field -> isSet(field.getValue()) && !roundTripped.has(field.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether the value differs from the zero value that Go writes for an unset field. */
    private static boolean isSet(Object value) {
        return !(value instanceof JsonObject.JsonNull
                || value.equals(false)
                || value.equals("")
                || value.equals("default")
                || value.equals("none")
                || value.equals(List.of())
                || (value instanceof JsonObject object && object.fields().isEmpty())
                || (value instanceof JsonObject.JsonNumber number && number.toDouble() == 0));
    }
}
