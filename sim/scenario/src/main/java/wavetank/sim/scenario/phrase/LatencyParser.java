package wavetank.sim.scenario.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.scenario.text.DurationFormat;
import wavetank.sim.scenario.text.SyntaxException;
import wavetank.sim.scenario.topology.LatencySpec;

/** Parser for latency distributions such as {@code 1ms..3ms} and {@code lognormal(1ms, 8ms)}. */
public final class LatencyParser {
    private static final String EXPECTED =
            "expected a value such as 1ms, 1ms..3ms, normal(5ms, 1ms), exp(1ms, 3ms), lognormal(1ms, 8ms)"
                    + " or a list of 11 quantiles";
    private static final Pattern CALL = Pattern.compile("(\\w+)\\s*\\(([^,()]*),([^,()]*)\\)");

    private LatencyParser() {}

    public static LatencySpec parse(String text) {
        String s = text.strip();
        Matcher call = CALL.matcher(s);
        if (call.matches()) {
            return parseCall(s, call);
        }
        if (s.startsWith("[") && s.endsWith("]")) {
            return parseQuantiles(List.of(s.substring(1, s.length() - 1).split(",", -1)));
        }
        int dots = s.indexOf("..");
        if (dots >= 0) {
            return parseRange(s, dots);
        }
        if (s.indexOf('(') >= 0) {
            boolean truncated = s.indexOf(')') < 0;
            throw new SyntaxException(
                    0,
                    "invalid latency '" + s + "': "
                            + (truncated ? "inside { } it must be quoted, as in '" + s + ", …)'" : EXPECTED));
        }
        try {
            return new LatencySpec.Fixed(DurationFormat.parse(s));
        } catch (SyntaxException e) {
            throw new SyntaxException(0, "invalid latency '" + s + "': " + EXPECTED);
        }
    }

    private static LatencySpec parseCall(String s, Matcher call) {
        long a = parseDurationAt(call.start(2), call.group(2));
        long b = parseDurationAt(call.start(3), call.group(3));
        return switch (call.group(1)) {
            case "normal" -> new LatencySpec.Normal(a, b);
            case "exp" -> {
                require(b > a, s, "exp(min, mean) requires mean > min");
                yield new LatencySpec.Exponential(a, b);
            }
            case "lognormal" -> {
                require(a > 0 && b >= a, s, "lognormal(median, p99) requires p99 >= median > 0");
                yield new LatencySpec.Lognormal(a, b);
            }
            default -> throw new SyntaxException(0, "invalid latency '" + s + "': " + EXPECTED);
        };
    }

    private static LatencySpec parseRange(String s, int dots) {
        long min = parseDurationAt(0, s.substring(0, dots));
        long max = parseDurationAt(dots + 2, s.substring(dots + 2));
        require(min <= max, s, "the lower bound must come first");
        return new LatencySpec.Uniform(min, max);
    }

    /** Parses exactly eleven durations in ascending order. */
    public static LatencySpec parseQuantiles(List<String> texts) {
        List<Long> micros = new ArrayList<>();
        for (String text : texts) {
            long value = DurationFormat.parse(text);
            boolean ascending = micros.isEmpty() || micros.get(micros.size() - 1) <= value;
            require(ascending, text.strip(), "quantiles must be in ascending order");
            micros.add(value);
        }
        if (micros.size() != 11) {
            throw new SyntaxException(
                    0, "invalid latency: expected the 11 quantiles 0%, 10% … 100%, but found " + micros.size());
        }
        return new LatencySpec.Quantiles(micros);
    }

    private static void require(boolean valid, String text, String expected) {
        if (!valid) {
            throw new SyntaxException(0, "invalid latency '" + text + "': " + expected);
        }
    }

    private static long parseDurationAt(int offset, String text) {
        try {
            return DurationFormat.parse(text);
        } catch (SyntaxException e) {
            throw e.shiftedBy(offset);
        }
    }
}
