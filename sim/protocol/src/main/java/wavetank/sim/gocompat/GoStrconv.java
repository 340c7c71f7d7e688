package wavetank.sim.gocompat;

import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Pattern;

/** Integer parsing with the syntax and error messages of Go's {@code strconv} package. */
public final class GoStrconv {
    /** Thrown for an invalid number, with a message such as {@code strconv.ParseInt: parsing "x": invalid syntax}. */
    public static final class InvalidNumberException extends Exception {
        InvalidNumberException(String function, String text, String reason) {
            super("strconv." + function + ": parsing " + GoText.quote(text) + ": " + reason);
        }
    }

    private static final Pattern DECIMAL_FLOAT = Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");
    private static final BigInteger UINT32_EXCLUSIVE_MAX = BigInteger.ONE.shiftLeft(32);
    private static final BigInteger UINT64_EXCLUSIVE_MAX = BigInteger.ONE.shiftLeft(64);
    private static final BigInteger INT64_EXCLUSIVE_MAX = BigInteger.ONE.shiftLeft(63);

    private GoStrconv() {}

    /**
     * Parses like Go's {@code ParseFloat} and truncates the result, as the {@code nats} CLI does for {@code int} flags.
     */
    public static long parseIntViaFloat(String text) throws InvalidNumberException {
        if (!DECIMAL_FLOAT.matcher(text).matches()) {
            throw new InvalidNumberException("ParseFloat", text, "invalid syntax");
        }
        return (long) Double.parseDouble(text);
    }

    /** Parses an already validated number as a 64-bit integer or, failing that, with {@link #parseIntViaFloat}. */
    public static long parseLenient(String text) throws InvalidNumberException {
        try {
            return text.startsWith("-") ? parseInt64(text) : parseUint64(text);
        } catch (InvalidNumberException e) {
            return parseIntViaFloat(text);
        }
    }

    /** Parses like Go's {@code ParseInt} with base 0 and 64 bits. */
    public static long parseInt64(String text) throws InvalidNumberException {
        boolean negative = text.startsWith("-");
        BigInteger magnitude =
                parseMagnitude("ParseInt", text, negative || text.startsWith("+") ? text.substring(1) : text);
        BigInteger value = negative ? magnitude.negate() : magnitude;
        if (value.compareTo(INT64_EXCLUSIVE_MAX) >= 0 || value.compareTo(INT64_EXCLUSIVE_MAX.negate()) < 0) {
            throw new InvalidNumberException("ParseInt", text, "value out of range");
        }
        return value.longValue();
    }

    /** Parses like Go's {@code Atoi}. */
    public static long atoi(String text) throws InvalidNumberException {
        if (!text.matches("[+-]?\\d+")) {
            throw new InvalidNumberException("Atoi", text, "invalid syntax");
        }
        BigInteger value = new BigInteger(text);
        if (value.bitLength() > 63) {
            throw new InvalidNumberException("Atoi", text, "value out of range");
        }
        return value.longValue();
    }

    public static long parseUint32(String text) throws InvalidNumberException {
        return parseUnsigned(text, UINT32_EXCLUSIVE_MAX);
    }

    /**
     * Parses like Go's {@code ParseUint} with base 0 and 64 bits. The result is unsigned; see
     * {@link Long#toUnsignedString(long)}.
     */
    public static long parseUint64(String text) throws InvalidNumberException {
        return parseUnsigned(text, UINT64_EXCLUSIVE_MAX);
    }

    private static long parseUnsigned(String text, BigInteger limit) throws InvalidNumberException {
        BigInteger value = parseMagnitude("ParseUint", text, text);
        if (value.compareTo(limit) >= 0) {
            throw new InvalidNumberException("ParseUint", text, "value out of range");
        }
        return value.longValue();
    }

    private static BigInteger parseMagnitude(String function, String text, String digits)
            throws InvalidNumberException {
        String lower = digits.toLowerCase(Locale.ROOT);
        int radix = 10;
        String unprefixed = lower;
        if (lower.startsWith("0x")) {
            radix = 16;
            unprefixed = lower.substring(2);
        } else if (lower.startsWith("0b")) {
            radix = 2;
            unprefixed = lower.substring(2);
        } else if (lower.startsWith("0o")) {
            radix = 8;
            unprefixed = lower.substring(2);
        } else if (lower.length() > 1 && lower.startsWith("0")) {
            radix = 8;
            unprefixed = lower.substring(1);
        }
        for (int i = 0; i < unprefixed.length(); i++) {
            if (Character.digit(unprefixed.charAt(i), radix) < 0) {
                throw new InvalidNumberException(function, text, "invalid syntax");
            }
        }
        if (unprefixed.isEmpty()) {
            throw new InvalidNumberException(function, text, "invalid syntax");
        }
        return new BigInteger(unprefixed, radix);
    }
}
