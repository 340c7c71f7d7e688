package wavetank.sim.json;

import java.util.Locale;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.consumer.ReplayPolicy;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.Storage;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.gocompat.JsonObject;

/** JSON names of the API's enum constants. */
final class EnumJson {
    private EnumJson() {}

    static String toJson(Retention retention) {
        return retention == Retention.WORK_QUEUE ? "workqueue" : lowerCaseName(retention);
    }

    static String toJson(Storage storage) {
        return lowerCaseName(storage);
    }

    static String toJson(Discard discard) {
        return lowerCaseName(discard);
    }

    static String toJson(AckPolicy policy) {
        return lowerCaseName(policy);
    }

    static String toJson(DeliverPolicy policy) {
        return lowerCaseName(policy);
    }

    static String toJson(ReplayPolicy policy) {
        return lowerCaseName(policy);
    }

    private static String lowerCaseName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    static Retention readRetention(JsonObject in) {
        return in.string("retention").equals("workqueue")
                ? Retention.WORK_QUEUE
                : readConstant(in, "retention", Retention.LIMITS);
    }

    static Storage readStorage(JsonObject in) {
        return readConstant(in, "storage", Storage.FILE);
    }

    static Discard readDiscard(JsonObject in) {
        return readConstant(in, "discard", Discard.OLD);
    }

    static AckPolicy readAckPolicy(JsonObject in) {
        return readConstant(in, "ack_policy", AckPolicy.NONE);
    }

    static DeliverPolicy readDeliverPolicy(JsonObject in) {
        return in.string("deliver_policy").equals("undefined")
                ? DeliverPolicy.ALL
                : readConstant(in, "deliver_policy", DeliverPolicy.ALL);
    }

    static ReplayPolicy readReplayPolicy(JsonObject in) {
        return readConstant(in, "replay_policy", ReplayPolicy.INSTANT);
    }

    private static <E extends Enum<E>> E readConstant(JsonObject in, String name, E defaultValue) {
        String value = in.string(name);
        if (value.isEmpty()) {
            return defaultValue;
        }
        for (E constant : defaultValue.getDeclaringClass().getEnumConstants()) {
            if (constant.name().equalsIgnoreCase(value)) {
                return constant;
            }
        }
        throw new JsonException("can not unmarshal " + GoText.quote('"' + value + '"'));
    }
}
