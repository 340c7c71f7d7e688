package wavetank.sim.natscli.server;

import java.util.List;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.SystemClient;

/**
 * Implementations of the {@code server request} commands other than {@code jetstream}. They print each server's raw
 * response on one line.
 */
final class MonitorRequestActions {
    private MonitorRequestActions() {}

    static int health(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        return requestAndPrint(
                session,
                "HEALTHZ",
                new MonitorOptions.Healthz(
                        false,
                        args.isTrue("js-enabled"),
                        args.isTrue("server-only"),
                        false,
                        args.string("account"),
                        args.string("stream"),
                        args.string("consumer"),
                        args.isTrue("details")),
                expectedResponses(args));
    }

    static int raft(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        return requestAndPrint(
                session, "RAFTZ", new MonitorOptions.Raftz(args.string("account"), args.string("group")), 0);
    }

    static int variables(CliSession session) throws CommandException {
        return requestAndPrint(session, "VARZ", new MonitorOptions.Varz(), expectedResponses(session.args()));
    }

    static int accounts(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        return requestAndPrint(
                session, "ACCOUNTZ", new MonitorOptions.Accountz(args.string("account")), expectedResponses(args));
    }

    static int connections(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        boolean withSubscriptions = args.isTrue("subscriptions");
        MonitorOptions options = new MonitorOptions.Connz(
                args.string("sort"),
                true,
                withSubscriptions,
                withSubscriptions,
                (int) args.number("offset"),
                (int) args.number("limit"),
                args.number("filter-cid"),
                "",
                List.of("open", "closed", "all").indexOf(args.string("filter-state")),
                args.string("filter-user"),
                args.string("filter-account"),
                args.string("filter-subject"));
        for (CliConnection.Message reply : requestAll(session, "CONNZ", options, expectedResponses(args))) {
            boolean empty = SystemClient.parseMonitorResponse(reply).data() instanceof ConnectionList list
                    && list.entries().isEmpty();
            if (!args.isTrue("filter-empty") || !empty) {
                session.printLine(reply.payload().text());
            }
        }
        return 0;
    }

    static int routes(CliSession session) throws CommandException {
        boolean withSubscriptions = session.args().isTrue("subscriptions");
        return requestAndPrint(
                session,
                "ROUTEZ",
                new MonitorOptions.Routez(withSubscriptions, withSubscriptions),
                expectedResponses(session.args()));
    }

    static int gateways(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String account = args.string("filter-account");
        boolean withSubscriptions = !account.isEmpty() && args.isTrue("subscriptions");
        MonitorOptions options = new MonitorOptions.Gatewayz(
                args.argument("filter-name"),
                args.isTrue("accounts") || !account.isEmpty(),
                account,
                withSubscriptions,
                withSubscriptions);
        return requestAndPrint(session, "GATEWAYZ", options, expectedResponses(args));
    }

    static int leafnodes(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        return requestAndPrint(
                session, "LEAFZ", new MonitorOptions.Leafz(args.isTrue("subscriptions"), ""), expectedResponses(args));
    }

    static int subscriptions(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        MonitorOptions options = new MonitorOptions.Subsz(
                (int) args.number("offset"),
                (int) args.number("limit"),
                args.isTrue("detail"),
                args.string("filter-account"),
                args.string("filter-subject"));
        return requestAndPrint(session, "SUBSZ", options, expectedResponses(args));
    }

    static int queues(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        return requestAndPrint(
                session, "IPQUEUESZ", new MonitorOptions.Ipqueuesz(args.isTrue("all"), args.string("filter")), 0);
    }

    /** Disconnects a client from one server and prints the response as indented JSON. */
    static int kick(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        session.connection();
        ApiRequest request =
                new ApiRequest.Monitor(new MonitorOptions.Kick(args.numberArgument("client")), EventFilter.ALL);
        String subject = "$SYS.REQ.SERVER." + args.argument("server") + ".KICK";
        List<CliConnection.Message> replies =
                new SystemClient(session).requestAll(subject, RequestWriter.write(request), 1);
        if (replies.isEmpty()) {
            throw CommandException.of("no responses received");
        }
        for (CliConnection.Message reply : replies) {
            session.printLine(GoText.indent(reply.payload().text()));
        }
        return 0;
    }

    private static int expectedResponses(ParsedArgs args) {
        return (int) args.numberArgument("wait");
    }

    private static int requestAndPrint(CliSession session, String endpoint, MonitorOptions options, int responseCount)
            throws CommandException {
        for (CliConnection.Message reply : requestAll(session, endpoint, options, responseCount)) {
            session.printLine(reply.payload().text());
        }
        return 0;
    }

    /**
     * Sends a monitoring request and collects the responses.
     *
     * @param responseCount number of responses to wait for, or 0 for one from each active server; ignored if the flags
     *     select a single server
     */
    private static List<CliConnection.Message> requestAll(
            CliSession session, String endpoint, MonitorOptions options, int responseCount) throws CommandException {
        ParsedArgs args = session.args();
        session.connection();
        SystemClient api = new SystemClient(session);
        boolean singleServer =
                !args.string("name").isEmpty() || !args.string("host").isEmpty();
        int expected = singleServer ? 1 : responseCount == 0 ? api.activeServers() : responseCount;
        ApiRequest request = new ApiRequest.Monitor(options, JszRequestAction.serverFilter(args));
        return api.requestAll(SystemClient.PING + "." + endpoint, RequestWriter.write(request), expected);
    }
}
