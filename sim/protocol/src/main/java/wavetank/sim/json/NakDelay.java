package wavetank.sim.json;

import wavetank.core.api.common.Payload;
import wavetank.core.kernel.DurationStrings;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.gocompat.JsonObject;

/** How long a client wants to wait before a refused message comes again (NATS {@code processNak}). */
public final class NakDelay {
    private NakDelay() {}

    /** What follows {@code -NAK}: {@code {"delay":<ns>}}, a duration of Go, or nothing; 0 = at once, as for what cannot be read. */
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
