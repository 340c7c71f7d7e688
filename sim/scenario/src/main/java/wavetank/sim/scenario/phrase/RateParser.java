package wavetank.sim.scenario.phrase;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.Rate;
import wavetank.sim.model.text.SyntaxException;

/** Parser for rates such as {@code 100/s}, {@code 6/m} and {@code 0.5/s}. */
public final class RateParser {
    private static final Pattern RATE = Pattern.compile("(\\d{1,7})(?:\\.(\\d{1,3}))?\\s?/\\s?(ms|s|m|h)");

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
        return new Rate(events, unitMicros(rate.group(3)) * scale);
    }

    private static long unitMicros(String unit) {
        return switch (unit) {
            case "ms" -> Micros.MILLISECOND;
            case "s" -> Micros.SECOND;
            case "m" -> Micros.MINUTE;
            default -> Micros.HOUR;
        };
    }
}
