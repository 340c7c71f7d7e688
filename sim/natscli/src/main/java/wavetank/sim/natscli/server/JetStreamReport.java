package wavetank.sim.natscli.server;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.monitor.AccountDetail;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.core.api.monitor.StreamDetail;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.LeaderReport;
import wavetank.sim.natscli.format.PeerListFormatter;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code server report jetstream}: the JetStream usage of each server, and the meta group. */
public final class JetStreamReport {
    /** The sort key of the rows, ascending. */
    public enum Sort {
        CLUSTER,
        NAME,
        STREAMS,
        CONSUMERS,
        MESSAGES,
        BYTES,
        MEMORY,
        FILE,
        API,
        ERRORS
    }

    /**
     * The command's flags.
     *
     * @param account account whose usage is shown; empty for the server totals
     * @param compact whether to strip the common suffix of the server names
     * @param leaders whether to append the leader reports ({@link CliStyle#MODERN} only)
     * @param reverse whether to reverse the order ({@code -R})
     * @param filtered whether {@code --host}, {@code --cluster} or {@code --tags} is set; if so, the meta group
     *     table is omitted
     */
    public record Options(
            String account, Sort sort, boolean compact, boolean leaders, boolean reverse, boolean filtered) {
        public static final Options DEFAULT = new Options("", Sort.CLUSTER, true, false, false, false);

        public Options forAccount(String account) {
            return new Options(account, sort, compact, leaders, reverse, filtered);
        }

        public Options sortedBy(Sort sort) {
            return new Options(account, sort, compact, leaders, reverse, filtered);
        }

        public Options withCompact(boolean compact) {
            return new Options(account, sort, compact, leaders, reverse, filtered);
        }

        public Options withLeaders(boolean leaders) {
            return new Options(account, sort, compact, leaders, reverse, filtered);
        }

        public Options withReverse(boolean reverse) {
            return new Options(account, sort, compact, leaders, reverse, filtered);
        }

        public Options withFiltered(boolean filtered) {
            return new Options(account, sort, compact, leaders, reverse, filtered);
        }
    }

    /** The values of one server's row. */
    private record ServerRow(
            ApiResponse.Jsz reply,
            int streams,
            int consumers,
            long messages,
            long bytes,
            JetStreamUsage usage,
            long requests,
            long errors) {
        String name() {
            return reply.server().name();
        }

        String cluster() {
            return reply.server().cluster();
        }

        String domain() {
            return reply.data().config().domain();
        }

        int pending() {
            MetaClusterInfo meta = reply.data().meta();
            return meta == null ? 0 : meta.pending();
        }

        /**
         * Returns whether the server reports itself as the meta leader. During an election, this may be true of no
         * server or of two.
         */
        boolean isMetaLeader() {
            MetaClusterInfo meta = reply.data().meta();
            return meta != null && meta.leader().equals(name());
        }
    }

    private final List<ApiResponse.Jsz> replies;
    private final Options options;
    private final ReportContext context;
    private final CliStyle style;

    private JetStreamReport(List<ApiResponse.Jsz> replies, Options options, ReportContext context) {
        this.replies = replies;
        this.options = options;
        this.context = context;
        this.style = context.style();
    }

    /**
     * Renders the command's output. A blank line follows the summary, except in {@link CliStyle#DOCS}. No blank line
     * follows the meta group table.
     *
     * @param replies the responses in arrival order. With the default sort key, {@link CliStyle#DOCS} keeps this
     *     order, and the classic styles use it to order the servers within a cluster.
     * @throws IllegalArgumentException if there are no responses
     */
    public static String render(List<ApiResponse.Jsz> replies, Options options, ReportContext context) {
        if (replies.isEmpty()) {
            throw new IllegalArgumentException("a JetStream report needs at least one reply");
        }
        return new JetStreamReport(replies, options, context).renderTables();
    }

    private String renderTables() {
        List<ServerRow> servers = new ArrayList<>();
        for (ApiResponse.Jsz reply : replies) {
            servers.add(toRow(reply));
        }
        servers = sorted(servers);
        StringBuilder out = new StringBuilder(summaryTable(servers).render(context));
        out.append(style == CliStyle.DOCS ? "" : "\n");
        if (!options.filtered()) {
            out.append(renderMetaGroup(servers));
        }
        if (options.leaders() && style.isModern()) {
            out.append(renderLeaderReports(servers));
        }
        return out.toString();
    }

