package wavetank.sim.natscli.client;

import java.util.List;
import wavetank.sim.gocompat.GoText;

/** Client-side validation of stream and consumer names (jsm.go {@code IsValidName}). */
public final class AssetNames {
    private static final String FORBIDDEN = ">*. /\\\0";

    /** Name prefixes of the streams that back key-value buckets, object stores and MQTT. */
    private static final List<String> INTERNAL_PREFIXES = List.of("KV_", "OBJ_", "$MQTT_");

    private AssetNames() {}

    /** Returns whether the CLI hides the stream unless {@code --all} is set. */
    public static boolean isInternalStream(String name) {
        return INTERNAL_PREFIXES.stream().anyMatch(name::startsWith);
    }

    private static boolean isValid(String name) {
        return !name.isEmpty() && name.chars().noneMatch(c -> FORBIDDEN.indexOf(c) >= 0);
    }

    public static void checkStream(String name) throws CommandException {
        if (!isValid(name)) {
            throw CommandException.of(GoText.quote(name) + " is not a valid stream name");
        }
    }

    public static void checkConsumer(String name) throws CommandException {
        if (!isValid(name)) {
            throw CommandException.of(GoText.quote(name) + " is not a valid consumer name");
        }
    }
}
