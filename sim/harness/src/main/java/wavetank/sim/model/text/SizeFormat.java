package wavetank.sim.model.text;

import com.google.common.primitives.Longs;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parsing and formatting of byte sizes. */
public final class SizeFormat {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,19}(?:\\.\\d{1,9})?)\\s?([KMGT]i?B|B|)");
    private static final Map<String, Long> UNITS = Map.of(
            "", 1L,
            "B", 1L,
            "KB", 1_000L,
            "MB", 1_000_000L,
            "GB", 1_000_000_000L,
            "TB", 1_000_000_000_000L,
            "KiB", 1L << 10,
            "MiB", 1L << 20,
            "GiB", 1L << 30,
            "TiB", 1L << 40);

    private static final long MAX_BYTES = 1L << 60;
    private static final String SIZE_HINT = "expected a value such as 256B, 4KiB or 1MB";

    private SizeFormat() {}

    /** Parses {@code 256B}, {@code 4KiB}, {@code 1MB} or a plain number of bytes. */
    public static long parse(String text) {
        return parse(text, text, "size", SIZE_HINT, MAX_BYTES);
    }

    /** Parses a size limit of an API record: a size of up to 2<sup>63</sup>−1 bytes, or a negative number. */
    public static long parseLimit(String text) {
        Long number = Longs.tryParse(text.strip());
        return number != null ? number : parse(text, text, "size", SIZE_HINT, Long.MAX_VALUE);
    }

    /** Parses a bandwidth such as {@code 1MB/s} into bytes per second. */
    public static long parseBandwidth(String text) {
        String expected = "expected a value such as 1MB/s or 64KiB/s";
        String s = text.strip();
        if (!s.endsWith("/s")) {
            throw new SyntaxException(0, "invalid bandwidth '" + text + "': " + expected);
        }
        long bytes = parse(s.substring(0, s.length() - 2), text, "bandwidth", expected, MAX_BYTES);
        if (bytes == 0) {
            throw new SyntaxException(
                    0, "invalid bandwidth '" + text + "': must be greater than 0 (use 'partition' to cut a link)");
        }
        return bytes;
    }

    private static long parse(String s, String text, String kind, String expected, long maxBytes) {
        Matcher size = SIZE.matcher(s.strip());
        if (!size.matches()) {
            throw new SyntaxException(0, "invalid " + kind + " '" + text + "': " + expected);
        }
        BigDecimal bytes = new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(unit(size.group(2))));
        if (bytes.stripTrailingZeros().scale() > 0) {
            throw new SyntaxException(0, "invalid " + kind + " '" + text + "': must be a whole number of bytes");
        }
        if (bytes.compareTo(BigDecimal.valueOf(maxBytes)) > 0) {
            throw new SyntaxException(
                    0,
                    "invalid " + kind + " '" + text + "': must not exceed "
                            + formatRounded(maxBytes).replace(".0", ""));
        }
        return bytes.longValueExact();
    }

    private static long unit(String name) {
        Long unit = UNITS.get(name);
        if (unit == null) {
            throw new AssertionError(name);
        }
        return unit;
    }

    /**
     * Formats a size with the same rounding as the {@code nats} CLI, which shows one decimal place if the number is
     * less than 10: {@code 13 MiB}, {@code 1.5 KiB}, {@code 512 B}.
     */
    public static String formatRounded(long bytes) {
        String[] names = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};
        int unit = 0;
        double value = bytes;
        while (value >= 1024 && unit < names.length - 1) {
            value /= 1024;
            unit++;
        }
        double rounded = Math.floor(value * 10 + 0.5) / 10;
        String number = unit > 0 && rounded < 10
                ? String.format(Locale.ROOT, "%.1f", rounded)
                : String.format(Locale.ROOT, "%.0f", rounded);
        return number + " " + names[unit];
    }

    /** Formats a size exactly, in the largest binary unit that divides it: {@code 4KiB}, {@code 256B}. */
    public static String format(long bytes) {
        return format(bytes, 1024, "B", "KiB", "MiB", "GiB", "TiB");
    }

    /** Formats bytes per second in decimal or binary units, whichever is shorter: {@code 1MB/s}, {@code 64KiB/s}. */
    public static String formatBandwidth(long bytes) {
        String binary = format(bytes);
        String decimal = format(bytes, 1000, "B", "KB", "MB", "GB", "TB");
        return (decimal.length() < binary.length() ? decimal : binary) + "/s";
    }

    private static String format(long bytes, int base, String... names) {
        int unit = 0;
        long value = bytes;
        while (value != 0 && value % base == 0 && unit < names.length - 1) {
            value /= base;
            unit++;
        }
        return value + names[unit];
    }
}