    /** Builds a row. With {@code --account}, the modern style shows that account's usage if the server reported it. */
    private ServerRow toRow(ApiResponse.Jsz reply) {
        JetStreamInfo data = reply.data();
        AccountDetail account = accountOf(data);
        if (account == null) {
            return new ServerRow(
                    reply,
                    data.streams(),
                    data.consumers(),
                    data.messages(),
                    data.bytes(),
                    data.usage(),
                    data.usage().api().total(),
                    data.usage().api().errors());
        }
        int streams = 0;
        int consumers = 0;
        long messages = 0;
        for (StreamDetail stream : streamsOf(account)) {
            streams++;
            consumers += stream.state().consumerCount();
            messages += stream.state().messages();
        }
        JetStreamUsage usage = account.usage();
        return new ServerRow(
                reply,
                streams,
                consumers,
                messages,
                usage.memory() + usage.storage(),
                usage,
                usage.api().total(),
                usage.api().errors());
    }

    private @Nullable AccountDetail accountOf(JetStreamInfo data) {
        if (options.account().isEmpty() || !style.isModern()) {
            return null;
        }
        for (AccountDetail account : data.accountDetails()) {
            if (account.name().equals(options.account()) || account.id().equals(options.account())) {
                return account;
            }
        }
        return null;
    }

    private static List<StreamDetail> streamsOf(AccountDetail account) {
        return account.streams() == null ? List.of() : account.streams();
    }

    private List<ServerRow> sorted(List<ServerRow> servers) {
        List<ServerRow> sorted = new ArrayList<>(servers);
        if (style == CliStyle.DOCS && options.sort() == Sort.CLUSTER) {
            return sorted;
        }
        sorted.sort(comparator());
        if (options.reverse() != (style == CliStyle.CLASSIC)) {
            Collections.reverse(sorted);
        }
        return sorted;
    }

    /**
     * Returns a comparator that sorts in ascending order. The caller reverses the result by default in
     * {@link CliStyle#CLASSIC}, because natscli 0.0.23 inverts the reverse flag.
     */
    private Comparator<ServerRow> comparator() {
        return switch (options.sort()) {
            case NAME -> JetStreamReport::byName;
            case STREAMS -> Comparator.comparing(ServerRow::streams).thenComparing(JetStreamReport::byName);
            case CONSUMERS -> Comparator.comparing(ServerRow::consumers).thenComparing(JetStreamReport::byName);
            case MESSAGES -> Comparator.comparing(ServerRow::messages);
            case BYTES -> Comparator.comparing(ServerRow::bytes);
            case MEMORY -> Comparator.comparing(server -> server.usage().memory());
            case FILE -> Comparator.comparing(server -> server.usage().storage());
            case API -> Comparator.comparing(ServerRow::requests);
            case CLUSTER, ERRORS -> style.isModern() ? JetStreamReport::byClusterAndName : JetStreamReport::byCluster;
        };
    }

    private static int byName(ServerRow a, ServerRow b) {
        return a.name().compareTo(b.name());
    }

    private static int byCluster(ServerRow a, ServerRow b) {
        return a.cluster().compareTo(b.cluster());
    }

    private static int byClusterAndName(ServerRow a, ServerRow b) {
        int order = byCluster(a, b);
        return order == 0 ? byName(a, b) : order;
    }

    private TextTable summaryTable(List<ServerRow> servers) {
        String title = options.account().isEmpty()
                ? "JetStream Summary"
                : "JetStream Summary for Account " + options.account();
        boolean showDomains = style.isModern()
                && servers.stream().anyMatch(server -> !server.domain().isEmpty());
        TextTable table = TextTable.titled(title).header(summaryHeader(showDomains));
        List<String> names = names(servers);
        for (int i = 0; i < servers.size(); i++) {
            ServerRow server = servers.get(i);
            String leaderMark = server.isMetaLeader() ? "*" : "";
            List<Object> row = new ArrayList<>(List.of(names.get(i) + leaderMark, server.cluster()));
            if (showDomains) {
                row.add(server.domain());
            }
            row.addAll(usageCells(server));
            table.row(row);
        }
        return table.footer(totals(servers, showDomains));
    }

    private List<String> summaryHeader(boolean showDomains) {
        List<String> header = new ArrayList<>(List.of("Server", "Cluster"));
        if (showDomains) {
            header.add("Domain");
        }
        header.addAll(List.of("Streams", "Consumers", "Messages", "Bytes", "Memory", "File", "API Req"));
        header.add(style.isModern() ? "Pending" : "API Err");
        return header;
    }

    private List<String> names(List<ServerRow> servers) {
        List<String> names = new ArrayList<>();
        for (ServerRow server : servers) {
            names.add(server.name());
        }
        return options.compact() && !style.isAscii() ? PeerListFormatter.compact(names) : names;
    }

