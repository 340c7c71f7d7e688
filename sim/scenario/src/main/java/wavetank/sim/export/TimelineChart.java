package wavetank.sim.export;

import static wavetank.sim.export.TimeAxis.formatLength;

import it.unimi.dsi.fastutil.longs.LongList;
import java.util.List;
import java.util.Locale;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.export.HtmlReportExporter.FaultPeriod;
import wavetank.sim.export.HtmlReportExporter.Leader;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Numbers;

/** An SVG chart of horizontal tracks that share one time axis. */
final class TimelineChart {
    private static final int WIDTH = 1_120;
    private static final int LABEL_WIDTH = 170;
    private static final int MARGIN = 24;
    private static final int TOP = 14;
    private static final int TRACK_HEIGHT = 20;
    private static final int BAR_HEIGHT = 14;
    private static final int HEADING_HEIGHT = 18;
    private static final int RATE_CHART_HEIGHT = 44;
    private static final int MAX_LABEL_LENGTH = 26;
    private static final int MAX_COLUMNS = 190;
    private static final int MIN_COLUMNS = 20;

    /** Fault labels are omitted if there are more faults than this, because they would overlap. */
    private static final int MAX_FAULT_LABELS = 30;

    /** Server colors, ordered so that adjacent ones are easy to distinguish. */
    private static final List<String> COLORS = List.of(
            "#3b6fb6", "#c77d1e", "#3f8f6b", "#8a5aa8", "#a8513f", "#4a8fa3", "#8c8430", "#b05c86", "#5d6b7a",
            "#7a9a3a");

    private final MarkupWriter svg = new MarkupWriter();
    private final TimeAxis axis;
    private final List<String> servers;
    private int y = TOP;

    /**
     * Creates an empty chart.
     *
     * @param end the end of the time axis, in µs since the start of the scenario's timeline
     * @param servers the server names; a server's position determines its color
     */
    TimelineChart(long end, List<String> servers) {
        this.axis = new TimeAxis(Math.max(1, end), LABEL_WIDTH, WIDTH - LABEL_WIDTH - MARGIN);
        this.servers = servers;
    }

    /** Adds a heading between tracks. */
    void addHeading(String text) {
        y += HEADING_HEIGHT + 6;
        svg.element("text", text, "x", 0, "y", y - 5, "class", "muted");
    }

    private void beginTrack(String label) {
        boolean tooLong = label.length() > MAX_LABEL_LENGTH;
        svg.element("text", tooLong ? label.substring(0, MAX_LABEL_LENGTH - 1) + "…" : label, "x", 0, "y", y + 11);
        openRect(LABEL_WIDTH, y, axis.width(), BAR_HEIGHT, "class", "track").close();
    }

    /** Opens a rectangle. {@code attribute} is {@code class} or {@code fill}. */
    private MarkupWriter openRect(double x, double top, double width, double height, String attribute, String value) {
        return svg.open("rect", "x", formatLength(x), "y", formatLength(top))
                .attribute("width", formatLength(width))
                .attribute("height", formatLength(height))
                .attribute(attribute, value);
    }

    private void addBar(long from, long to, String attribute, String value, String tooltip) {
        double x = axis.toX(from);
        openRect(x, y, Math.max(1, axis.toX(to) - x), BAR_HEIGHT, attribute, value)
                .element("title", tooltip + ", " + DurationFormat.format(from) + " to " + DurationFormat.format(to))
                .close();
    }

    void addServerTrack(String name, StateHistory<ServerState> states, List<FaultPeriod> faults) {
        beginTrack(name);
        for (StateHistory.Span<ServerState> span : states.spansBetween(0, axis.end())) {
            String cssClass =
                    switch (span.state()) {
                        case UP -> "up";
                        case PAUSED -> "paused";
                        case LAME_DUCK, STOPPING -> "lame-duck";
                        case DOWN, KILLED, POWER_OFF -> "down";
                    };
            addBar(
                    span.from(),
                    span.to(),
                    "class",
                    cssClass,
                    name + " " + span.state().name().toLowerCase(Locale.ROOT).replace('_', ' '));
        }
        for (FaultPeriod fault : faults) {
            if (fault.servers.contains(name)) {
                addBar(fault.from, fault.to.orElse(fault.from), "class", "fault", fault.id + " " + fault.kind);
            }
        }
        y += TRACK_HEIGHT;
    }

