package wavetank.sim.natscli.args;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.gocompat.GoText;

/**
 * Parser of duration flags, compatible with fisk, the real CLI's argument parser. It accepts Go's units plus d, w, M
 * (30 days) and y (365 days).
 */
public final class FiskDurations {
    /** Thrown for an invalid duration, with fisk's message. */
    public static final class InvalidDurationException extends Exception {
        InvalidDurationException(String message) {
            super(message);
        }
    }

    private static final Pattern PART = Pattern.compile("([-+]?)([\\d.]+)([a-zA-Z]+)");
    private static final double NANOS_PER_MICRO = 1_000;
    private static final double NANOS_PER_MILLI = 1_000_000;
    private static final double NANOS_PER_SECOND = 1_000_000_000;
    private static final double NANOS_PER_HOUR = 3_600 * NANOS_PER_SECOND;

    private FiskDurations() {}

    /**
     * Parses a duration to nanoseconds (fisk {@code ParseDuration}). As in fisk, characters between the components are
     * ignored.
     */
    public static long parse(String text) throws InvalidDurationException {
        if (text.equals("0")) {
            return 0;
        }
        Matcher part = PART.matcher(text.strip());
        double nanos = 0;
        boolean matched = false;
        boolean negative = false;
        while (part.find()) {
            if (!matched) {
                negative = part.group(1).equals("-");
            }
            matched = true;
            nanos += parseNumber(part.group(2)) * unitNanos(part.group(3));
        }
        if (!matched) {
            throw new InvalidDurationException("invalid duration");
        }
        long wholeNanos = (long) nanos;
        return negative ? -wholeNanos : wholeNanos;
    }

    private static double parseNumber(String digits) throws InvalidDurationException {
        try {
            return Double.parseDouble(digits);
        } catch (NumberFormatException e) {
            throw new InvalidDurationException(
                    "invalid duration: strconv.ParseFloat: parsing " + GoText.quote(digits) + ": invalid syntax");
        }
    }

    private static double unitNanos(String unit) throws InvalidDurationException {
        return switch (unit) {
            case "ns" -> 1;
            case "us" -> NANOS_PER_MICRO;
            case "ms" -> NANOS_PER_MILLI;
            case "s" -> NANOS_PER_SECOND;
            case "m" -> 60 * NANOS_PER_SECOND;
            case "h" -> NANOS_PER_HOUR;
            case "d", "D" -> 24 * NANOS_PER_HOUR;
            case "w", "W" -> 7 * 24 * NANOS_PER_HOUR;
            case "M" -> 30 * 24 * NANOS_PER_HOUR;
            case "y", "Y" -> 365 * 24 * NANOS_PER_HOUR;
            default -> throw new InvalidDurationException("invalid duration: invalid unit " + unit);
        };
    }
}
