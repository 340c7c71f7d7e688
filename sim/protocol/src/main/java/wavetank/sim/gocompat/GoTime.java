package wavetank.sim.gocompat;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parser for RFC 3339 timestamps with up to nine fractional digits (Go {@code RFC3339Nano}), with Go's error messages.
 */
public final class GoTime {
    private static final String ZONE = "Z07:00";
    private static final String LAYOUT = "2006-01-02T15:04:05" + ZONE;

    /** The elements of {@link #LAYOUT} in order: numeric fields, literal separators and the zone. */
    private static final List<String> LAYOUT_PARTS =
            List.of("2006", "-", "01", "-", "02", "T", "15", ":", "04", ":", "05", ZONE);

    /** The format of a timestamp up to and including the seconds; {@code 0} stands for any digit. */
    private static final String SECONDS_TEMPLATE = "0000-00-00T00:00:00";

    private static final int FRACTION_START = SECONDS_TEMPLATE.length() + 1;

    private GoTime() {}

    /**
     * Parses an RFC 3339 timestamp.
     *
     * @throws JsonException with Go's error message if the string is invalid
     */
    public static Instant parse(String text) {
        Instant time = tryParse(text);
        if (time == null) {
            throw new JsonException(describeParseError(text));
        }
        return time;
    }

    /** Parses an RFC 3339 timestamp, or returns null if the string is invalid. */
    static @Nullable Instant tryParse(String text) {
        try {
            if (hasUtcFormat(text)) {
                return parseUtc(text);
            }
            return text.indexOf('T') == 10 ? OffsetDateTime.parse(text).toInstant() : null;
        } catch (DateTimeException e) {
            return null;
        }
    }

    /**
     * Returns whether the string has the UTC format that NATS servers write, with a trailing {@code Z}. Such timestamps
     * are frequent in responses, so they are parsed on a fast path.
     */
    private static boolean hasUtcFormat(String text) {
        int end = text.length() - 1;
        if (end != SECONDS_TEMPLATE.length()
                && (end < FRACTION_START || end > FRACTION_START + 9 || text.charAt(FRACTION_START - 1) != '.')) {
            return false;
        }
        for (int i = 0; i < end; i++) {
            char expected = i < SECONDS_TEMPLATE.length() ? SECONDS_TEMPLATE.charAt(i) : '0';
            char c = text.charAt(i);
            if (expected == '0' ? (c < '0' || c > '9') && i != FRACTION_START - 1 : c != expected) {
                return false;
            }
        }
        return text.charAt(end) == 'Z';
    }

    private static Instant parseUtc(String text) {
        LocalDateTime time = LocalDateTime.of(
                parseDigits(text, 0, 4),
                parseDigits(text, 5, 7),
                parseDigits(text, 8, 10),
                parseDigits(text, 11, 13),
                parseDigits(text, 14, 16),
                parseDigits(text, 17, 19));
        int nanos = 0;
        for (int i = FRACTION_START; i < FRACTION_START + 9; i++) {
            nanos = nanos * 10 + (i < text.length() - 1 ? text.charAt(i) - '0' : 0);
        }
        return Instant.ofEpochSecond(time.toEpochSecond(ZoneOffset.UTC), nanos);
    }

    private static int parseDigits(String text, int from, int to) {
        return Integer.parseInt(text, from, to, 10);
    }

    /**
     * Returns Go's error for an invalid timestamp: the element that does not match or is out of range (Go
     * {@code time.Parse}).
     */
    static String describeParseError(String text) {
        String prefix = "parsing time " + GoText.quote(text);
        String unparsed = text;
        for (String part : LAYOUT_PARTS) {
            if (!matchesPart(part, unparsed)) {
                return prefix + " as \"" + LAYOUT + "\": cannot parse " + GoText.quote(unparsed) + " as \"" + part
                        + "\"";
            }
            String unit = outOfRangeUnit(part, unparsed);
            if (!unit.isEmpty()) {
                return prefix + ": " + unit + " out of range";
            }
            unparsed = unparsed.substring(width(part, unparsed));
        }
        return prefix + (unparsed.isEmpty() ? ": day out of range" : ": extra text: " + GoText.quote(unparsed));
    }

    private static boolean matchesPart(String part, String unparsed) {
        if (part.equals(ZONE)) {
            return unparsed.startsWith("Z") || unparsed.matches("[+-][0-9]{2}:[0-9]{2}.*");
        }
        if (!Character.isDigit(part.charAt(0))) {
            return unparsed.startsWith(part);
        }
        return unparsed.length() >= part.length()
                && unparsed.substring(0, part.length()).chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /** Returns the name of the element if its value is out of range, or an empty string. */
    private static String outOfRangeUnit(String part, String unparsed) {
        return switch (part) {
            case "01" -> leadingTwoDigits(unparsed) < 1 || leadingTwoDigits(unparsed) > 12 ? "month" : "";
            case "15" -> leadingTwoDigits(unparsed) > 23 ? "hour" : "";
            case "04" -> leadingTwoDigits(unparsed) > 59 ? "minute" : "";
            case "05" -> leadingTwoDigits(unparsed) > 59 ? "second" : "";
            default -> "";
        };
    }

    private static int leadingTwoDigits(String unparsed) {
        return Integer.parseInt(unparsed.substring(0, 2));
    }

    /** Returns the number of characters that an element consumes. The fraction counts as part of the seconds. */
    private static int width(String part, String unparsed) {
        if (part.equals(ZONE)) {
            return unparsed.startsWith("Z") ? 1 : "+00:00".length();
        }
        int width = part.length();
        if (part.equals("05") && unparsed.startsWith(".", width)) {
            width++;
            while (width < unparsed.length() && Character.isDigit(unparsed.charAt(width))) {
                width++;
            }
        }
        return width;
    }
}
