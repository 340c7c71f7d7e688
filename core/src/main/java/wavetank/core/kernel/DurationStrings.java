package wavetank.core.kernel;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats and parses durations in Go's syntax, as nats-server does. */
public final class DurationStrings {
    private static final long MICROSECOND = 1_000;
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000_000_000;
    private static final long SECONDS_PER_MINUTE = 60;

    /** The result of {@link #parse} for an invalid string. */
    public static final long INVALID = -1;

    private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final Pattern PART = Pattern.compile("(\\d+(?:\\.\\d+)?)(ns|us|µs|ms|s|m|h)");

    private DurationStrings() {}

    /**
     * Formats nanoseconds like Go's {@code Duration.String}: {@code 1.5s}, {@code 2m0s}, {@code 152.3ms}, {@code 0s}.
     */
    public static String format(long nanos) {
        if (nanos == 0) {
            return "0s";
        }
        if (nanos == Long.MIN_VALUE) {
            return "-2562047h47m16.854775808s";
        }
        if (nanos < 0) {
            return "-" + format(-nanos);
        }
        if (nanos < MICROSECOND) {
            return nanos + "ns";
        }
        if (nanos < MILLISECOND) {
            return decimal(nanos, 3) + "µs";
        }
        if (nanos < SECOND) {
            return decimal(nanos, 6) + "ms";
        }
        long minutes = nanos / SECOND / SECONDS_PER_MINUTE;
        String seconds = decimal(nanos - minutes * SECONDS_PER_MINUTE * SECOND, 9) + "s";
        if (minutes == 0) {
            return seconds;
        }
        return minutes < 60 ? minutes + "m" + seconds : minutes / 60 + "h" + minutes % 60 + "m" + seconds;
    }

    /**
     * Parses an unsigned duration such as {@code 1h30m} or {@code 1.5s}, like Go's {@code time.ParseDuration}.
     *
     * @return the duration in nanoseconds, capped at {@link Long#MAX_VALUE}, or {@link #INVALID}
     */
    public static long parse(String text) {
        Matcher part = PART.matcher(text);
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        while (part.find() && part.start() == end) {
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(nanosPerUnit(part.group(2)))));
            end = part.end();
        }
        return end == 0 || end < text.length() ? INVALID : nanos.min(MAX_NANOS).longValue();
    }

    private static long nanosPerUnit(String name) {
        return switch (name) {
            case "ns" -> 1;
            case "us", "µs" -> MICROSECOND;
            case "ms" -> MILLISECOND;
            case "s" -> SECOND;
            case "m" -> SECONDS_PER_MINUTE * SECOND;
            default -> 60 * SECONDS_PER_MINUTE * SECOND;
        };
    }

    private static String decimal(long value, int digits) {
        return BigDecimal.valueOf(value, digits).stripTrailingZeros().toPlainString();
    }
}
