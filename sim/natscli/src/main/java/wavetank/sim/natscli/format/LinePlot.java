package wavetank.sim.natscli.format;

import java.util.Arrays;
import java.util.function.DoubleFunction;

/** A line chart drawn with box characters and a labeled vertical axis, as in the real CLI. */
public final class LinePlot {
    /**
     * The dimensions of a chart.
     *
     * @param offset width of the left margin in columns, including the axis; longer labels widen the margin
     * @param label formats an axis value
     */
    public record Layout(int width, int height, int offset, DoubleFunction<String> label) {}

    private final Layout layout;
    private final double[] samples;
    private final double min;
    private final double max;
    private final int rows;
    private final int scaledMin;

    private LinePlot(double[] samples, double min, Layout layout) {
        this.layout = layout;
        this.samples = samples;
        this.min = min;
        this.max = Arrays.stream(samples).max().orElse(0);
        this.scaledMin = round(min * rowsPerUnit());
        int span = round(max * rowsPerUnit()) - scaledMin;
        this.rows = span == 0 ? layout.height() : span;
    }

    /**
     * Renders a chart with the caption as its last line.
     *
     * @param samples at least one value, none negative
     */
    public static String render(double[] samples, String caption, Layout layout) {
        double[] resampled = interpolate(samples, layout.width());
        return new LinePlot(resampled, Arrays.stream(resampled).min().orElse(0), layout).draw(caption);
    }

    /** Renders a chart whose axis starts at 0 instead of the minimum value. */
    public static String renderFromZero(double[] samples, String caption, Layout layout) {
        return new LinePlot(interpolate(samples, layout.width()), 0, layout).draw(caption);
    }

    /** Resamples the values to one per column by linear interpolation. */
    private static double[] interpolate(double[] samples, int width) {
        double[] resampled = new double[width];
        double step = (double) (samples.length - 1) / (width - 1);
        for (int i = 0; i < width; i++) {
            double position = i == width - 1 ? samples.length - 1 : i * step;
            double before = samples[(int) Math.floor(position)];
            double after = samples[(int) Math.ceil(position)];
            resampled[i] = before + (after - before) * (position - Math.floor(position));
        }
        return resampled;
    }

    private double rowsPerUnit() {
        return max == min ? 1 : layout.height() / (max - min);
    }

    private static int round(double value) {
        return (int) Math.floor(value + 0.5);
    }

    /** Returns the row of a value, counted from the top. */
    private int row(double value) {
        return rows - (round(value * rowsPerUnit()) - scaledMin);
    }

    private String draw(String caption) {
        int offset = layout.offset();
        String[][] cells = new String[rows + 1][layout.width() + offset];
        for (String[] line : cells) {
            Arrays.fill(line, " ");
        }
        int labelWidth = drawLabels(cells);
        cells[row(samples[0])][offset - 1] = "┼";
        for (int x = 0; x < layout.width() - 1; x++) {
            drawSegment(cells, offset + x, row(samples[x]), row(samples[x + 1]));
        }
        int width = layout.width() + offset - labelWidth;
        StringBuilder out = new StringBuilder();
        for (String[] line : cells) {
            String text = String.join("", Arrays.copyOf(line, width)).stripTrailing();
            out.append(text.isEmpty() ? " " : text).append('\n');
        }
        int captionIndent = offset + labelWidth - 1 + Math.max(0, (width - offset - caption.length()) / 2);
        return out.append(" ".repeat(captionIndent))
                .append(caption)
                .append('\n')
                .toString();
    }

    /**
     * Draws the axis labels and returns their width. If all samples are equal, every label shows that value, and only
     * the top {@code height - value + 1} rows get a label.
     */
    private int drawLabels(String[][] cells) {
        int offset = layout.offset();
        int length = layout.label().apply(max).length() + 1;
        int labeledRows = max == min ? Math.max(0, layout.height() - scaledMin + 1) : rows + 1;
        for (int row = 0; row < labeledRows; row++) {
            String text = layout.label().apply(max - row * (max - min) / rows);
            cells[row][Math.max(0, offset - length)] = " ".repeat(length - text.length()) + text;
            cells[row][offset - 1] = "┤";
        }
        return length;
    }

    private static void drawSegment(String[][] cells, int column, int from, int to) {
        if (from == to) {
            cells[from][column] = "─";
            return;
        }
        cells[to][column] = from < to ? "╰" : "╭";
        cells[from][column] = from < to ? "╮" : "╯";
        for (int row = Math.min(from, to) + 1; row < Math.max(from, to); row++) {
            cells[row][column] = "│";
        }
    }
}
