package wavetank.sim.natscli.server;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.JszOptions;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.SystemClient;

/** Implementations of {@code server report jetstream}, {@code server list} and {@code server ping}. */
final class ServerReportActions {
    private static final int ACCOUNT_LIMIT = 10_000;
    private static final long NANOS_PER_MICRO = 1_000;

    /** Response fields that the real CLI does not decode and therefore omits from its JSON output. */
    private static final Pattern OMITTED_FIELDS = Pattern.compile(",\"(sent_to|received_from)_clients\":\\{[^}]*}");

    private ServerReportActions() {}

    static int jetStream(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        session.connection();
        MonitorReportActions.rejectWatchFlag(args);
        List<ApiResponse.Jsz> replies = SystemClient.parseJsz(new SystemClient(session)
                .jsz(jszOptions(args.string("account")), serverFilter(args), (int) args.numberArgument("limit")));
        if (replies.isEmpty()) {
            throw CommandException.of(session.isModern() ? SystemClient.NO_RESULTS : "no responses received");
        }
        boolean filtered = !args.string("host").isEmpty()
                || !args.string("cluster").isEmpty()
                || !args.strings("tags").isEmpty();
        JetStreamReport.Options options = new JetStreamReport.Options(
                args.string("account"),
                parseJetStreamSort(args.string("sort")),
                args.isTrue("compact"),
                args.isTrue("leaders"),
                args.isTrue("reverse"),
                filtered);
        session.print(JetStreamReport.render(replies, options, session.reportContext()));
        return 0;
    }

    private static JszOptions jszOptions(String account) {
        boolean singleAccount = !account.isEmpty();
        return new JszOptions(
                account,
                false,
                singleAccount,
                singleAccount,
                false,
                false,
                false,
                0,
                singleAccount ? ACCOUNT_LIMIT : 0,
                true,
                false);
    }

    private static EventFilter serverFilter(ParsedArgs args) {
        return new EventFilter(
                args.string("host"),
                args.string("cluster"),
                "",
                true,
                List.copyOf(args.strings("tags")),
                args.string("js-domain"));
    }

    private static JetStreamReport.Sort parseJetStreamSort(String name) {
        return switch (name) {
            case "name" -> JetStreamReport.Sort.NAME;
            case "streams" -> JetStreamReport.Sort.STREAMS;
            case "consumers" -> JetStreamReport.Sort.CONSUMERS;
            case "msgs" -> JetStreamReport.Sort.MESSAGES;
            case "mbytes", "bytes" -> JetStreamReport.Sort.BYTES;
            case "mem" -> JetStreamReport.Sort.MEMORY;
            case "file", "store" -> JetStreamReport.Sort.FILE;
            case "api" -> JetStreamReport.Sort.API;
            case "err" -> JetStreamReport.Sort.ERRORS;
            default -> JetStreamReport.Sort.CLUSTER;
        };
    }

    // ---- server list

    static int list(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        session.connection();
        List<CliConnection.Message> replies;
        try {
            replies = new SystemClient(session).ping((int) args.numberArgument("expect"));
        } catch (CommandException ignored) {
            replies = List.of();
        }
        if (replies.isEmpty()) {
            throw CommandException.of(SystemClient.NO_RESULTS);
        }
        if (args.isTrue("json")) {
            String jsonArray = replies.stream()
                    .map(reply -> OMITTED_FIELDS.matcher(reply.payload().text()).replaceAll(""))
                    .collect(Collectors.joining(",", "[", "]"));
            session.printLine(GoText.indent(jsonArray));
            return 0;
        }
        ServerListReport.Options options = new ServerListReport.Options(
                parseListSort(args.string("sort")), args.isTrue("reverse"), args.isTrue("compact"));
        session.print(ServerListReport.render(parseReplies(replies), options, session.reportContext()));
        return 0;
    }

    private static List<PingReply> parseReplies(List<CliConnection.Message> replies) throws CommandException {
        List<PingReply> parsed = new ArrayList<>();
        for (CliConnection.Message reply : replies) {
            parsed.add(new PingReply(SystemClient.parseStatsz(reply), reply.elapsedMicros() * NANOS_PER_MICRO));
        }
        return parsed;
    }

    private static ServerListReport.Sort parseListSort(String name) {
        return switch (name) {
            case "name" -> ServerListReport.Sort.NAME;
            case "cluster" -> ServerListReport.Sort.CLUSTER;
            case "conns", "conn" -> ServerListReport.Sort.CONNECTIONS;
            case "subs", "sub" -> ServerListReport.Sort.SUBSCRIPTIONS;
            case "routes", "route" -> ServerListReport.Sort.ROUTES;
            case "gw" -> ServerListReport.Sort.GATEWAYS;
            case "mem" -> ServerListReport.Sort.MEMORY;
            case "cpu" -> ServerListReport.Sort.CPU;
            case "slow" -> ServerListReport.Sort.SLOW;
            case "uptime" -> ServerListReport.Sort.UPTIME;
            default -> ServerListReport.Sort.RTT;
        };
    }

    // ---- server ping

    /**
     * Pings all servers. Waits until the timeout if fewer servers respond than expected. Without the {@code expect}
     * argument, it expects the number of active servers that the first response reports.
     */
    static int ping(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        CliConnection connection = session.connection();
        Instant start = connection.now();
        long timeoutMicros = session.timeoutMicros();
        int expectArgument = (int) args.numberArgument("expect");
        List<CliConnection.Message> responses = connection.requestMany(
                SystemClient.PING,
                Headers.NONE,
                Payload.EMPTY,
                new CliConnection.ResponseLimits(
                        expectArgument, timeoutMicros, expectArgument == 0 ? SystemClient.MAX_RESPONSE_GAP_MICROS : 0));
        if (responses.isEmpty() && connection.microsSince(start) < timeoutMicros) {
            session.printLine("503 status from $SYS.REQ.SERVER.PING, ensure a system account is used with appropriate "
                    + "permissions");
            return 1;
        }
        List<PingReply> replies = parseReplies(responses);
        int expectedServers = expectArgument > 0 || replies.isEmpty()
                ? expectArgument
                : replies.get(0).statsz().stats().activeServers();
        replies.forEach(reply -> session.print(ServerPingReport.renderReply(reply, args.isTrue("id"))));
        long remainingMicros = timeoutMicros - connection.microsSince(start);
        if (replies.size() < expectedServers && remainingMicros > 0) {
            connection.sleep(remainingMicros);
        }
        session.print(ServerPingReport.renderSummary(replies, expectedServers, args.isTrue("graph")));
        return 0;
    }
}
