package wavetank.sim.export;

import java.util.Locale;
import wavetank.core.kernel.Micros;

/** Maps times from 0 to {@code end} (virtual µs) to x coordinates (pixels). */
record TimeAxis(long end, double left, double width) {
    private static final long[] TICK_INTERVALS = {
        Micros.MILLISECOND,
        10 * Micros.MILLISECOND,
        100 * Micros.MILLISECOND,
        Micros.SECOND,
        2 * Micros.SECOND,
        5 * Micros.SECOND,
        10 * Micros.SECOND,
        20 * Micros.SECOND,
        30 * Micros.SECOND,
        Micros.MINUTE,
        2 * Micros.MINUTE,
        5 * Micros.MINUTE,
        10 * Micros.MINUTE,
        30 * Micros.MINUTE,
        Micros.HOUR
    };

    private static final int MAX_TICKS = 14;

    double toX(long time) {
        return left + width * Math.min(Math.max(time, 0), end) / end;
    }

    /** Returns the interval between ticks in µs. */
    long tickInterval() {
        for (long step : TICK_INTERVALS) {
            if (end / step <= MAX_TICKS) {
                return step;
            }
        }
        return end / MAX_TICKS;
    }

    /** Formats a length as an SVG attribute value. */
    static String formatLength(double pixels) {
        return String.format(Locale.ROOT, "%.1f", pixels);
    }
}
