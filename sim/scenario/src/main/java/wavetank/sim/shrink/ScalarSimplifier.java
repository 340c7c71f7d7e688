package wavetank.sim.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SyntaxException;

/** Proposes smaller or rounder replacements for the numbers and durations in a scenario. */
final class ScalarSimplifier {
    /** A scalar that starts with a number: {@code 5}, {@code 100/s}, {@code 1385 x 9KiB}. */
    private static final Pattern AMOUNT = Pattern.compile("(\\d{1,9})(\\D.*|)");

    private static final Pattern DURATION = Pattern.compile("\\d[\\d.]*(us|ms|s|m|h)([\\d.]+[a-z]+)*");

    /** Numbers up to this limit, such as server or replica counts, are also decremented by one. */
    private static final int SMALL_NUMBER_LIMIT = 9;

    private ScalarSimplifier() {}

    /**
     * Returns the replacements to try, simplest first. The list is empty for a scalar that is not a number or a
     * duration.
     */
    static List<String> candidatesFor(String text) {
        if (DURATION.matcher(text).matches()) {
            try {
                return shorterDurations(text, DurationFormat.parse(text));
            } catch (SyntaxException e) {
                return List.of();
            }
        }
        Matcher amount = AMOUNT.matcher(text);
        return amount.matches() ? smallerNumbers(Integer.parseInt(amount.group(1)), amount.group(2)) : List.of();
    }

    private static List<String> shorterDurations(String text, long micros) {
        List<String> candidates = new ArrayList<>();
        long seconds = micros / Micros.SECOND;
        for (long value : new long[] {
            Micros.SECOND,
            seconds / 2 * Micros.SECOND,
            seconds * Micros.SECOND,
            micros / (100 * Micros.MILLISECOND) * 100 * Micros.MILLISECOND
        }) {
            String candidate = DurationFormat.format(value);
            if (value > 0 && value < micros && !candidate.equals(text) && !candidates.contains(candidate)) {
                candidates.add(candidate);
            }
        }
        return candidates;
    }

    private static List<String> smallerNumbers(int number, String suffix) {
        List<String> candidates = new ArrayList<>();
        for (int value :
                number <= SMALL_NUMBER_LIMIT ? new int[] {1, number / 2, number - 1} : new int[] {1, number / 2}) {
            String candidate = value + suffix;
            if (value > 0 && value < number && !candidates.contains(candidate)) {
                candidates.add(candidate);
            }
        }
        return candidates;
    }
}
