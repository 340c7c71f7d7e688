package wavetank.sim.json;

import wavetank.core.api.common.Payload;
import wavetank.core.kernel.DurationStrings;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.gocompat.JsonObject;

/** Parser for the redelivery delay of a negative acknowledgment (NATS {@code processNak}). */
public final class NakDelay {
    private NakDelay() {}

    /**
     * Parses the argument of {@code -NAK}: {@code {"delay":<ns>}}, a Go duration, or nothing.
     *
     * @return the delay in ns; 0 (redeliver immediately) if the argument is absent or invalid
     */
    public static long parseNanos(Payload argument) {
        String text = argument.text().strip();
        if (text.startsWith("{")) {
            try {
                return JsonObject.parse(Payload.of(text).toBytes()).number("delay");
            } catch (JsonException e) {
                return 0;
            }
        }
        return Math.max(0, DurationStrings.parse(text));
    }
}
