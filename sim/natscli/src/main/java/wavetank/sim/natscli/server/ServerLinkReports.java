package wavetank.sim.natscli.server;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.GatewayList;
import wavetank.core.api.monitor.RouteList;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.sim.gocompat.GoDuration;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.RowSorter;
import wavetank.sim.natscli.format.TextTable;

/**
 * Output of {@code server report routes} and {@code server report gateways}. A name is left blank if it is the same as
 * in the previous row.
 */
final class ServerLinkReports {
    /** One server's routes. */
    record Routes(ServerInfo server, RouteList routes) {}

    /** One server's gateways. */
    record Gateways(ServerInfo server, GatewayList gateways) {}

    private record RouteRow(ServerInfo server, RouteList.Route route) {}

    private static final int MAX_ACCOUNT_LENGTH = 23;
    private static final long SLOW_ROUTE_NANOS = 100_000_000;
    private static final long SLOW_GATEWAY_NANOS = 300_000_000;

    private ServerLinkReports() {}

    // ---- routes

    /**
     * Renders the route table and a blank line.
     *
     * @param sort value of {@code --sort}, or empty
     */
    static String renderRoutes(List<Routes> responses, String sort, boolean reverse, ReportContext context) {
        List<RouteRow> rows = new ArrayList<>();
        for (Routes response : responses) {
            response.routes().routes().forEach(route -> rows.add(new RouteRow(response.server(), route)));
        }
        Comparator<RouteRow> order = routeOrder(sort).thenComparing(byServer());
        RowSorter.sort(rows, order, reverse);
        TextTable table = TextTable.titled("Cluster Report")
                .header(
                        "Server",
                        "Cluster",
                        "Name",
                        "Account",
                        "Address",
                        "ID",
                        "Uptime",
                        "RTT",
                        "Subs",
                        "Bytes In",
                        "Bytes Out");
        addRoutes(table, rows, context);
        return table.render(context) + "\n";
    }

    private static Comparator<RouteRow> routeOrder(String sort) {
        return switch (sort) {
            case "cluster" -> Comparator.comparing(row -> row.server().cluster());
            case "name" -> Comparator.comparing(row -> row.route().remoteName());
            case "account" -> Comparator.comparing(row -> row.route().account());
            case "subs" -> Comparator.comparingInt(row -> row.route().subscriptions());
            case "in-bytes" -> Comparator.comparingLong(row -> row.route().in().bytes());
            case "out-bytes" ->
                Comparator.comparingLong(row -> row.route().out().bytes());
            default -> Comparator.comparing(row -> row.server().name());
        };
    }

    private static Comparator<RouteRow> byServer() {
        return Comparator.comparing((RouteRow row) -> row.server().name())
                .thenComparing(row -> row.server().cluster())
                .thenComparing(row -> row.route().remoteName())
                .thenComparing(row -> row.route().account());
    }

    private static void addRoutes(TextTable table, List<RouteRow> rows, ReportContext context) {
        SortedSet<String> servers = new TreeSet<>();
        SortedSet<String> clusters = new TreeSet<>();
        String lastServer = "";
        String lastRemote = "";
        long subscriptions = 0;
        long inBytes = 0;
        long outBytes = 0;
        for (RouteRow row : rows) {
            RouteList.Route route = row.route();
            String server = row.server().name();
            boolean sameServer = server.equals(lastServer);
            boolean sameRemote = sameServer && route.remoteName().equals(lastRemote);
            Duration uptime = Duration.between(route.start(), row.server().time());
            table.row(
                    sameServer ? "" : server,
                    sameServer ? "" : row.server().cluster(),
                    sameRemote ? "" : route.remoteName(),
                    abbreviate(route.account()),
                    route.ip() + ":" + route.port(),
                    "rid:" + route.rid(),
                    Humanize.duration(CliStyle.MODERN, uptime.toNanos()),
                    formatRtt(route.rttNanos(), SLOW_ROUTE_NANOS, context),
                    Humanize.commas(route.subscriptions()),
                    Humanize.bytes(route.in().bytes()),
                    Humanize.bytes(route.out().bytes()));
            lastServer = server;
            lastRemote = route.remoteName();
            servers.add(server);
            clusters.add(row.server().cluster());
            subscriptions += route.subscriptions();
            inBytes += route.in().bytes();
            outBytes += route.out().bytes();
        }
        table.footer(
                Humanize.commas(servers.size()),
                Humanize.commas(clusters.size()),
                "",
                "",
                Humanize.commas(rows.size()),
                "",
                "",
                "",
                Humanize.commas(subscriptions),
                Humanize.bytes(inBytes),
                Humanize.bytes(outBytes));
    }

