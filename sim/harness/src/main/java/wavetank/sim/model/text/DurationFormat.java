package wavetank.sim.model.text;

import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.core.kernel.Micros;

/** Parsing and formatting of durations. Values are in virtual µs. */
public final class DurationFormat {
    private static final String SYNTAX_HINT = "expected a value such as 250us, 1ms, 5s, 2m, 1h or 1m30s";
    private static final Pattern PART = Pattern.compile("(\\d{1,18}(?:\\.\\d{1,9})?)(us|µs|μs|ms|s|m|h)");
    private static final Pattern NANOSECONDS = Pattern.compile("-?\\d{1,19}ns");
    private static final int NANOS_PER_MICRO = 1_000;
    private static final Pattern BARE_NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    private static final CharMatcher ZERO = CharMatcher.is('0');
    private static final BigDecimal MAX_MICROS =
            BigDecimal.valueOf(100L * 366 * 24).multiply(unitMicros("h"));

    private DurationFormat() {}

    /**
     * Parses a non-negative duration, rounded to 1 µs. Units must be in descending order and may not repeat.
     *
     * @throws SyntaxException if the text is not such a duration
     */
    public static long parse(String text) {
        String s = text.strip();
        if (s.startsWith("-")) {
            throw invalid(s, "must not be negative");
        }
        return parseUnsigned(s, s);
    }

    /** Parses a duration with an optional sign. */
    public static long parseSigned(String text) {
        String s = text.strip();
        if (s.startsWith("-")) {
            return -parseUnsigned(s.substring(1), s);
        }
        return parseUnsigned(s.startsWith("+") ? s.substring(1) : s, s);
    }

    /**
     * Parses a duration of an API record into nanoseconds. Besides the syntax of {@link #parseSigned}, it accepts a whole
     * number of nanoseconds, such as {@code 1500ns}.
     */
    public static long parseNanos(String text) {
        String s = text.strip();
        if (!NANOSECONDS.matcher(s).matches()) {
            return parseSigned(s) * NANOS_PER_MICRO;
        }
        try {
            return Long.parseLong(s.substring(0, s.length() - 2));
        } catch (NumberFormatException e) {
            throw invalid(s, "must not exceed 292 years");
        }
    }

    /** Formats a duration in nanoseconds exactly, in the syntax of {@link #parseNanos}. */
    public static String formatNanos(long nanos) {
        long micros = nanos / NANOS_PER_MICRO;
        return nanos % NANOS_PER_MICRO == 0 && Math.abs(micros) <= MAX_MICROS.longValueExact()
                ? formatCompact(micros)
                : nanos + "ns";
    }

    private static long parseUnsigned(String unsigned, String original) {
        if (BARE_NUMBER.matcher(unsigned).matches()) {
            throw invalid(original, "missing unit (did you mean '" + unsigned + "s'?)");
        }
        Matcher part = PART.matcher(unsigned);
        BigDecimal sum = BigDecimal.ZERO;
        BigDecimal lastUnit = null;
        int end = 0;
        while (end < unsigned.length() && part.find(end) && part.start() == end) {
            BigDecimal unit = unitMicros(part.group(2));
            if (lastUnit != null && unit.compareTo(lastUnit) >= 0) {
                throw invalid(original, "units must be in descending order without repeats, as in 1m30s");
            }
            sum = sum.add(new BigDecimal(part.group(1)).multiply(unit));
            lastUnit = unit;
            end = part.end();
        }
        if (end == 0 || end < unsigned.length()) {
            throw invalid(original, SYNTAX_HINT);
        }
        if (sum.compareTo(MAX_MICROS) > 0) {
            throw invalid(original, "must not exceed 100 years");
        }
        return sum.setScale(0, RoundingMode.HALF_UP).longValueExact();
    }

    private static SyntaxException invalid(String text, String reason) {
        return new SyntaxException(0, "invalid duration '" + text + "': " + reason);
    }

    private static BigDecimal unitMicros(String unit) {
        return BigDecimal.valueOf(
                switch (unit) {
                    case "us", "µs", "μs" -> 1;
                    case "ms" -> Micros.MILLISECOND;
                    case "s" -> Micros.SECOND;
                    case "m" -> Micros.MINUTE;
                    default -> Micros.HOUR;
                });
    }

    /**
     * Formats a duration at full precision in the style of Go: {@code 1m7.304118s}, {@code 5m0s}, {@code 250µs},
     * {@code 0s}.
     */
    public static String format(long micros) {
        if (micros < 0) {
            return "-" + format(-micros);
        }
        if (micros == 0) {
            return "0s";
        }
        if (micros < Micros.MILLISECOND) {
            return micros + "µs";
        }
        if (micros < Micros.SECOND) {
            return formatDecimal(micros, Micros.MILLISECOND, 3) + "ms";
        }
        return hoursAndMinutes(micros) + formatDecimal(micros % Micros.MINUTE, Micros.SECOND, 6) + "s";
    }

    /** Formats a duration for a scenario file, in ASCII and without trailing zero units: {@code 24h}, {@code 250us}. */
    public static String formatCompact(long micros) {
        return format(micros).replace("µ", "u").replaceFirst("(?<=[hm])0s$", "").replaceFirst("(?<=h)0m$", "");
    }

    /**
     * Formats a duration with exactly three decimal places, truncated to milliseconds, for aligned columns:
     * {@code 24.010s}, {@code 1m7.304s}.
     */
    public static String formatMillis(long micros) {
        if (micros < 0) {
            return "-" + formatMillis(-micros);
        }
        long millis = micros % Micros.MINUTE / Micros.MILLISECOND;
        return hoursAndMinutes(micros) + millis / 1000 + "." + zeroPad(millis % 1000, 3) + "s";
    }

    /** Formats a duration as seconds, truncated to milliseconds: {@code 4.862 s}. */
    public static String formatSeconds(long micros) {
        long millis = micros / Micros.MILLISECOND;
        return millis / 1000 + "." + zeroPad(millis % 1000, 3) + " s";
    }

    private static String hoursAndMinutes(long micros) {
        long hours = micros / Micros.HOUR;
        long minutes = micros % Micros.HOUR / Micros.MINUTE;
        if (hours > 0) {
            return hours + "h" + minutes + "m";
        }
        return minutes > 0 ? minutes + "m" : "";
    }

    private static String formatDecimal(long value, long unit, int digits) {
        long fraction = value % unit;
        if (fraction == 0) {
            return Long.toString(value / unit);
        }
        return value / unit + "." + ZERO.trimTrailingFrom(zeroPad(fraction, digits));
    }

    private static String zeroPad(long value, int digits) {
        return Strings.padStart(Long.toString(value), digits, '0');
    }
}
