package wavetank.core.api.common;

/** Numbers that others have written into texts. */
public final class DigitParser {
    /** As many fit into a long, whatever they are. */
    public static final int MAX_LONG_DIGITS = 18;

    /** As many fit into an int. */
    public static final int MAX_INT_DIGITS = 9;

    private DigitParser() {}

    /** What a text says that has one to {@code maxDigits} digits and nothing else; {@code fallback} for any other. */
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
