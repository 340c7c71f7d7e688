package wavetank.core.api.common;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/** Helpers for API timestamps, which use RFC 3339 with up to nine fractional digits. */
public final class ApiTime {
    /** Go's zero time, 0001-01-01T00:00:00Z, which the API uses for an unset timestamp. */
    public static final Instant ZERO =
            LocalDate.of(1, 1, 1).atStartOfDay(ZoneOffset.UTC).toInstant();

    private static final Duration MAX_DURATION = Duration.ofNanos(Long.MAX_VALUE);

    private ApiTime() {}

    public static boolean isZero(Instant time) {
        return time.equals(ZERO);
    }

    /**
     * Returns the time from the first instant to the second in nanoseconds, saturating at about 292 years like Go's
     * {@code Time.Sub}.
     */
    public static long nanosBetween(Instant start, Instant end) {
        Duration duration = Duration.between(start, end);
        return duration.compareTo(MAX_DURATION) > 0 ? Long.MAX_VALUE : duration.toNanos();
    }

    /** Formats a time as RFC 3339 in UTC without trailing fractional zeros (Go {@code RFC3339Nano}). */
    public static String format(Instant time) {
        OffsetDateTime utc = time.atOffset(ZoneOffset.UTC);
        StringBuilder text = new StringBuilder(30);
        appendPadded(text, utc.getYear(), 4);
        appendPadded(text.append('-'), utc.getMonthValue(), 2);
        appendPadded(text.append('-'), utc.getDayOfMonth(), 2);
        appendPadded(text.append('T'), utc.getHour(), 2);
        appendPadded(text.append(':'), utc.getMinute(), 2);
        appendPadded(text.append(':'), utc.getSecond(), 2);
        appendFraction(text, utc.getNano());
        return text.append('Z').toString();
    }

    /** Appends the last {@code width} digits of the value, padded with leading zeros. */
    private static void appendPadded(StringBuilder text, int value, int width) {
        int end = text.length() + width;
        text.setLength(end);
        int remaining = value;
        for (int i = 1; i <= width; i++) {
            text.setCharAt(end - i, (char) ('0' + remaining % 10));
            remaining /= 10;
        }
    }

    private static void appendFraction(StringBuilder text, int nanos) {
        if (nanos == 0) {
            return;
        }
        appendPadded(text.append('.'), nanos, 9);
        int end = text.length();
        while (text.charAt(end - 1) == '0') {
            end--;
        }
        text.setLength(end);
    }
}
