package wavetank.sim.natscli.pubsub;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.LinePlot;
import wavetank.sim.natscli.format.LinePlot.Layout;

/** Output of {@code subscribe --graph}: one chart of messages per second for each subscribed subject. */
final class RateGraph {
    private static final int HORIZONTAL_MARGIN = 10;
    private static final int VERTICAL_MARGIN = 6;
    private static final int AXIS_OFFSET = 3;

    /** The per-second message counts of one subject, oldest first. */
    private static final class RateSeries {
        final String subject;
        final double[] history;
        int currentCount;

        RateSeries(String subject, int width) {
            this.subject = subject;
            this.history = new double[width];
        }
    }

    private final List<RateSeries> allSeries = new ArrayList<>();
    private final Layout layout;

    /** Creates the charts for a terminal of the given size, at least 20 columns by 20 rows. */
    RateGraph(List<String> subjects, int width, int height) {
        int chartHeight = (height - VERTICAL_MARGIN) / (subjects.size() + 1) - 1;
        this.layout = new Layout(width - HORIZONTAL_MARGIN, chartHeight, AXIS_OFFSET, Humanize::commasWithTwoDecimals);
        subjects.forEach(subject -> allSeries.add(new RateSeries(subject, width - HORIZONTAL_MARGIN)));
    }

    /** Counts a message for the subscription with the given subject. */
    void count(String subject) {
        for (RateSeries series : allSeries) {
            series.currentCount += series.subject.equals(subject) ? 1 : 0;
        }
    }

    /** Closes the current second and renders all charts, each followed by a blank line. */
    String advanceAndRender() {
        StringBuilder charts = new StringBuilder();
        for (RateSeries series : allSeries) {
            double[] history = series.history;
            System.arraycopy(history, 1, history, 0, history.length - 1);
            history[history.length - 1] = series.currentCount;
            series.currentCount = 0;
            charts.append(LinePlot.renderFromZero(
                            Arrays.copyOf(history, history.length), series.subject + " / second", layout))
                    .append('\n');
        }
        return charts.toString();
    }
}
