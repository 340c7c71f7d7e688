package wavetank.sim.natscli.format;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import wavetank.core.api.common.ApiTime;
import wavetank.core.kernel.DurationStrings;

/**
 * Formatting of numbers, sizes, durations and times as in the {@code nats} CLI (natscli {@code columns.F} and
 * {@code HumanizeDuration}; go-humanize {@code Comma} and {@code IBytes}). Durations are in nanoseconds.
 */
public final class Humanize {
    /**
     * The duration that is printed as "never". It is Go's maximum duration, which Go returns for the time elapsed since
     * an unset (zero) timestamp.
     */
    public static final long NEVER = Long.MAX_VALUE;

    private static final long NANOS_PER_MICRO = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long SECONDS_PER_MINUTE = 60;
    private static final long SECONDS_PER_HOUR = 60 * SECONDS_PER_MINUTE;
    private static final long SECONDS_PER_DAY = 24 * SECONDS_PER_HOUR;
    private static final long SECONDS_PER_YEAR = 365 * SECONDS_PER_DAY;

    private static final String[] BYTE_UNITS = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};
    private static final DateTimeFormatter LOCAL_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter RFC_3339 =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssXXX", Locale.ROOT);
    private static final DateTimeFormatter GO_TIME = new DateTimeFormatterBuilder()
            .appendPattern("yyyy-MM-dd HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendLiteral(" +0000 UTC")
            .toFormatter(Locale.ROOT);
    private static final DateTimeFormatter UTC_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss 'UTC'", Locale.ROOT);

    private Humanize() {}

    /** Adds thousands separators: {@code 1385} becomes {@code 1,385}. */
    public static String commas(long value) {
        String digits = Long.toString(value);
        int firstDigit = value < 0 ? 1 : 0;
        StringBuilder grouped = new StringBuilder(digits);
        for (int position = digits.length() - 3; position > firstDigit; position -= 3) {
            grouped.insert(position, ',');
        }
        return grouped.toString();
    }

    /** Adds thousands separators and truncates to three decimals: {@code 1234.5678} becomes {@code 1,234.567}. */
    public static String commas(double value) {
        BigDecimal truncated =
                BigDecimal.valueOf(value).setScale(3, RoundingMode.DOWN).stripTrailingZeros();
        String integerPart = commas(truncated.longValue());
        String sign = truncated.signum() < 0 && !integerPart.startsWith("-") ? "-" : "";
        String decimals = truncated.scale() > 0 ? truncated.toPlainString().replaceFirst("^[^.]*", "") : "";
        return sign + integerPart + decimals;
    }

    /**
     * Formats an unsigned size in powers of 1,024: {@code 13610256} becomes {@code 13 MiB} (go-humanize
     * {@code IBytes}).
     */
    public static String bytes(long value) {
        int unit = 0;
        for (long quotient = value; Long.compareUnsigned(quotient, 1024) >= 0; quotient >>>= 10) {
            unit++;
        }
        if (unit == 0) {
            return value + " B";
        }
        double scaled = unsignedToDouble(value) / Math.pow(1024, unit);
        double rounded = Math.floor(scaled * 10 + 0.5) / 10;
        return (rounded < 10 ? fixedDecimals(rounded, 1) : fixedDecimals(rounded, 0)) + " " + BYTE_UNITS[unit];
    }

    /** Formats a duration for reports. Only the modern style uses milliseconds and microseconds. */
    public static String duration(CliStyle style, long nanos) {
        if (nanos == NEVER) {
            return "never";
        }
        if (style.isModern() && nanos < NANOS_PER_MILLI) {
            return goDuration(round(nanos, NANOS_PER_MICRO));
        }
        if (style.isModern() && nanos < NANOS_PER_SECOND) {
            return goDuration(round(nanos, NANOS_PER_MILLI));
        }
        return formatInSecondsOrLargerUnits(nanos);
    }

    private static String formatInSecondsOrLargerUnits(long nanos) {
        long totalSeconds = nanos / NANOS_PER_SECOND;
        long years = totalSeconds / SECONDS_PER_YEAR;
        long days = totalSeconds % SECONDS_PER_YEAR / SECONDS_PER_DAY;
        long hours = totalSeconds % SECONDS_PER_DAY / SECONDS_PER_HOUR;
        long minutes = totalSeconds % SECONDS_PER_HOUR / SECONDS_PER_MINUTE;
        long seconds = totalSeconds % SECONDS_PER_MINUTE;
        if (years > 0) {
            return years + "y" + days + "d" + hours + "h" + minutes + "m" + seconds + "s";
        }
        if (days > 0) {
            return days + "d" + hours + "h" + minutes + "m" + seconds + "s";
        }
        if (hours > 0) {
            return hours + "h" + minutes + "m" + seconds + "s";
        }
        if (minutes > 0) {
            return minutes + "m" + seconds + "s";
        }
        return fixedDecimals(totalSeconds + nanos % NANOS_PER_SECOND / 1e9, 2) + "s";
    }

    /**
     * Formats a duration like Go's {@code Duration.String}: {@code 1.5s}, {@code 2m0s}, {@code 152.3ms}, {@code 0s}.
     */
    public static String goDuration(long nanos) {
        return DurationStrings.format(nanos);
    }

    /** Formats a time in the given zone as {@code 2026-11-23 06:09:39}. */
    public static String localTime(Instant time, ZoneId zone) {
        return LOCAL_TIME.format(time.atZone(zone));
    }

    /** Formats a time in the given zone as {@code 2021-02-05T12:07:34+01:00}. */
    public static String rfc3339(Instant time, ZoneId zone) {
        return RFC_3339.format(time.atZone(zone));
    }

    /** Formats a time as {@code 2026-11-23T06:10:43 UTC}. */
    public static String utcTime(Instant time) {
        return UTC_TIME.format(time.atZone(ZoneOffset.UTC));
    }

    /** Formats a time in UTC like Go's {@code Time.String}: {@code 2026-11-20 01:02:03.5 +0000 UTC}. */
    public static String goTime(Instant time) {
        return GO_TIME.format(time.atZone(ZoneOffset.UTC));
    }

    /**
     * Returns the nanoseconds between two times. As in Go, the result is {@link #NEVER} if {@code from} is an unset
     * (zero) timestamp or the difference exceeds about 292 years.
     */
    public static long nanosBetween(Instant from, Instant now) {
        if (ApiTime.isZero(from)) {
            return NEVER;
        }
        Duration difference = Duration.between(from, now);
        if (difference.toSeconds() >= NEVER / NANOS_PER_SECOND) {
            return NEVER;
        }
        return difference.toNanos();
    }

    /** Formats like C's {@code %.nf}: rounds the exact binary value, with ties to even. */
    public static String fixedDecimals(double value, int decimals) {
        return new BigDecimal(value).setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
    }

    /** Formats with thousands separators and two decimals: {@code 1,300.00}. */
    public static String commasWithTwoDecimals(double value) {
        String text = fixedDecimals(value, 2);
        int point = text.length() - 3;
        return commas(Long.parseLong(text.substring(0, point))) + text.substring(point);
    }

    /** Rounds half away from zero, like Go's {@code Duration.Round}. */
    private static long round(long nanos, long unit) {
        long half = nanos < 0 ? -unit / 2 : unit / 2;
        return (nanos + half) / unit * unit;
    }

    private static double unsignedToDouble(long value) {
        return value >= 0 ? value : value + 0x1p64;
    }
}
