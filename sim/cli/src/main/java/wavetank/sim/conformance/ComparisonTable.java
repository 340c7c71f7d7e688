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
    public static String row(TimingComparison comparison) {
        Quantiles simulated = comparison.simulated();
        String verdict = comparison.isWithinTolerance() ? "ok" : "off";
        String note = comparison.measurement().note();
        return line(
                comparison.measurement().name(),
                comparison.measurement().title(),
                comparison.measurement().load().label(),
                String.valueOf(simulated.count()),
                formatMillis(simulated.min()),
                formatMillis(simulated.quantile(0.25)),
                formatMillis(simulated.median()),
                formatMillis(simulated.quantile(0.75)),
                formatMillis(simulated.quantile(0.95)),
                formatMillis(simulated.max()),
                String.valueOf(comparison.real().count()),
                formatMillis(comparison.real().median()),
                formatMillis(comparison.real().quantile(0.95)),
                formatRatio(comparison.medianRatio()),
                formatRatio(comparison.p95Ratio()),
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