    private List<Object> usageCells(ServerRow server) {
        return usageCells(
                server.streams(),
                server.consumers(),
                server.messages(),
                server.bytes(),
                server.usage().memory(),
                server.usage().storage(),
                server.requests(),
                style.isModern() ? server.pending() : server.errors());
    }

    private List<Object> totals(List<ServerRow> servers, boolean showDomains) {
        long[] sums = new long[8];
        for (ServerRow server : servers) {
            sums[0] += server.streams();
            sums[1] += server.consumers();
            sums[2] += server.messages();
            sums[3] += server.bytes();
            sums[4] += server.usage().memory();
            sums[5] += server.usage().storage();
            sums[6] += server.requests();
            sums[7] += style.isModern() ? server.pending() : server.errors();
        }
        List<Object> footer = new ArrayList<>(Collections.nCopies(showDomains ? 3 : 2, ""));
        footer.addAll(usageCells(sums));
        return footer;
    }

    /**
     * Formats the streams, consumers, messages, bytes, memory, file and API request cells, then the last cell: Pending
     * (a numeric cell) in the modern style, API Err in the others.
     */
    private List<Object> usageCells(long... numbers) {
        List<Object> cells = new ArrayList<>(List.of(
                Humanize.commas(numbers[0]),
                Humanize.commas(numbers[1]),
                Humanize.commas(numbers[2]),
                Humanize.bytes(numbers[3]),
                Humanize.bytes(numbers[4]),
                Humanize.bytes(numbers[5]),
                Humanize.commas(numbers[6])));
        cells.add(style.isModern() ? (Object) numbers[7] : Humanize.commas(numbers[7]));
        return cells;
    }

    private String renderMetaGroup(List<ServerRow> servers) {
        List<String> tables = new ArrayList<>();
        int metaGroupSize = 0;
        for (ServerRow server : servers) {
            MetaClusterInfo meta = server.reply().data().meta();
            if (meta == null) {
                continue;
            }
            metaGroupSize = Math.max(metaGroupSize, meta.clusterSize());
            if (server.isMetaLeader()) {
                tables.add(MetaGroupTable.render(server.reply(), meta, options.compact(), context));
            }
        }
        if (tables.isEmpty()) {
            return metaGroupSize == 0 ? "" : noLeaderWarning(metaGroupSize, servers.size());
        }
        return String.join("\n", style.isModern() ? tables : tables.subList(0, 1));
    }

    /**
     * Returns the warning about a missing meta leader, or an empty string in styles other than {@link CliStyle#MODERN}.
     */
    private String noLeaderWarning(int metaGroupSize, int responderCount) {
        if (!style.isModern()) {
            return "";
        }
        return "\nWARNING: No cluster meta leader found. The cluster expects " + metaGroupSize + " nodes but only "
                + responderCount + " responded. JetStream operation requires at least " + (metaGroupSize / 2 + 1)
                + " up nodes.\n";
    }

    /**
     * Renders the stream and consumer leader reports. A server that leads at least one stream or consumer appears in
     * both.
     */
    private String renderLeaderReports(List<ServerRow> servers) {
        LeaderReport streams = new LeaderReport("Stream Leaders");
        LeaderReport consumers = new LeaderReport("Consumer Leaders");
        for (ServerRow server : servers) {
            int[] leaderCounts = countLeaders(server);
            if (leaderCounts[0] + leaderCounts[1] > 0) {
                streams.add(server.name(), server.cluster(), leaderCounts[0]);
                consumers.add(server.name(), server.cluster(), leaderCounts[1]);
            }
        }
        if (streams.isEmpty()) {
            return "\nNo JetStream asset leader data reported\n";
        }
        return "\n" + streams.render(context) + "\n" + consumers.render(context) + "\n";
    }

    /**
     * Returns the number of streams and of consumers that a server leads. For a single account, the real CLI counts all
     * consumers of the streams that the server leads, regardless of their own leaders.
     */
    private int[] countLeaders(ServerRow server) {
        JetStreamInfo data = server.reply().data();
        AccountDetail account = accountOf(data);
        if (account == null) {
            return new int[] {data.streamsLeader(), data.consumersLeader()};
        }
        int streams = 0;
        int consumers = 0;
        for (StreamDetail stream : streamsOf(account)) {
            if (stream.cluster() != null && stream.cluster().leader().equals(server.name())) {
                streams++;
                consumers += stream.consumers() == null ? 0 : stream.consumers().size();
            }
        }
        return new int[] {streams, consumers};
    }
}
