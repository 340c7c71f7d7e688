package wavetank.sim.natscli.stream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.stream.ExternalStream;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.core.api.stream.StreamState;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.sim.natscli.format.ApiValueFormatter;
import wavetank.sim.natscli.format.AssetMetadata;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.LeaderReport;
import wavetank.sim.natscli.format.MissingAssetsReport;
import wavetank.sim.natscli.format.PeerListFormatter;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code stream report}: the size and placement of each stream of an account. */
public final class StreamReport {
    /** The sort key of the rows, ascending. Ties are broken by name. */
    public enum Sort {
        BYTES,
        CONSUMERS,
        MESSAGES,
        NAME,
        STORAGE
    }

    /**
     * The command's flags.
     *
     * @param cluster cluster to limit the report to; empty for all
     * @param raw whether to print numbers without separators and units
     * @param leaders whether to append the {@link LeaderReport}
     * @param omitRawApiLevel whether to reproduce a v0.4.0 bug in which raw rows omit the API level and shift the
     *     replicas into its column
     */
    public record Options(Sort sort, String cluster, boolean raw, boolean leaders, boolean omitRawApiLevel) {
        public static final Options DEFAULT = new Options(Sort.BYTES, "", false, false, false);

        public Options sortedBy(Sort sort) {
            return new Options(sort, cluster, raw, leaders, omitRawApiLevel);
        }

        public Options inCluster(String cluster) {
            return new Options(sort, cluster, raw, leaders, omitRawApiLevel);
        }

        public Options withRaw(boolean raw) {
            return new Options(sort, cluster, raw, leaders, omitRawApiLevel);
        }

        public Options withLeaders(boolean leaders) {
            return new Options(sort, cluster, raw, leaders, omitRawApiLevel);
        }

        public Options withOmitRawApiLevel(boolean omitRawApiLevel) {
            return new Options(sort, cluster, raw, leaders, omitRawApiLevel);
        }
    }

    private final List<StreamInfo> streams;
    private final ApiResponse.StreamList list;
    private final Options options;
    private final ReportContext context;
    private final CliStyle style;

    private StreamReport(ApiResponse.StreamList list, Options options, ReportContext context) {
        this.list = list;
        this.streams = streamsOf(list, options);
        this.options = options;
        this.context = context;
        this.style = context.style();
    }

    /**
     * Renders the command's output, starting with the {@link #preamble}. The output ends with a blank line, unless the
     * style is {@link CliStyle#DOCS} or the last table lists missing or offline streams.
     */
    public static String render(ApiResponse.StreamList list, Options options, ReportContext context) {
        String preamble = preamble(context);
        StreamReport report = new StreamReport(list, options, context);
        boolean empty = report.streams.isEmpty()
                && list.missing().isEmpty()
                && list.offline().isEmpty();
        return empty ? preamble + "No Streams defined\n" : preamble + report.renderTables();
    }

    /** Returns the text printed before the streams are requested. */
    static String preamble(ReportContext context) {
        return context.style() == CliStyle.DOCS ? "Obtaining Stream stats\n" : "Obtaining Stream stats\n\n";
    }

    /**
     * Renders the replication graph for {@code --dot}. Returns an empty string if no stream has a mirror or source, in
     * which case the CLI writes no file.
     */
    static String renderDot(ApiResponse.StreamList list, Options options) {
        List<StreamInfo> streams = streamsOf(list, options);
        return streams.stream().anyMatch(StreamReport::hasMirrorOrSources) ? ReplicationGraph.render(streams) : "";
    }

    private static List<StreamInfo> streamsOf(ApiResponse.StreamList list, Options options) {
        List<StreamInfo> streams = new ArrayList<>();
        for (StreamInfo stream : list.streams()) {
            boolean inOtherCluster = !options.cluster().isEmpty()
                    && stream.cluster() != null
                    && !stream.cluster().name().equals(options.cluster());
            if (!inOtherCluster) {
                streams.add(stream);
            }
        }
        streams.sort(comparator(options.sort())
                .thenComparing(stream -> stream.config().name()));
        return streams;
    }

    private static Comparator<StreamInfo> comparator(Sort sort) {
        return switch (sort) {
            case CONSUMERS -> Comparator.comparing(stream -> stream.state().consumerCount());
            case MESSAGES -> Comparator.comparing(stream -> stream.state().messages());
            case NAME -> Comparator.comparing(stream -> stream.config().name());
            case STORAGE ->
                Comparator.comparing(
                        stream -> ApiValueFormatter.format(stream.config().storage()));
            case BYTES -> Comparator.comparing(stream -> stream.state().bytes());
        };
    }

    private String renderTables() {
        String separator = style == CliStyle.DOCS ? "" : "\n";
        StringBuilder out = new StringBuilder(table().render(context)).append(separator);
        if (streams.stream().anyMatch(StreamReport::hasMirrorOrSources)) {
            out.append(replicationTable().render(context)).append(separator);
        }
        if (options.leaders()) {
            LeaderReport leaders = new LeaderReport("Streams");
            streams.forEach(stream -> leaders.add(stream.cluster()));
            if (!leaders.isEmpty()) {
                out.append(leaders.render(context)).append(separator);
            }
        }
        return out.append(MissingAssetsReport.render("Streams", list.missing(), list.offline(), context))
                .toString();
    }

    private TextTable table() {
        TextTable table =
                TextTable.titled(style == CliStyle.DOCS ? "" : "Stream Report").header(header());
        for (StreamInfo stream : streams) {
            table.row(row(stream));
        }
        return table;
    }