    /** Formats a round-trip time, in red if it is slow and color is enabled. */
    private static String formatRtt(long nanos, long slowThresholdNanos, ReportContext context) {
        String text = Humanize.duration(CliStyle.MODERN, nanos);
        return nanos >= slowThresholdNanos && context.color() ? "\u001b[31m" + text + "\u001b[0m" : text;
    }

    private static String abbreviate(String account) {
        return account.length() > MAX_ACCOUNT_LENGTH
                ? account.substring(0, 10) + "..." + account.substring(account.length() - 10)
                : account;
    }

    // ---- gateways

    /**
     * Renders the gateway table and a blank line.
     *
     * @param sort {@code server} or {@code cluster}
     */
    static String renderGateways(List<Gateways> responses, String sort, boolean reverse, ReportContext context) {
        Comparator<Gateways> byName =
                Comparator.comparing(response -> response.server().name());
        Comparator<Gateways> byCluster =
                Comparator.comparing(response -> response.server().cluster());
        Comparator<Gateways> order =
                sort.equals("cluster") ? byCluster.thenComparing(byName) : byName.thenComparing(byCluster);
        List<Gateways> sorted = new ArrayList<>(responses);
        RowSorter.sort(sorted, order, reverse);
        TextTable table = TextTable.titled("Super Cluster Report")
                .header("Server", "Name", "Port", "Kind", "Connection", "ID", "Uptime", "RTT", "Bytes", "Accounts");
        SortedSet<String> clusters = new TreeSet<>();
        int connections = 0;
        long bytes = 0;
        for (Gateways response : sorted) {
            GatewayList list = response.gateways();
            clusters.add(response.server().cluster());
            table.row(response.server().name(), response.server().cluster(), list.port(), "", "", "", "", "", "", "");
            String kind = "Inbound";
            for (String cluster : list.inbound().keySet()) {
                for (GatewayList.Remote remote : list.inbound().getOrDefault(cluster, List.of())) {
                    long received = remote.connection().in().bytes();
                    addGatewayRow(table, true, kind, cluster, remote, received, context);
                    kind = "";
                    connections++;
                    bytes += received;
                }
            }
            kind = "Outbound";
            for (String cluster : list.outbound().keySet()) {
                GatewayList.Remote remote = list.outbound().get(cluster);
                long sent = remote.connection().out().bytes();
                addGatewayRow(table, false, kind, cluster, remote, sent, context);
                kind = "";
                connections++;
                bytes += sent;
            }
        }
        table.footer(
                Humanize.commas(responses.size()),
                clusters.size(),
                "",
                "",
                Humanize.commas(connections),
                "",
                "",
                "",
                Humanize.bytes(bytes),
                "");
        return table.render(context) + "\n";
    }

    private static void addGatewayRow(
            TextTable table,
            boolean inbound,
            String kind,
            String cluster,
            GatewayList.Remote remote,
            long bytes,
            ReportContext context) {
        ConnectionList.Entry connection = remote.connection();
        table.row(
                "",
                "",
                "",
                kind,
                cluster + " " + connection.ip() + ":" + connection.port(),
                "gid:" + connection.cid(),
                inbound
                        ? Humanize.duration(CliStyle.MODERN, connection.uptimeNanos())
                        : GoDuration.formatUptime(connection.uptimeNanos()),
                formatRtt(connection.rttNanos(), SLOW_GATEWAY_NANOS, context),
                Humanize.bytes(bytes),
                Humanize.commas(remote.accounts().size()));
    }
}
