package wavetank.sim.scenario.phrase;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.model.StreamSpec;
import wavetank.sim.model.text.Numbers;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.text.SyntaxException;

/** Parser for a message count and size, such as {@code 1385 x 9KiB}. */
public final class PreloadParser {
    /** The server's default maximum payload (NATS {@code MAX_PAYLOAD_SIZE}). */
    private static final long MAX_PAYLOAD_BYTES = 1 << 20;

    private static final Pattern PRELOAD = Pattern.compile("([\\d,]+)\\s*(?:x|×)\\s*(\\S+)");

    private PreloadParser() {}

    public static StreamSpec.Preload parse(String text) {
        Matcher matcher = PRELOAD.matcher(text.strip());
        if (!matcher.matches()) {
            throw new SyntaxException(
                    0, "invalid messages '" + text.strip() + "': expected COUNT x SIZE, such as 1385 x 9KiB");
        }
        return new StreamSpec.Preload(Numbers.parse(matcher.group(1)), parseMessageSize(matcher.group(2)));
    }

    /** Parses a message size in bytes, which must not exceed the default maximum payload. */
    public static int parseMessageSize(String text) {
        long size = SizeFormat.parse(text);
        if (size > MAX_PAYLOAD_BYTES) {
            throw new SyntaxException(
                    0, "invalid message size '" + text + "': must not exceed 1MiB, the default max_payload");
        }
        return (int) size;
    }
}
