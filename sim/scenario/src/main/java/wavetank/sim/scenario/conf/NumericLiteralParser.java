package wavetank.sim.scenario.conf;

import java.math.BigInteger;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Parses nats-server configuration values that start with a digit or a minus sign: numbers, sizes, dates, IP addresses,
 * and strings with a numeric prefix.
 */
final class NumericLiteralParser {
    private static final Pattern DIGITS = Pattern.compile("-?[0-9]+");
    private static final Pattern FRACTION = Pattern.compile("\\.[0-9]+");
    private static final Pattern ADDRESS = Pattern.compile("[0-9.:-]+");
    private static final Pattern SUFFIX = Pattern.compile("[kKmMgGtTpPeE][bBiI]*");
    private static final Pattern DATE = Pattern.compile("-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z");
    private static final String UNITS = "kmgtpe";

    private NumericLiteralParser() {}

    /** Parses a value. {@code remainderReader} reads the remaining characters if the value turns out to be a string. */
    static ConfValue parse(ConfScanner scanner, ConfLocation location, Supplier<String> remainderReader) {
        String digits = scanner.consume(DIGITS);
        if (digits.isEmpty()) {
            throw location.error("expected a digit after '-' (quote the value if it is a string)");
        }
        int c = scanner.peek();
        boolean negative = digits.startsWith("-");
        if (c == '.') {
            return parseDecimalOrAddress(scanner, location, digits);
        } else if (c == '-' && !negative) {
            return parseDate(scanner, location, digits);
        }
        String suffix = scanner.consume(SUFFIX);
        if (!suffix.isEmpty()) {
            boolean isNumber = endsNumber(scanner.peek()) || ConfParser.isDigit(scanner.peek());
            return isNumber
                    ? parseInteger(location, digits, suffix)
                    : new ConfValue.StringValue(location, digits + suffix + remainderReader.get());
        }
        if (negative || endsNumber(c)) {
            return parseInteger(location, digits, "");
        }
        return new ConfValue.StringValue(location, digits + Character.toString(scanner.next()) + remainderReader.get());
    }

    /**
     * Returns whether the character ends a number. As in nats-server, a closing square bracket does not end a number,
     * so {@code [1]} is an unterminated list.
     */
    private static boolean endsNumber(int c) {
        return c == ConfScanner.END
                || ConfScanner.isLineEnd(c)
                || ConfScanner.isBlank(c)
                || c == '}'
                || c == ';'
                || c == ',';
    }

    private static ConfValue parseDecimalOrAddress(ConfScanner scanner, ConfLocation location, String digits) {
        String fraction = scanner.consume(FRACTION);
        if (fraction.isEmpty()) {
            throw location.error("expected a digit after '.' (quote the value if it is a string)");
        }
        if (scanner.peek() == '.') {
            return new ConfValue.StringValue(location, digits + fraction + scanner.consume(ADDRESS));
        }
        return new ConfValue.FloatValue(location, Double.parseDouble(digits + fraction));
    }

    private static ConfValue parseDate(ConfScanner scanner, ConfLocation location, String year) {
        String afterYear = year.length() == 4 ? scanner.consume(DATE) : "";
        if (afterYear.isEmpty()) {
            throw location.error("expected a date such as 2026-01-31T12:00:00Z (quote the value if it is a string)");
        }
        return new ConfValue.DateValue(location, year + afterYear);
    }

    /** Applies the unit suffix: {@code k} is 1,000; {@code kb}, {@code ki} and {@code kib} are 1,024; and so on. */
    private static ConfValue parseInteger(ConfLocation location, String digits, String suffix) {
        String unit = suffix.toLowerCase(Locale.ROOT);
        BigInteger factor = BigInteger.ONE;
        if (!unit.isEmpty()) {
            String binaryMarker = unit.substring(1);
            if (!binaryMarker.isEmpty()
                    && !binaryMarker.equals("b")
                    && !binaryMarker.equals("i")
                    && !binaryMarker.equals("ib")) {
                throw location.error(
                        "invalid number '" + digits + suffix + "': expected a value such as 1GB, 512MB or 10k");
            }
            factor = BigInteger.valueOf(binaryMarker.isEmpty() ? 1_000 : 1_024).pow(UNITS.indexOf(unit.charAt(0)) + 1);
        }
        BigInteger number = new BigInteger(digits).multiply(factor);
        if (number.bitLength() > 63) {
            throw location.error("the number " + digits + suffix + " is too large");
        }
        return new ConfValue.IntegerValue(location, number.longValueExact(), digits + suffix);
    }
}
