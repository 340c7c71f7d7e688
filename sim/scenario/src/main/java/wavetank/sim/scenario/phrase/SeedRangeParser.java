package wavetank.sim.scenario.phrase;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.model.Seeds;
import wavetank.sim.model.text.SyntaxException;

/** Parser for seed ranges in scenario files and in {@code --seeds}. */
public final class SeedRangeParser {
    private static final Pattern RANGE = Pattern.compile("(-?\\d{1,19})(?:\\s*\\.\\.\\s*(-?\\d{1,19}))?");

    /** Maximum number of seeds in a range. A limit is needed because all runs are queued in memory. */
    private static final long MAX_SEEDS = 1_000_000;

    private SeedRangeParser() {}

    /** Parses {@code 42} or {@code 1..100}. */
    public static Seeds.Range parse(String text) {
        Matcher range = RANGE.matcher(text.strip());
        if (!range.matches()) {
            throw new SyntaxException(
                    0, "invalid seed '" + text.strip() + "': expected a number or a range such as 1..100");
        }
        long first = parseSeed(range.group(1));
        long last = range.group(2) == null ? first : parseSeed(range.group(2));
        if (first > last) {
            throw new SyntaxException(
                    0,
                    "invalid seed range '" + text.strip() + "': the smaller seed must come first, as in " + last + ".."
                            + first);
        }
        if (Long.compareUnsigned(last - first, MAX_SEEDS) >= 0) {
            throw new SyntaxException(
                    0, "invalid seed range '" + text.strip() + "': must not exceed one million seeds");
        }
        return new Seeds.Range(first, last);
    }

    private static long parseSeed(String digits) {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException e) {
            throw new SyntaxException(0, "invalid seed '" + digits + "': must fit in a signed 64-bit integer");
        }
    }
}
