package wavetank.sim.natscli.server;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.DoubleFunction;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;

/**
 * Output of {@code server report cpu} and {@code server report mem}: one bar per server, in ascending order (natscli
 * {@code BarGraph}).
 */
final class UsageGraph {
    private static final int MAX_BLOCKS = 30;
    private static final int MARGIN = 30;
    private static final int MIN_WIDTH = 10;
    private static final int WIDTH_WITHOUT_TERMINAL = 80;

    private UsageGraph() {}

    /**
     * Renders the memory graph.
     *
     * @param usage bytes by server name
     */
    static String renderMemory(SortedMap<String, Double> usage, ReportContext context) {
        return render("Memory Usage", usage, value -> Humanize.bytes((long) value), context);
    }

    /**
     * Renders the CPU graph.
     *
     * @param usage percent by server name
     */
    static String renderCpu(SortedMap<String, Double> usage, ReportContext context) {
        return render("CPU Usage", usage, Humanize::commas, context);
    }

    private static String render(
            String caption, SortedMap<String, Double> usage, DoubleFunction<String> formatter, ReportContext context) {
        List<Map.Entry<String, Double>> bars = new ArrayList<>(usage.entrySet());
        bars.sort(Comparator.comparingDouble(Map.Entry::getValue));
        double min = bars.isEmpty() ? 0 : bars.get(0).getValue();
        double max = bars.isEmpty() ? 0 : bars.get(bars.size() - 1).getValue();
        int nameWidth = 0;
        for (String name : usage.keySet()) {
            nameWidth = Math.max(nameWidth, name.length());
        }
        int width = width(context);
        StringBuilder out = new StringBuilder(caption).append("\n\n");
        for (Map.Entry<String, Double> bar : bars) {
            int blocks = barLength(bar.getValue(), min, max, width);
            out.append("  ")
                    .append(" ".repeat(nameWidth - bar.getKey().length()))
                    .append(bar.getKey())
                    .append(": ")
                    .append(blocks == 0 ? "▏" : "█".repeat(blocks))
                    .append(" (")
                    .append(formatter.apply(bar.getValue()))
                    .append(")\n");
        }
        return out.toString();
    }

    private static int width(ReportContext context) {
        int available = context.terminalWidth() > 0
                ? Math.max(MIN_WIDTH, context.terminalWidth() - MARGIN)
                : WIDTH_WITHOUT_TERMINAL;
        return Math.min(MAX_BLOCKS, available / 2);
    }

    /** Returns the length of a bar. It is 0 for a value of 0, and for the minimum if the values differ. */
    private static int barLength(double value, double min, double max, int width) {
        if (value == 0) {
            return 0;
        }
        return min == max ? width : (int) ((value - min) / ((max - min) / width));
    }
}