    private List<String> header() {
        return switch (style) {
            case DOCS -> List.of("Stream", "Consumers", "Messages", "Bytes", "Storage", "Lost", "Deleted", "Cluster");
            case CLASSIC ->
                List.of("Stream", "Storage", "Consumers", "Messages", "Bytes", "Lost", "Deleted", "Replicas");
            case CLASSIC_UTF8 ->
                List.of(
                        "Stream",
                        "Storage",
                        "Placement",
                        "Consumers",
                        "Messages",
                        "Bytes",
                        "Lost",
                        "Deleted",
                        "Replicas");
            case MODERN ->
                List.of(
                        "Stream",
                        "Storage",
                        "Placement",
                        "Consumers",
                        "Messages",
                        "Bytes",
                        "Lost",
                        "Deleted",
                        "API Level",
                        "Replicas");
        };
    }

    private List<Object> row(StreamInfo stream) {
        String name = stream.config().name();
        String storage = ApiValueFormatter.format(stream.config().storage());
        String placement = ApiValueFormatter.formatPlacement(stream.config());
        Object consumers = formatCount(stream.state().consumerCount());
        Object messages = formatCount(stream.state().messages());
        Object bytes = options.raw()
                ? (Object) stream.state().bytes()
                : Humanize.bytes(stream.state().bytes());
        String lost =
                options.raw() ? formatRawLost(stream.state()) : ModernStreamInfoRenderer.formatLost(stream.state());
        Object deleted = formatCount(stream.state().numDeleted());
        String replicas = PeerListFormatter.render(stream.cluster(), style);
        String level = new AssetMetadata(stream.config().metadata()).requiredLevelOrZero();
        return switch (style) {
            case DOCS -> List.of(name, consumers, messages, bytes, storage, lost, deleted, replicas);
            case CLASSIC -> List.of(name, storage, consumers, messages, bytes, lost, deleted, replicas);
            case CLASSIC_UTF8 -> List.of(name, storage, placement, consumers, messages, bytes, lost, deleted, replicas);
            case MODERN ->
                options.raw() && options.omitRawApiLevel()
                        ? List.of(name, storage, placement, consumers, messages, bytes, lost, deleted, replicas)
                        : List.of(name, storage, placement, consumers, messages, bytes, lost, deleted, level, replicas);
        };
    }

    private static String formatRawLost(StreamState state) {
        return state.lost() == null || state.lost().msgs().isEmpty()
                ? "0"
                : state.lost().msgs().size() + " (" + state.lost().bytes() + ")";
    }

    private Object formatCount(long value) {
        return options.raw() ? (Object) value : Humanize.commas(value);
    }

    private static boolean hasMirrorOrSources(StreamInfo stream) {
        return stream.config().mirror() != null || !stream.config().sources().isEmpty();
    }

    private TextTable replicationTable() {
        TextTable table = TextTable.titled("Replication Report").header(replicationHeader());
        for (StreamInfo stream : streams) {
            if (stream.mirror() != null) {
                table.row(replicationRow(stream, "Mirror", stream.mirror()));
            }
            for (StreamSourceInfo source : stream.sources()) {
                table.row(replicationRow(stream, "Source", source));
            }
        }
        return table;
    }

    private List<String> replicationHeader() {
        return switch (style) {
            case DOCS, CLASSIC -> List.of("Stream", "Kind", "Source Stream", "Active", "Lag", "Error");
            case CLASSIC_UTF8 -> List.of("Stream", "Kind", "API Prefix", "Source Stream", "Active", "Lag", "Error");
            case MODERN ->
                List.of(
                        "Stream",
                        "Kind",
                        "API Prefix",
                        "Source Stream",
                        "Filters and Transforms",
                        "Active",
                        "Lag",
                        "Error");
        };
    }

    private List<Object> replicationRow(StreamInfo stream, String kind, StreamSourceInfo source) {
        String name = stream.config().name();
        ExternalStream external = source.external();
        String prefix = external == null ? "" : external.api();
        Object active = formatActive(source);
        Object lag = formatCount(source.lag());
        String error = source.error() == null ? "" : source.error().toString();
        return switch (style) {
            case DOCS, CLASSIC -> List.of(name, kind, source.name(), active, lag, error);
            case CLASSIC_UTF8 -> List.of(name, kind, prefix, source.name(), active, lag, error);
            case MODERN ->
                List.of(
                        name,
                        kind,
                        prefix,
                        source.name(),
                        kind.equals("Mirror") ? "" : formatFilters(source),
                        active,
                        lag,
                        error);
        };
    }

    private Object formatActive(StreamSourceInfo source) {
        return options.raw()
                ? new TextTable.Cell(Humanize.goDuration(source.activeNanos()), true)
                : Humanize.duration(style, source.activeNanos());
    }

    /** Formats the filters and transforms. As in the real CLI, a transform without a destination ends in "to ". */
    private static String formatFilters(StreamSourceInfo source) {
        List<String> filters = new ArrayList<>();
        if (!source.filterSubject().isEmpty()) {
            filters.add(source.filterSubject() + " untransformed");
        }
        for (SubjectTransform transform : source.subjectTransforms()) {
            filters.add(transform.src() + " to " + transform.dest());
        }
        return String.join(", ", filters);
    }

    /** Returns the streams that this stream copies from: the stream it mirrors, if any, followed by its sources. */
    static List<StreamSource> origins(StreamInfo stream) {
        List<StreamSource> origins = new ArrayList<>();
        if (stream.config().mirror() != null) {
            origins.add(stream.config().mirror());
        }
        origins.addAll(stream.config().sources());
        return origins;
    }
}
