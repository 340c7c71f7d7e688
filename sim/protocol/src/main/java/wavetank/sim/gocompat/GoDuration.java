package wavetank.sim.gocompat;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats NATS server uptimes ({@code 1d2h3m4s}), and parses both uptimes and Go duration strings (see
 * {@link wavetank.core.kernel.DurationStrings}).
 */
public final class GoDuration {
    private static final long NANOS_PER_MICRO = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long SECONDS_PER_MINUTE = 60;
    private static final long SECONDS_PER_HOUR = 3_600;
    private static final long SECONDS_PER_DAY = 86_400;
    private static final long SECONDS_PER_YEAR = 365 * SECONDS_PER_DAY;
    private static final Pattern PART = Pattern.compile("([0-9.]+)(ns|µs|us|ms|y|d|h|m|s)");

    private GoDuration() {}

    /** Formats an uptime, truncated to seconds, with years and days (NATS {@code myUptime}). */
    public static String formatUptime(long nanos) {
        long seconds = nanos / NANOS_PER_SECOND;
        StringBuilder text = new StringBuilder();
        boolean hasLargerUnit = appendUnit(text, seconds / SECONDS_PER_YEAR, 'y', false);
        hasLargerUnit = appendUnit(text, seconds % SECONDS_PER_YEAR / SECONDS_PER_DAY, 'd', hasLargerUnit);
        hasLargerUnit = appendUnit(text, seconds % SECONDS_PER_DAY / SECONDS_PER_HOUR, 'h', hasLargerUnit);
        appendUnit(text, seconds % SECONDS_PER_HOUR / SECONDS_PER_MINUTE, 'm', hasLargerUnit);
        return text.append(seconds % SECONDS_PER_MINUTE).append('s').toString();
    }

    private static boolean appendUnit(StringBuilder text, long value, char unit, boolean evenIfZero) {
        if (value > 0 || evenIfZero) {
            text.append(value).append(unit);
            return true;
        }
        return false;
    }

    /**
     * Parses a Go duration string or an uptime and returns nanoseconds.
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
            case "µs", "us" -> NANOS_PER_MICRO;
            case "ms" -> NANOS_PER_MILLI;
            case "y" -> SECONDS_PER_YEAR * NANOS_PER_SECOND;
            case "d" -> SECONDS_PER_DAY * NANOS_PER_SECOND;
            case "h" -> SECONDS_PER_HOUR * NANOS_PER_SECOND;
            case "m" -> SECONDS_PER_MINUTE * NANOS_PER_SECOND;
            default -> NANOS_PER_SECOND;
        };
    }
}