    void addGroupTrack(String name, StateHistory<Leader> leaders) {
        beginTrack(name);
        for (StateHistory.Span<Leader> span : leaders.spansBetween(0, axis.end())) {
            String leader = span.state().name().orElse("");
            if (leader.isEmpty()) {
                addBar(span.from(), span.to(), "class", "down", name + ": no leader");
                continue;
            }
            addBar(
                    span.from(),
                    span.to(),
                    "fill",
                    color(leader),
                    name + ": " + leader + " leads"
                            + (span.state().term() > 0
                                    ? ", term " + span.state().term()
                                    : ""));
            if (axis.toX(span.to()) - axis.toX(span.from()) > 9 * leader.length()) {
                svg.element(
                        "text",
                        leader,
                        "x",
                        formatLength(axis.toX(span.from()) + 4),
                        "y",
                        y + 11,
                        "class",
                        "bar-label",
                        "style",
                        "fill:#fff");
            }
        }
        y += TRACK_HEIGHT;
    }

    private String color(String server) {
        return COLORS.get(Math.max(0, servers.indexOf(server)) % COLORS.size());
    }

    /**
     * Adds a column chart of events per second.
     *
     * @param times the event times in ascending order, in µs since the start of the timeline
     */
    void addRateChart(String name, LongList times) {
        long microsPerColumn =
                Math.max(axis.end() / MAX_COLUMNS, Math.min(Micros.SECOND, 1 + axis.end() / MIN_COLUMNS));
        int[] counts = new int[(int) (axis.end() / microsPerColumn) + 1];
        int maxCount = 1;
        for (int i = 0; i < times.size(); i++) {
            int column = (int) Math.min(counts.length - 1L, times.getLong(i) / microsPerColumn);
            maxCount = Math.max(maxCount, ++counts[column]);
        }
        long peakRate = Math.round(maxCount * (double) Micros.SECOND / microsPerColumn);
        svg.element("text", name, "x", 0, "y", y + 14);
        svg.element("text", "up to " + Numbers.formatGrouped(peakRate) + "/s", "x", 0, "y", y + 28, "class", "muted");
        for (int column = 0; column < counts.length; column++) {
            double height = (RATE_CHART_HEIGHT - 6.0) * counts[column] / maxCount;
            if (height > 0) {
                double x = axis.toX(column * microsPerColumn);
                double width = axis.toX((column + 1) * microsPerColumn) - x;
                openRect(x, y + RATE_CHART_HEIGHT - 6 - height, width, height, "class", "rate")
                        .close();
            }
        }
        y += RATE_CHART_HEIGHT;
    }

    /** Returns the complete SVG, with grid lines and fault markers. */
    String toSvg(List<FaultPeriod> faults) {
        MarkupWriter document = new MarkupWriter();
        document.open(
                "svg",
                "viewBox",
                "0 0 " + WIDTH + " " + (y + HEADING_HEIGHT),
                "role",
                "img",
                "aria-label",
                "Timeline of server states, leaders and throughput");
        for (long time = 0; time <= axis.end(); time += axis.tickInterval()) {
            String x = formatLength(axis.toX(time));
            document.empty("line", "x1", x, "x2", x, "y1", TOP, "y2", y, "class", "grid");
            document.element(
                    "text",
                    DurationFormat.format(time),
                    "x",
                    x,
                    "y",
                    y + 13,
                    "text-anchor",
                    "middle",
                    "class",
                    "muted");
        }
        for (FaultPeriod fault : faults) {
            double x = axis.toX(fault.from);
            document.open("rect", "x", formatLength(x), "y", TOP, "height", y - TOP, "class", "fault-period")
                    .attribute("width", formatLength(axis.toX(fault.to.orElse(fault.from)) - x))
                    .close();
        }
        document.raw(svg.toString());
        for (FaultPeriod fault : faults) {
            String x = formatLength(axis.toX(fault.from));
            document.open("line", "x1", x, "x2", x, "y1", TOP, "y2", y, "class", "fault-start")
                    .element("title", fault.id + " " + fault.kind)
                    .close();
            if (faults.size() <= MAX_FAULT_LABELS) {
                document.element("text", fault.id, "x", x, "y", 10, "text-anchor", "middle");
            }
        }
        return document.close().toString();
    }
}
