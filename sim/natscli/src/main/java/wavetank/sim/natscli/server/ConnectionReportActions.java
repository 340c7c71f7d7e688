package wavetank.sim.natscli.server;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.sim.json.natscli.ReportJson;
import wavetank.sim.json.natscli.ServerConnection;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.SystemClient;
import wavetank.sim.natscli.common.ExpressionBindings;
import wavetank.sim.natscli.expr.ExpressionException;
import wavetank.sim.natscli.expr.FilterExpression;

/** Implementations of the connection and account reports under {@code server report} and {@code account report}. */
public final class ConnectionReportActions {
    private static final int PAGE_SIZE = 1_024;
    private static final List<String> STATES = List.of("open", "closed", "all");
    private static final String NO_RESULTS = "did not get results from any servers";
    private static final String ACCOUNT_STATZ_SUBJECT = "$SYS.REQ.ACCOUNT.PING.STATZ";

    private ConnectionReportActions() {}

    /** Runs {@code server report connections}. */
    static int serverConnections(CliSession session) throws CommandException {
        int expectedResponses = expectedServers(session);
        String filterSource = session.args().string("filter");
        if (filterSource.isEmpty()) {
            return printConnections(
                    session, fetchConnections(session, session.args().string("account"), expectedResponses));
        }
        try {
            FilterExpression filter = FilterExpression.parseAllowingUnknownNames(filterSource);
            Instant now = session.now();
            List<ServerConnection> selected =
                    fetchConnections(session, session.args().string("account"), expectedResponses).stream()
                            .filter(connection -> filter.test(ExpressionBindings.bind(connection), now))
                            .toList();
            return printConnections(session, requireNonEmpty(session, selected));
        } catch (ExpressionException e) {
            // The real CLI also prints the error message twice.
            throw CommandException.of("Invalid expression: " + e.getMessage() + ": " + e.getMessage());
        }
    }

    /**
     * Runs {@code account report connections}. An account user cannot query the number of servers, so this collects
     * responses until no more arrive.
     */
    static int accountConnections(CliSession session) throws CommandException {
        return printConnections(session, fetchConnections(session, "", 0));
    }

    private static int printConnections(CliSession session, List<ServerConnection> connections)
            throws CommandException {
        ParsedArgs args = session.args();
        if (args.isTrue("json")) {
            session.printLine(ReportJson.formatConnections(connections));
            return 0;
        }
        boolean showReasons =
                !args.string("state").isEmpty() && !args.string("state").equals("open");
        session.print("\n"
                + ConnectionReport.render(
                        connections,
                        args.string("sort"),
                        args.isTrue("reverse"),
                        (int) args.number("top"),
                        showReasons,
                        session.reportContext()));
        return 0;
    }

    /** Runs {@code server report accounts}: lists all accounts, or the connections of one. */
    static int accounts(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String accountName = args.argument("account");
        List<ServerConnection> connections = fetchConnections(session, accountName, expectedServers(session));
        List<ReportJson.Account> accounts = AccountActivityReport.groupByAccount(
                connections, args.string("sort"), args.isTrue("reverse"), (int) args.number("top"));
        if (accountName.isEmpty()) {
            session.print(
                    args.isTrue("json")
                            ? ReportJson.formatAccounts(accounts) + "\n"
                            : "\n" + AccountActivityReport.renderOverview(accounts, session.reportContext()));
        } else if (args.isTrue("json")) {
            session.printLine(ReportJson.formatAccount(accounts.get(0)));
        } else {
            printConnections(session, connections);
        }
        return 0;
    }

    private static int expectedServers(CliSession session) throws CommandException {
        MonitorReportActions.rejectWatchFlag(session.args());
        session.connection();
        long limit = session.args().numberArgument("limit");
        return limit > 0 ? (int) limit : new SystemClient(session).activeServers();
    }

    private static List<ServerConnection> fetchConnections(CliSession session, String account, int expectedResponses)
            throws CommandException {
        ParsedArgs args = session.args();
        MonitorOptions options = new MonitorOptions.Connz(
                "",
                true,
                true,
                false,
                0,
                PAGE_SIZE,
                0,
                "",
                Math.max(0, STATES.indexOf(args.string("state"))),
                args.string("username"),
                account,
                args.string("subject"));
        Pattern reasonPattern = compileReasonPattern(args.string("closed-reason"));
        List<ServerConnection> connections = new ArrayList<>();
        for (ApiResponse.Monitor response : requestConnz(session, options, expectedResponses)) {
            if (response.data() instanceof ConnectionList list) {
                list.entries().stream()
                        .filter(entry -> reasonPattern.matcher(entry.reason()).find())
                        .forEach(entry -> connections.add(new ServerConnection(response.server(), entry)));
            }
        }
        return requireNonEmpty(session, connections);
    }

    private static List<ServerConnection> requireNonEmpty(CliSession session, List<ServerConnection> connections)
            throws CommandException {
        if (connections.isEmpty()) {
            if (!session.args().isTrue("json")) {
                session.print("\n");
            }
            throw CommandException.of(NO_RESULTS);
        }
        return connections;
    }

    private static List<ApiResponse.Monitor> requestConnz(
            CliSession session, MonitorOptions options, int expectedResponses) throws CommandException {
        session.connection();
        try {
            return MonitorReportActions.requestAll(session, "CONNZ", options, expectedResponses);
        } catch (CommandException e) {
            throw e.message().endsWith("(0)") ? CommandException.of("invalid response received: " + e.message()) : e;
        }
    }

    private static Pattern compileReasonPattern(String pattern) throws CommandException {
        try {
            return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE);
        } catch (PatternSyntaxException e) {
            throw CommandException.of("bad expression '" + pattern + "': " + e.getDescription());
        }
    }

    /** Runs {@code account report statistics}. */
    public static int statistics(CliSession session) throws CommandException {
        session.connection();
        List<CliConnection.Message> replies =
                new SystemClient(session).requestAll(ACCOUNT_STATZ_SUBJECT, Payload.of("{}"), 0);
        if (replies.isEmpty()) {
            throw CommandException.of(NO_RESULTS);
        }
        List<AccountActivityReport.Statistics> servers = new ArrayList<>();
        for (CliConnection.Message reply : replies) {
            ApiResponse.Monitor response = SystemClient.parseMonitorResponse(reply);
            if (response.data() instanceof MonitorData.AccountStats stats
                    && !stats.accounts().isEmpty()) {
                servers.add(new AccountActivityReport.Statistics(
                        response.server(), stats.accounts().get(0)));
            }
        }
        session.print(AccountActivityReport.renderStatistics(replies.size(), servers, session.reportContext()));
        return 0;
    }

    /** Runs {@code server report leafnodes}. */
    static int leafNodes(CliSession session) throws CommandException {
        MonitorReportActions.requestAll(
                session, "LEAFZ", new MonitorOptions.Leafz(false, session.args().string("account")));
        session.print(AccountActivityReport.renderLeafNodes(session.reportContext()));
        return 0;
    }
}
