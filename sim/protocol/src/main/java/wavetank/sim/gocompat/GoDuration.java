package wavetank.sim.gocompat;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Duration strings in Go's format (see {@link wavetank.core.kernel.DurationStrings}) and in the server's uptime format
 * ({@code 1d2h3m4s}).
 */
public final class GoDuration {
    private static final long MICROSECOND = 1_000;
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000_000_000;
    private static final long MINUTE = 60;
    private static final long HOUR = 3_600;
    private static final long DAY = 86_400;
    private static final long YEAR = 365 * DAY;
    private static final Pattern PART = Pattern.compile("([0-9.]+)(ns|µs|us|ms|y|d|h|m|s)");

    private GoDuration() {}

    /** Formats an uptime, truncated to seconds, with years and days (NATS {@code myUptime}). */
    public static String formatUptime(long nanos) {
        long seconds = nanos / SECOND;
        StringBuilder text = new StringBuilder();
        boolean started = append(text, seconds / YEAR, 'y', false);
        started = append(text, seconds % YEAR / DAY, 'd', started);
        started = append(text, seconds % DAY / HOUR, 'h', started);
        append(text, seconds % HOUR / MINUTE, 'm', started);
        return text.append(seconds % MINUTE).append('s').toString();
    }

    private static boolean append(StringBuilder text, long value, char unit, boolean always) {
        if (value > 0 || always) {
            text.append(value).append(unit);
            return true;
        }
        return false;
    }

    /**
     * Parses either format and returns nanoseconds.
     *
     * @throws JsonException if the string is in neither format
     */
    public static long parse(String text) {
        Matcher matcher = PART.matcher(text);
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        while (matcher.find() && matcher.start() == end) {
            nanos = nanos.add(
                    new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(unitNanos(matcher.group(2)))));
            end = matcher.end();
        }
        if (end == 0 || end != text.length()) {
            throw new JsonException("time: invalid duration " + GoText.quote(text));
        }
        return nanos.longValue();
    }

    private static long unitNanos(String name) {
        return switch (name) {
            case "ns" -> 1;
            case "µs", "us" -> MICROSECOND;
            case "ms" -> MILLISECOND;
            case "y" -> YEAR * SECOND;
            case "d" -> DAY * SECOND;
            case "h" -> HOUR * SECOND;
            case "m" -> MINUTE * SECOND;
            default -> SECOND;
        };
    }
}
