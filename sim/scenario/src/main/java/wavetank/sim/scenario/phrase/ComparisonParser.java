package wavetank.sim.scenario.phrase;

import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.model.NumericComparison;
import wavetank.sim.model.NumericComparison.Operator;
import wavetank.sim.model.text.SyntaxException;

/** Parser for comparisons such as {@code : 5}, {@code : <= 5}, {@code > 5} and {@code between 1 and 5}. */
public final class ComparisonParser {
    private static final Pattern BETWEEN = Pattern.compile("\\s*:?\\s*between\\s+(\\S+)\\s+and\\s+(\\S+)\\s*");
    private static final Pattern OPERATOR_AND_NUMBER = Pattern.compile("\\s*(:?)\\s*(<=|>=|==|<|>|=|)\\s*(.*?)\\s*");

    private ComparisonParser() {}

    /** Parses a comparison, using {@code numberParser} for the operands. */
    public static NumericComparison parse(String text, ToLongFunction<String> numberParser) {
        Matcher between = BETWEEN.matcher(text);
        if (between.matches()) {
            long low = parseAt(text, between.start(1), between.group(1), numberParser);
            long high = parseAt(text, between.start(2), between.group(2), numberParser);
            if (low > high) {
                throw new SyntaxException(0, "invalid range '" + text.strip() + "': the lower bound must come first");
            }
            return new NumericComparison(Operator.BETWEEN, low, high);
        }
        Matcher matcher = OPERATOR_AND_NUMBER.matcher(text);
        if (!matcher.matches() || matcher.group(3).isEmpty()) {
            throw new SyntaxException(
                    0, "invalid comparison '" + text.strip() + "': expected a number, as in ': 0', ': <= 50' or '> 0'");
        }
        return NumericComparison.of(
                operator(matcher.group(2)), parseAt(text, matcher.start(3), matcher.group(3), numberParser));
    }

    private static long parseAt(String text, int start, String part, ToLongFunction<String> numberParser) {
        assert text.startsWith(part, start) : text;
        try {
            return numberParser.applyAsLong(part);
        } catch (SyntaxException e) {
            throw e.shiftedBy(start);
        }
    }

    private static Operator operator(String sign) {
        return switch (sign) {
            case "<=" -> Operator.AT_MOST;
            case ">=" -> Operator.AT_LEAST;
            case "<" -> Operator.LESS;
            case ">" -> Operator.MORE;
            default -> Operator.EQUAL;
        };
    }
}
