package wavetank.core.api.common;

/** A strict, non-throwing parser for unsigned decimal numbers in subjects and headers. */
public final class DigitParser {
    /** The largest number of digits that always fits in a {@code long}. */
    public static final int MAX_LONG_DIGITS = 18;

    /** The largest number of digits that always fits in an {@code int}. */
    public static final int MAX_INT_DIGITS = 9;

    private DigitParser() {}

    /** Parses a string of 1 to {@code maxDigits} ASCII digits. Returns {@code fallback} for any other string. */
    public static long parse(String text, int maxDigits, long fallback) {
        if (text.isEmpty() || text.length() > maxDigits) {
            return fallback;
        }
        long value = 0;
        for (int i = 0; i < text.length(); i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return fallback;
            }
            value = value * 10 + digit;
        }
        return value;
    }
}
