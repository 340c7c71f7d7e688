package wavetank.core.raft.node;

import java.util.Locale;

/** Formats byte counts as in the nats-server log (NATS {@code friendlyBytes}). */
final class ByteSize {
    private static final int STEP = 1024;
    private static final String UNITS = "KMGTPE";

    private ByteSize() {}

    static String format(long bytes) {
        if (bytes < STEP) {
            return bytes + " B";
        }
        int unit = (63 - Long.numberOfLeadingZeros(bytes)) / 10;
        return String.format(Locale.ROOT, "%.2f %sB", bytes / Math.pow(STEP, unit), UNITS.charAt(unit - 1));
    }
}
