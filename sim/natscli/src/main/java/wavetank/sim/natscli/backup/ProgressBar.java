package wavetank.sim.natscli.backup;

import java.util.Locale;
import java.util.function.LongFunction;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.format.Humanize;

/**
 * The progress bar of a backup or restore. Most transfers finish before the real bar is first drawn, so only its final
 * frame is printed.
 */
final class ProgressBar {
    /** Delay before the real bar is first drawn, and the minimum duration used to compute the speed. */
    private static final long FIRST_FRAME_NANOS = 250_000_000;

    /** Time for which the real CLI shows the finished bar. */
    private static final long FINAL_FRAME_MICROS = 300_000;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final String[] UNITS = {"KB", "MB", "GB", "TB", "PB"};

    private ProgressBar() {}

    /** Prints the final frame for a transfer of {@code bytes} that took {@code nanos}. */
    static void printFinalFrame(CliSession session, long bytes, long nanos, LongFunction<String> format) {
        session.requireConnection().sleep(FINAL_FRAME_MICROS);
        double seconds = Math.max(nanos, FIRST_FRAME_NANOS) / 1e9;
        session.printLine(" done! [" + format.apply(bytes) + " in " + formatRounded(nanos, NANOS_PER_MILLI) + "; "
                + format.apply((long) (bytes / seconds)) + "/s]");
    }

    /** Formats a duration (ns), rounded to a multiple of {@code unitNanos}. */
    static String formatRounded(long nanos, long unitNanos) {
        return Humanize.goDuration((nanos + unitNanos / 2) / unitNanos * unitNanos);
    }

    /** Formats a size in powers of 1,000. */
    static String formatDecimalBytes(long bytes) {
        double value = bytes;
        int unit = -1;
        while (value >= 1_000 && unit < UNITS.length - 1) {
            value /= 1_000;
            unit++;
        }
        return unit < 0 ? bytes + "B" : String.format(Locale.ROOT, "%.2f", value) + UNITS[unit];
    }
}
