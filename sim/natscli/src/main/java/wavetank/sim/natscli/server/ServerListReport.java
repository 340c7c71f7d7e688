package wavetank.sim.natscli.server;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import wavetank.core.api.monitor.GatewayStat;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.monitor.ServerStats;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.PeerListFormatter;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code server list}: the servers that responded to a ping, and their clusters. */
public final class ServerListReport {
    /**
     * The sort key of the rows. Names, clusters and round-trip times sort ascending; the other keys sort descending.
     */
    public enum Sort {
        NAME,
        CLUSTER,
        CONNECTIONS,
        SUBSCRIPTIONS,
        ROUTES,
        GATEWAYS,
        MEMORY,
        CPU,
        SLOW,
        UPTIME,
        RTT
    }

    /**
     * The command's flags.
     *
     * @param reverse whether to reverse the order ({@code -R})
     * @param compact whether to strip the common suffix of the names and of the hosts
     */
    public record Options(Sort sort, boolean reverse, boolean compact) {
        public static final Options DEFAULT = new Options(Sort.RTT, false, true);
    }

    private static final class ClusterTotals {
        private final String name;
        private int nodes;
        private int outgoingGateways;
        private int incomingGateways;
        private int connections;

        ClusterTotals(String name) {
            this.name = name;
        }

        void add(ServerStats stats) {
            nodes++;
            outgoingGateways += stats.gateways().size();
            for (GatewayStat gateway : stats.gateways()) {
                incomingGateways += gateway.inboundConnections();
            }
            connections += stats.connections();
        }
    }

    private static final String MISMATCH_MARK = "X";

    private final List<PingReply> replies;
    private final Options options;
    private final CliStyle style;

    private ServerListReport(List<PingReply> replies, Options options, CliStyle style) {
        this.options = options;
        this.style = style;
        this.replies = new ArrayList<>(replies);
        if (options.sort() == Sort.ROUTES) {
            Collections.reverse(this.replies);
        }
        this.replies.sort(reverseOrderComparator(options.sort()));
        if (!isReversed()) {
            Collections.reverse(this.replies);
        }
    }

    /** Renders the server table and, if there are clusters, a blank line and the cluster table. */
    public static String render(List<PingReply> replies, Options options, ReportContext context) {
        ServerListReport list = new ServerListReport(replies, options, context.style());
        String servers = list.serverTable().render(context);
        List<ClusterTotals> clusters = list.clusters();
        return clusters.isEmpty()
                ? servers
                : servers + "\n" + list.clusterTable(clusters).render(context);
    }

    /**
     * Returns whether the order is reversed. In the ASCII styles (natscli 0.0.23 and earlier), {@code -R} has the
     * opposite effect.
     */
    private boolean isReversed() {
        return options.reverse() != style.isAscii();
    }

    /**
     * Returns a comparator for the reverse of the default order. Like the real CLI, the constructor sorts with it and
     * then reverses the list. Servers with equal keys therefore appear in reverse arrival order, except when sorting by
     * route count, where they keep their arrival order.
     */
    private static Comparator<PingReply> reverseOrderComparator(Sort sort) {
        return switch (sort) {
            case NAME ->
                Comparator.comparing((PingReply reply) -> server(reply).name()).reversed();
            case CLUSTER ->
                Comparator.comparing((PingReply reply) -> server(reply).cluster())
                        .reversed();
            case RTT -> Comparator.comparing(PingReply::rttNanos).reversed();
            case CONNECTIONS -> Comparator.comparing(reply -> stats(reply).connections());
            case SUBSCRIPTIONS -> Comparator.comparing(reply -> stats(reply).subscriptions());
            case ROUTES -> Comparator.comparing(reply -> stats(reply).routes().size());
            case GATEWAYS ->
                Comparator.comparing(reply -> stats(reply).gateways().size());
            case MEMORY -> Comparator.comparing(reply -> stats(reply).mem());
            case CPU -> Comparator.comparing(reply -> stats(reply).cpu());
            case SLOW -> Comparator.comparing(reply -> stats(reply).slowConsumers());
            case UPTIME -> Comparator.comparing(ServerListReport::uptimeNanos);
        };
    }

    private TextTable serverTable() {
        TextTable table = TextTable.titled("Server Overview").header(header());
        List<String> names = new ArrayList<>();
        List<String> hosts = new ArrayList<>();
        for (PingReply reply : replies) {
            names.add(server(reply).name());
            hosts.add(server(reply).host());
        }
        if (options.compact() && !style.isAscii()) {
            names = PeerListFormatter.compact(names);
            hosts = PeerListFormatter.compact(hosts);
        }
        for (int i = 0; i < replies.size(); i++) {
            table.row(row(replies.get(i), names.get(i), hosts.get(i)));
        }
        return table.footer(footer());
    }

    private List<String> header() {
        return style.isAscii()
                ? List.of(
                        "Name", "Cluster", "IP", "Version", "JS", "Conns", "Subs", "Routes", "GWs", "Mem", "CPU",
                        "Slow", "Uptime", "RTT")
                : List.of(
                        "Name", "Cluster", "Host", "Version", "JS", "Conns", "Subs", "Routes", "GWs", "Mem", "CPU %",
                        "Cores", "Slow", "Uptime", "RTT");
    }

