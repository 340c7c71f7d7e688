package wavetank.sim.scenario.phrase;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.LatencySpec;

/** Parser for latency distributions such as {@code 1ms..3ms} and {@code lognormal(1ms, 8ms)}. */
public final class LatencyParser {
    private static final String SYNTAX_HINT =
            "expected a value such as 1ms, 1ms..3ms, normal(5ms, 1ms), exp(1ms, 3ms), lognormal(1ms, 8ms)"
                    + " or a list of 11 quantiles";
    private static final Pattern FUNCTION_SYNTAX = Pattern.compile("(\\w+)\\s*\\(([^,()]*),([^,()]*)\\)");

    private LatencyParser() {}

    public static LatencySpec parse(String text) {
        String spec = text.strip();
        Matcher call = FUNCTION_SYNTAX.matcher(spec);
        if (call.matches()) {
            return parseNamedDistribution(spec, call);
        }
        if (spec.startsWith("[") && spec.endsWith("]")) {
            return parseQuantiles(List.of(spec.substring(1, spec.length() - 1).split(",", -1)));
        }
        int rangeSeparatorIndex = spec.indexOf("..");
        if (rangeSeparatorIndex >= 0) {
            return parseRange(spec, rangeSeparatorIndex);
        }
        if (spec.indexOf('(') >= 0) {
            boolean isUnclosed = spec.indexOf(')') < 0;
            throw new SyntaxException(
                    0,
                    "invalid latency '" + spec + "': "
                            + (isUnclosed ? "inside { } it must be quoted, as in '" + spec + ", …)'" : SYNTAX_HINT));
        }
        try {
            return new LatencySpec.Fixed(DurationFormat.parse(spec));
        } catch (SyntaxException e) {
            throw new SyntaxException(0, "invalid latency '" + spec + "': " + SYNTAX_HINT);
        }
    }

    private static LatencySpec parseNamedDistribution(String spec, Matcher call) {
        long firstMicros = parseDurationAt(call.start(2), call.group(2));
        long secondMicros = parseDurationAt(call.start(3), call.group(3));
        return switch (call.group(1)) {
            case "normal" -> new LatencySpec.Normal(firstMicros, secondMicros);
            case "exp" -> {
                require(secondMicros > firstMicros, spec, "exp(min, mean) requires mean > min");
                yield new LatencySpec.Exponential(firstMicros, secondMicros);
            }
            case "lognormal" -> {
                require(
                        firstMicros > 0 && secondMicros >= firstMicros,
                        spec,
                        "lognormal(median, p99) requires p99 >= median > 0");
                yield new LatencySpec.Lognormal(firstMicros, secondMicros);
            }
            default -> throw new SyntaxException(0, "invalid latency '" + spec + "': " + SYNTAX_HINT);
        };
    }

    private static LatencySpec parseRange(String spec, int rangeSeparatorIndex) {
        long min = parseDurationAt(0, spec.substring(0, rangeSeparatorIndex));
        long max = parseDurationAt(rangeSeparatorIndex + 2, spec.substring(rangeSeparatorIndex + 2));
        require(min <= max, spec, "the lower bound must come first");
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

    private static void require(boolean valid, String text, String problem) {
        if (!valid) {
            throw new SyntaxException(0, "invalid latency '" + text + "': " + problem);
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
