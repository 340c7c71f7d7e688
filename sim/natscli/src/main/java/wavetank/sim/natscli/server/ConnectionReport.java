package wavetank.sim.natscli.server;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.sim.gocompat.GoDuration;
import wavetank.sim.json.natscli.ServerConnection;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.RowSorter;
import wavetank.sim.natscli.format.TextTable;

/**
 * Output of {@code server report connections} and {@code account report connections}: the client connections, then
 * their count per server.
 */
final class ConnectionReport {
    private record ServerCount(ServerInfo server, int connections) {}

    private static final int MAX_NAME_LENGTH = 40;
    private static final int MAX_ACCOUNT_LENGTH = 46;

    private ConnectionReport() {}

    /**
     * Renders both tables.
     *
     * @param sort value of {@code --sort}
     * @param top number of rows to show; 0 for all
     * @param showReasons whether to add a column with the close reason
     */
    static String render(
            List<ServerConnection> rows,
            String sort,
            boolean reverse,
            int top,
            boolean showReasons,
            ReportContext context) {
        List<ServerConnection> sorted = new ArrayList<>(rows);
        RowSorter.sort(sorted, comparator(sort), reverse);
        int rowCount = top > 0 ? Math.min(top, rows.size()) : rows.size();
        TextTable table = TextTable.titled(
                        "Top " + rowCount + " Connections out of " + Humanize.commas(rows.size()) + " by " + sort)
                .header(cells(
                        showReasons,
                        "Reason",
                        "CID",
                        "Name",
                        "Server",
                        "Cluster",
                        "IP",
                        "Account",
                        "Uptime",
                        "In Msgs",
                        "Out Msgs",
                        "In Bytes",
                        "Out Bytes",
                        "Subs"));
        sorted.subList(0, rowCount).forEach(row -> addRow(table, showReasons, row));
        if (rows.size() > 1) {
            addTotals(table, showReasons, rows);
        }
        return table.render(context) + renderPerServer(sorted, context);
    }

    private static Comparator<ServerConnection> comparator(String sort) {
        return switch (sort) {
            case "in-bytes" ->
                Comparator.comparingLong(row -> row.connection().in().bytes());
            case "out-bytes" ->
                Comparator.comparingLong(row -> row.connection().out().bytes());
            case "in-msgs" ->
                Comparator.comparingLong(row -> row.connection().in().msgs());
            case "out-msgs" ->
                Comparator.comparingLong(row -> row.connection().out().msgs());
            case "uptime" ->
                Comparator.comparing((ServerConnection row) -> row.connection().start())
                        .reversed();
            case "cid" -> Comparator.comparingLong(row -> row.connection().cid());
            default ->
                Comparator.comparingInt(
                        row -> row.connection().subscriptionList().size());
        };
    }

    /** Returns the cells of a row, followed by the cell of the Reason column if that column is shown. */
    private static List<String> cells(boolean showReasons, String reasonCell, String... cells) {
        List<String> rowCells = new ArrayList<>(List.of(cells));
        if (showReasons) {
            rowCells.add(reasonCell);
        }
        return rowCells;
    }

    private static void addRow(TextTable table, boolean showReasons, ServerConnection row) {
        ConnectionList.Entry connection = row.connection();
        String name = connection.name().length() > MAX_NAME_LENGTH
                ? connection.name().substring(0, MAX_NAME_LENGTH) + " .."
                : connection.name();
        String account = connection.account().length() > MAX_ACCOUNT_LENGTH
                ? connection.account().substring(0, 12) + " .."
                : connection.account();
        table.row(cells(
                showReasons,
                connection.reason(),
                connection.kind().equals("Client")
                        ? Long.toString(connection.cid())
                        : connection.kind().charAt(0) + Long.toString(connection.cid()),
                name,
                row.server().name(),
                row.server().cluster(),
                connection.ip() + ":" + connection.port(),
                account,
                GoDuration.formatUptime(connection.uptimeNanos()),
                Humanize.commas(connection.in().msgs()),
                Humanize.commas(connection.out().msgs()),
                Humanize.bytes(connection.in().bytes()),
                Humanize.bytes(connection.out().bytes()),
                Humanize.commas(connection.subscriptionList().size())));
    }

    private static void addTotals(TextTable table, boolean showReasons, List<ServerConnection> rows) {
        long inMessages = 0;
        long outMessages = 0;
        long inBytes = 0;
        long outBytes = 0;
        long subscriptions = 0;
        for (ServerConnection row : rows) {
            inMessages += row.connection().in().msgs();
            outMessages += row.connection().out().msgs();
            inBytes += row.connection().in().bytes();
            outBytes += row.connection().out().bytes();
            subscriptions += row.connection().subscriptions();
        }
        table.footer(cells(
                showReasons,
                "",
                "",
                "Totals for " + Humanize.commas(rows.size()) + " connections",
                "",
                "",
                "",
                "",
                "",
                Humanize.commas(inMessages),
                Humanize.commas(outMessages),
                Humanize.bytes(inBytes),
                Humanize.bytes(outBytes),
                Humanize.commas(subscriptions)));
    }

    private static String renderPerServer(List<ServerConnection> rows, ReportContext context) {
        Map<String, ServerCount> counts = new LinkedHashMap<>();
        for (ServerConnection row : rows) {
            ServerCount previousCount = counts.get(row.server().name());
            counts.put(
                    row.server().name(),
                    new ServerCount(row.server(), previousCount == null ? 1 : previousCount.connections() + 1));
        }
        if (counts.isEmpty()) {
            return "";
        }
        List<Map.Entry<String, ServerCount>> sorted = new ArrayList<>(counts.entrySet());
        sorted.sort(Comparator.comparingInt(entry -> entry.getValue().connections()));
        TextTable table = TextTable.titled("Connections per server").header("Server", "Cluster", "Connections");
        for (Map.Entry<String, ServerCount> entry : sorted) {
            table.row(
                    entry.getKey(),
                    entry.getValue().server().cluster(),
                    entry.getValue().connections());
        }
        return "\n" + table.render(context);
    }
}
