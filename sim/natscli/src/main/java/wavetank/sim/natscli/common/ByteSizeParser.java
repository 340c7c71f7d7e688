package wavetank.sim.natscli.common;

import java.math.BigInteger;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.format.Humanize;

/** Parser of sizes such as {@code 1024}, {@code 10MB} and {@code 2GiB}. All units are powers of 1,024. */
public final class ByteSizeParser {
    private static final Pattern WITH_UNIT = Pattern.compile("(\\d+)(\\w+).*");
    private static final Map<String, Integer> SHIFTS = Map.ofEntries(
            Map.entry("B", 0),
            Map.entry("K", 10),
            Map.entry("KB", 10),
            Map.entry("KIB", 10),
            Map.entry("M", 20),
            Map.entry("MB", 20),
            Map.entry("MIB", 20),
            Map.entry("G", 30),
            Map.entry("GB", 30),
            Map.entry("GIB", 30),
            Map.entry("T", 40),
            Map.entry("TB", 40),
            Map.entry("TIB", 40));

    private ByteSizeParser() {}

    /**
     * Parses a size (natscli {@code ParseStringAsBytes}).
     *
     * @param bits width of the number before the unit, 32 or 64
     * @return the size in bytes, or -1 if the text is empty or negative
     */
    public static long parse(String text, int bits) throws CommandException {
        String size = text.strip();
        if (size.isEmpty() || size.startsWith("-")) {
            return -1;
        }
        long max = bits == 64 ? Long.MAX_VALUE : Integer.MAX_VALUE;
        if (size.matches("\\d+") && fits(size, max)) {
            return Long.parseLong(size);
        }
        Matcher parts = WITH_UNIT.matcher(size);
        Integer shift = parts.matches() ? SHIFTS.get(parts.group(2).toUpperCase(Locale.ROOT)) : null;
        if (parts.matches() && !fits(parts.group(1), max)) {
            throw CommandException.of("bytes value out of allowed range: maximum value " + Humanize.commas(max));
        }
        if (shift == null) {
            throw CommandException.of(
                    "invalid bytes specification " + size + ": bytes must end in B, K, KB, M, MB, G, GB, T or TB");
        }
        return Long.parseLong(parts.group(1)) << shift;
    }

    private static boolean fits(String digits, long max) {
        return new BigInteger(digits).compareTo(BigInteger.valueOf(max)) <= 0;
    }
}
