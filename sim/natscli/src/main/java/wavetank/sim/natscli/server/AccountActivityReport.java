package wavetank.sim.natscli.server;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.sim.json.natscli.ReportJson.Account;
import wavetank.sim.json.natscli.ServerConnection;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.RowSorter;
import wavetank.sim.natscli.format.TextTable;

/** Output of {@code server report accounts}, {@code server report leafnodes} and {@code account report statistics}. */
final class AccountActivityReport {
    /** One server's statistics for an account. */
    record Statistics(ServerInfo server, MonitorData.AccountStat account) {}

    private AccountActivityReport() {}

    // ---- connections, by account

    /**
     * Groups connections by account.
     *
     * @param sort value of {@code --sort}
     * @param top number of accounts to keep; 0 for all
     */
    static List<Account> groupByAccount(List<ServerConnection> connections, String sort, boolean reverse, int top) {
        Map<String, List<ServerConnection>> byName = new TreeMap<>();
        for (ServerConnection entry : connections) {
            byName.computeIfAbsent(entry.connection().account(), name -> new ArrayList<>())
                    .add(entry);
        }
        List<Account> accounts = new ArrayList<>();
        byName.forEach((name, accountConnections) -> accounts.add(summarize(name, accountConnections)));
        RowSorter.sort(accounts, comparator(sort), reverse);
        if (top <= 0 || top >= accounts.size()) {
            return accounts;
        }
        return reverse ? accounts.subList(0, top) : accounts.subList(accounts.size() - top, accounts.size());
    }

    private static Account summarize(String name, List<ServerConnection> connections) {
        long inMessages = 0;
        long outMessages = 0;
        long inBytes = 0;
        long outBytes = 0;
        int subscriptions = 0;
        Map<String, ServerInfo> servers = new LinkedHashMap<>();
        for (ServerConnection entry : connections) {
            inMessages += entry.connection().in().msgs();
            outMessages += entry.connection().out().msgs();
            inBytes += entry.connection().in().bytes();
            outBytes += entry.connection().out().bytes();
            subscriptions += entry.connection().subscriptionList().size();
            servers.putIfAbsent(entry.server().id(), entry.server());
        }
        return new Account(
                name,
                connections,
                inMessages,
                outMessages,
                inBytes,
                outBytes,
                subscriptions,
                List.copyOf(servers.values()));
    }

    private static Comparator<Account> comparator(String sort) {
        return switch (sort) {
            case "in-bytes" -> Comparator.comparingLong(Account::inBytes);
            case "out-bytes" -> Comparator.comparingLong(Account::outBytes);
            case "in-msgs" -> Comparator.comparingLong(Account::inMessages);
            case "out-msgs" -> Comparator.comparingLong(Account::outMessages);
            case "conns" ->
                Comparator.comparingInt(account -> account.connections().size());
            default -> Comparator.comparingInt(Account::subscriptions);
        };
    }

    /** Renders the account table, without a trailing blank line. */
    static String renderOverview(List<Account> accounts, ReportContext context) {
        TextTable table = TextTable.titled(accounts.size() + " Accounts Overview")
                .header("Account", "Connections", "In Msgs", "Out Msgs", "In Bytes", "Out Bytes", "Subs");
        for (Account entry : accounts) {
            table.row(
                    entry.name(),
                    Humanize.commas(entry.connections().size()),
                    Humanize.commas(entry.inMessages()),
                    Humanize.commas(entry.outMessages()),
                    Humanize.bytes(entry.inBytes()),
                    Humanize.bytes(entry.outBytes()),
                    Humanize.commas(entry.subscriptions()));
        }
        return table.render(context);
    }

    // ---- statistics, by server

    /**
     * Renders the statistics table and a blank line.
     *
     * @param responderCount number of servers that responded, including those without the account, which have no row
     */
    static String renderStatistics(int responderCount, List<Statistics> servers, ReportContext context) {
        TextTable table = TextTable.titled("Server Statistics")
                .header(
                        "Server",
                        "Cluster",
                        "Version",
                        "Tags",
                        "Connections",
                        "Subscriptions",
                        "Leafnodes",
                        "Sent Bytes",
                        "Sent Messages",
                        "Received Bytes",
                        "Received Messages",
                        "Slow Consumers");
        for (Statistics entry : servers) {
            ServerInfo server = entry.server();
            MonitorData.AccountStat stat = entry.account();
            table.row(
                    server.host(),
                    server.cluster(),
                    server.version(),
                    String.join(", ", server.tags()),
                    Humanize.commas(stat.connections()),
                    Humanize.commas(stat.subscriptions()),
                    Humanize.commas(stat.leafNodes()),
                    Humanize.bytes(stat.sent().all().bytes()),
                    Humanize.commas(stat.sent().all().msgs()),
                    Humanize.bytes(stat.received().all().bytes()),
                    Humanize.commas(stat.received().all().msgs()),
                    Humanize.commas(stat.slowConsumers()));
        }
        addTotals(table, responderCount, servers);
        return table.render(context) + "\n";
    }

    /**
     * Adds the footer. Like the real CLI, it omits the subscription total, which shifts the later totals one column to
     * the left.
     */
    private static void addTotals(TextTable table, int responderCount, List<Statistics> servers) {
        long connections = 0;
        long leafNodes = 0;
        long sentBytes = 0;
        long sentMessages = 0;
        long receivedBytes = 0;
        long receivedMessages = 0;
        long slowConsumers = 0;
        for (Statistics entry : servers) {
            MonitorData.AccountStat stat = entry.account();
            connections += stat.connections();
            leafNodes += stat.leafNodes();
            sentBytes += stat.sent().all().bytes();
            sentMessages += stat.sent().all().msgs();
            receivedBytes += stat.received().all().bytes();
            receivedMessages += stat.received().all().msgs();
            slowConsumers += stat.slowConsumers();
        }
        table.footer(
                responderCount,
                "",
                "",
                "",
                Humanize.commas(connections),
                Humanize.commas(leafNodes),
                Humanize.bytes(sentBytes),
                Humanize.commas(sentMessages),
                Humanize.bytes(receivedBytes),
                Humanize.commas(receivedMessages),
                Humanize.commas(slowConsumers));
    }

    // ---- leaf nodes

    /** Renders an empty table and a blank line, because the simulator has no leaf nodes. */
    static String renderLeafNodes(ReportContext context) {
        return TextTable.titled("Leafnode Report")
                        .header(
                                "Server",
                                "Name",
                                "Account",
                                "Address",
                                "RTT",
                                "Msgs In",
                                "Msgs Out",
                                "Bytes In",
                                "Bytes Out",
                                "Subs",
                                "Compressed",
                                "Spoke")
                        .render(context)
                + "\n";
    }
}
