package wavetank.sim.model.text;

import java.util.Locale;
import java.util.regex.Pattern;

/** Parsing and formatting of integers. */
public final class Numbers {
    private static final Pattern INTEGER = Pattern.compile("\\d{1,18}|\\d{1,3}(,\\d{3}){1,5}");

    private Numbers() {}

    /** Formats a number with thousands separators: {@code 1,204,331}. */
    public static String formatGrouped(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** Parses a non-negative integer such as {@code 10000} or {@code 10,000}. */
    public static long parse(String text) {
        String s = text.strip();
        if (!INTEGER.matcher(s).matches()) {
            throw new SyntaxException(0, "invalid number '" + text + "': expected a non-negative integer");
        }
        return Long.parseLong(s.replace(",", ""));
    }
}