    private List<Object> row(PingReply reply, String name, String host) {
        ServerInfo server = server(reply);
        ServerStats stats = stats(reply);
        List<Object> row = new ArrayList<>(List.of(
                name,
                server.cluster(),
                host,
                server.version(),
                formatJetStream(server),
                formatCount(stats.connections()),
                formatCount(stats.subscriptions()),
                stats.routes().size(),
                stats.gateways().size(),
                Humanize.bytes(stats.mem()),
                Humanize.fixedDecimals(stats.cpu(), style.isAscii() ? 1 : 0)));
        if (!style.isAscii()) {
            row.add(stats.cores());
        }
        row.add(formatCount(stats.slowConsumers()));
        row.add(Humanize.duration(style, uptimeNanos(reply)));
        row.add(formatRtt(reply.rttNanos()));
        return row;
    }

    private static String formatJetStream(ServerInfo server) {
        if (!server.jetStream()) {
            return "no";
        }
        return server.domain().isEmpty() ? "yes" : server.domain();
    }

    /** Formats a round-trip time as a Go duration, rounded to milliseconds except in the ASCII styles. */
    private String formatRtt(long nanos) {
        return Humanize.goDuration(style.isAscii() ? nanos : (nanos + 500_000) / 1_000_000 * 1_000_000);
    }

    private String formatCount(long value) {
        return style.isAscii() ? Long.toString(value) : Humanize.commas(value);
    }

    private List<Object> footer() {
        int jetStreamServers = 0;
        int connections = 0;
        long subscriptions = 0;
        long memory = 0;
        long slowConsumers = 0;
        for (PingReply reply : replies) {
            jetStreamServers += server(reply).jetStream() ? 1 : 0;
            connections += stats(reply).connections();
            subscriptions += stats(reply).subscriptions();
            memory += stats(reply).mem();
            slowConsumers += stats(reply).slowConsumers();
        }
        int clusters = clusters().size();
        List<Object> footer = new ArrayList<>(List.of(
                "",
                style.isAscii() ? clusters + " Clusters" : Humanize.commas(clusters),
                style.isAscii() ? replies.size() + " Servers" : Humanize.commas(replies.size()),
                versionsDiffer() ? MISMATCH_MARK : "",
                formatCount(jetStreamServers),
                formatCount(connections),
                formatCount(subscriptions),
                routesDiffer() ? MISMATCH_MARK : "",
                gatewaysDiffer() ? MISMATCH_MARK : "",
                Humanize.bytes(memory),
                ""));
        if (!style.isAscii()) {
            footer.add("");
        }
        footer.addAll(List.of(formatCount(slowConsumers), "", ""));
        return footer;
    }

    private boolean versionsDiffer() {
        TreeSet<String> versions = new TreeSet<>();
        replies.forEach(reply -> versions.add(server(reply).version()));
        return versions.size() > 1;
    }

    /** Returns whether two servers of the same cluster have different route counts. */
    private boolean routesDiffer() {
        Map<String, Integer> routes = new TreeMap<>();
        boolean differ = false;
        for (PingReply reply : replies) {
            int count = stats(reply).routes().size();
            Integer previous = routes.put(server(reply).cluster(), count);
            differ |= previous != null && previous != count;
        }
        return differ;
    }

    private boolean gatewaysDiffer() {
        TreeSet<Integer> gateways = new TreeSet<>();
        replies.forEach(reply -> gateways.add(stats(reply).gateways().size()));
        return gateways.size() > 1;
    }

    /** Returns the clusters sorted by connection count and name, independently of the server order. */
    private List<ClusterTotals> clusters() {
        Map<String, ClusterTotals> clusters = new TreeMap<>();
        for (PingReply reply : replies) {
            if (!server(reply).cluster().isEmpty()) {
                clusters.computeIfAbsent(server(reply).cluster(), ClusterTotals::new)
                        .add(stats(reply));
            }
        }
        List<ClusterTotals> sorted = new ArrayList<>(clusters.values());
        sorted.sort(Comparator.comparing((ClusterTotals cluster) -> cluster.connections)
                .thenComparing(cluster -> cluster.name));
        if (style.isAscii()) {
            Collections.reverse(sorted);
        }
        return sorted;
    }

    private TextTable clusterTable(List<ClusterTotals> clusters) {
        TextTable table = TextTable.titled("Cluster Overview")
                .header("Cluster", "Node Count", "Outgoing Gateways", "Incoming Gateways", "Connections");
        int nodes = 0;
        int outgoingGateways = 0;
        int incomingGateways = 0;
        int connections = 0;
        for (ClusterTotals cluster : clusters) {
            table.row(
                    cluster.name,
                    cluster.nodes,
                    cluster.outgoingGateways,
                    cluster.incomingGateways,
                    cluster.connections);
            nodes += cluster.nodes;
            outgoingGateways += cluster.outgoingGateways;
            incomingGateways += cluster.incomingGateways;
            connections += cluster.connections;
        }
        return table.footer("", nodes, outgoingGateways, incomingGateways, connections);
    }

    private static ServerInfo server(PingReply reply) {
        return reply.statsz().server();
    }

    private static ServerStats stats(PingReply reply) {
        return reply.statsz().stats();
    }

    private static long uptimeNanos(PingReply reply) {
        return Humanize.nanosBetween(stats(reply).start(), server(reply).time());
    }
}
