package wavetank.sim.natscli.consumer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.natscli.format.ApiValueFormatter;
import wavetank.sim.natscli.format.AssetMetadata;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.LeaderReport;
import wavetank.sim.natscli.format.MissingAssetsReport;
import wavetank.sim.natscli.format.PeerListFormatter;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code consumer report}: the progress of each consumer of a stream. */
public final class ConsumerReport {
    /**
     * The command's flags.
     *
     * @param raw whether to print numbers without separators and units
     * @param leaders whether to append the {@link LeaderReport}
     */
    public record Options(boolean raw, boolean leaders) {
        public static final Options DEFAULT = new Options(false, false);
    }

    /** The stream's name, consumer count and message count, from {@code STREAM.INFO}. */
    public record StreamSummary(String name, int consumers, long messages) {}

    private final StreamSummary stream;
    private final Options options;
    private final ReportContext context;
    private final CliStyle style;

    private ConsumerReport(StreamSummary stream, Options options, ReportContext context) {
        this.stream = stream;
        this.options = options;
        this.context = context;
        this.style = context.style();
    }

    /**
     * Renders the table, sorted by consumer name, and a blank line; then the leader report and any missing consumers.
     */
    public static String render(
            StreamSummary stream, ApiResponse.ConsumerList list, Options options, ReportContext context) {
        return new ConsumerReport(stream, options, context).renderTables(list);
    }

    private String renderTables(ApiResponse.ConsumerList list) {
        List<ConsumerInfo> consumers = new ArrayList<>(list.consumers());
        consumers.sort(Comparator.comparing(ConsumerInfo::name));
        String title =
                "Consumer report for " + stream.name() + " with " + Humanize.commas(stream.consumers()) + " consumers";
        StringBuilder out = new StringBuilder(style.isAscii() ? title + "\n\n" : "");
        TextTable table = TextTable.titled(style.isAscii() ? "" : title).header(header());
        for (ConsumerInfo consumer : consumers) {
            table.row(row(consumer));
        }
        out.append(table.render(context)).append('\n');
        if (options.leaders()) {
            LeaderReport leaders = new LeaderReport("Consumers");
            consumers.forEach(consumer -> leaders.add(consumer.cluster()));
            if (!leaders.isEmpty()) {
                out.append(leaders.render(context)).append('\n');
            }
        }
        return out.append(MissingAssetsReport.render("Consumers", list.missing(), list.offline(), context))
                .toString();
    }

    private List<String> header() {
        List<String> header = new ArrayList<>(List.of(
                "Consumer",
                "Mode",
                "Ack Policy",
                "Ack Wait",
                "Ack Pending",
                "Redelivered",
                "Unprocessed",
                "Ack Floor"));
        if (style.isModern()) {
            header.add("API Level");
        }
        header.add("Cluster");
        return header;
    }

    private List<Object> row(ConsumerInfo consumer) {
        List<Object> row = new ArrayList<>(List.of(
                consumer.name(),
                consumer.config().isPull() ? "Pull" : "Push",
                ApiValueFormatter.format(consumer.config().ackPolicy()),
                ackWaitCell(consumer),
                countCell(consumer.numAckPending()),
                countCell(consumer.numRedelivered()),
                unprocessedCell(consumer),
                countCell(consumer.ackFloor().streamSeq())));
        if (style.isModern()) {
            row.add(new AssetMetadata(consumer.config().metadata()).requiredLevelOrZero());
        }
        row.add(PeerListFormatter.render(consumer.cluster(), style));
        return row;
    }

    private Object ackWaitCell(ConsumerInfo consumer) {
        long nanos = consumer.config().ackWaitNanos();
        return options.raw() ? new TextTable.Cell(Humanize.goDuration(nanos), true) : Humanize.duration(style, nanos);
    }

    private Object countCell(long value) {
        return options.raw() ? (Object) value : Humanize.commas(value);
    }

    /**
     * Formats the pending count and its percentage of the stream's messages: {@code 1,381 / 99%}. The ASCII styles do
     * not cap the percentage at 100.
     */
    private Object unprocessedCell(ConsumerInfo consumer) {
        long pending = consumer.numPending();
        if (options.raw() || pending == 0) {
            return countCell(pending);
        }
        double share = Math.floor((double) pending / stream.messages() * 100);
        long percent = style.isAscii() ? (long) share : (long) Math.min(100, share);
        return Humanize.commas(pending) + " / " + percent + "%";
    }
}
