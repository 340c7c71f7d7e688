package wavetank.sim.conformance;

import java.util.Locale;

/** Formats timing comparisons as a fixed-width table. Times are in ms. */
public final class ComparisonTable {
    private ComparisonTable() {}

    /** Returns the two header lines. */
    public static String header() {
        return line("", "", "", "sim", "", "", "", "", "", "", "real", "", "", "ratio", "", "")
                + line(
                        "name",
                        "interval (ms)",
                        "load",
                        "n",
                        "min",
                        "p25",
                        "median",
                        "p75",
                        "p95",
                        "max",
                        "n",
                        "median",
                        "p95",
                        "median",
                        "p95",
                        "");
    }

    /** Returns the line for one comparison. */
    public static String row(TimingComparison c) {
        Quantiles s = c.simulated();
        String verdict = c.isOk() ? "ok" : "off";
        String note = c.measurement().note();
        return line(
                c.measurement().name(),
                c.measurement().title(),
                c.measurement().load().label(),
                String.valueOf(s.count()),
                formatMillis(s.min()),
                formatMillis(s.quantile(0.25)),
                formatMillis(s.median()),
                formatMillis(s.quantile(0.75)),
                formatMillis(s.quantile(0.95)),
                formatMillis(s.max()),
                String.valueOf(c.real().count()),
                formatMillis(c.real().median()),
                formatMillis(c.real().quantile(0.95)),
                formatRatio(c.medianRatio()),
                formatRatio(c.p95Ratio()),
                note.isEmpty() ? verdict : String.format(Locale.ROOT, "%-4s %s", verdict, note));
    }

    private static String line(Object... cells) {
        return String.format(
                                Locale.ROOT,
                                "%-7s %-40s %-7s %5s %8s %8s %8s %8s %8s %8s │ %4s %8s %8s │ %6s %6s  %s",
                                cells)
                        .stripTrailing()
                + "\n";
    }

    private static String formatMillis(double value) {
        return String.format(Locale.ROOT, value < 1_000 ? "%.1f" : "%.0f", value);
    }

    private static String formatRatio(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
