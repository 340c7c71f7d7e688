package wavetank.sim.scenario.phrase;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.Rate;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SyntaxException;

/** Parser for rates such as {@code 100/s}, {@code 6/m}, {@code 0.5/s} and {@code 1/250ms}. */
public final class RateParser {
    private static final Pattern RATE =
            Pattern.compile("(\\d{1,10})(?:\\.(\\d{1,3}))?\\s?/\\s?(ms|s|m|h|[1-9][\\w.]*[smh])");

    private RateParser() {}

    public static Rate parse(String text) {
        Matcher rate = RATE.matcher(text.strip());
        if (!rate.matches()) {
            throw new SyntaxException(
                    0, "invalid rate '" + text.strip() + "': expected a value such as 100/s, 6/m or 0.5/s");
        }
        String fraction = rate.group(2) == null ? "" : rate.group(2);
        long events = Long.parseLong(rate.group(1) + fraction);
        if (events == 0) {
            throw new SyntaxException(
                    0, "invalid rate '" + text.strip() + "': must be greater than 0 (omit the workload instead)");
        }
        long scale = BigDecimal.ONE.scaleByPowerOfTen(fraction.length()).longValueExact();
        long periodMicros = unitMicros(rate.group(3)) * scale;
        if (events > Long.MAX_VALUE / periodMicros) {
            throw new SyntaxException(
                    0, "invalid rate '" + text.strip() + "': use a smaller number and a shorter period");
        }
        return new Rate(events, periodMicros);
    }

    private static long unitMicros(String unit) {
        return switch (unit) {
            case "ms" -> Micros.MILLISECOND;
            case "s" -> Micros.SECOND;
            case "m" -> Micros.MINUTE;
            case "h" -> Micros.HOUR;
            default -> DurationFormat.parse(unit);
        };
    }
}
