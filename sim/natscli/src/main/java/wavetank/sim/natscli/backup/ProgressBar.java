package wavetank.sim.natscli.backup;

import java.util.Locale;
import java.util.function.LongFunction;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.format.Humanize;

/** A bar that shows how much has been transferred. It is first drawn when most transfers are over: only its last picture is shown here. */
final class ProgressBar {
    /** After which the real bar is drawn first, and from which it counts the speed. */
    private static final long FIRST_FRAME_NANOS = 250_000_000;

    /** For which the tool shows the bar when all is done. */
    private static final long FINAL_FRAME_MICROS = 300_000;

    private static final long MILLISECOND = 1_000_000;
    private static final String[] UNITS = {"KB", "MB", "GB", "TB", "PB"};

    private ProgressBar() {}

    /** What it shows in the end of so many bytes, transferred in so many ns. */
    static void printFinalFrame(CliSession session, long bytes, long nanos, LongFunction<String> format) {
        session.requireConnection().sleep(FINAL_FRAME_MICROS);
        double seconds = Math.max(nanos, FIRST_FRAME_NANOS) / 1e9;
        session.printLine(" done! [" + format.apply(bytes) + " in " + formatRounded(nanos, MILLISECOND) + "; "
                + format.apply((long) (bytes / seconds)) + "/s]");
    }

    /** A duration as the tool tells it after a transfer. */
    static String formatRounded(long nanos, long unit) {
        return Humanize.goDuration((nanos + unit / 2) / unit * unit);
    }

    /** Bytes in units of 1,000. */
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
