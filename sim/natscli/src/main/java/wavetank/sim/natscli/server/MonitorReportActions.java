package wavetank.sim.natscli.server;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.GatewayList;
import wavetank.core.api.monitor.HealthStatus;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.core.api.monitor.RouteList;
import wavetank.core.api.monitor.ServerVariables;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.json.natscli.ReportJson;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.SystemClient;

/**
 * Implementations of {@code server info} and of the {@code server report} commands that are based on monitoring
 * endpoints.
 */
final class MonitorReportActions {
    private static final int SERVER_ID_LENGTH = 56;

    private MonitorReportActions() {}

    // ---- server info

    static int info(CliSession session) throws CommandException {
        String server = session.args().argument("server");
        boolean isId = server.length() == SERVER_ID_LENGTH && server.matches("[A-Z0-9]+");
        SystemClient system = new SystemClient(session);
        ServerVariables variables = isId ? system.varzById(server) : system.varzByName(server);
        session.print(ServerInfoReport.render(variables, session.reportContext()));
        return 0;
    }

    // ---- reports

    static int health(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        MonitorOptions options = new MonitorOptions.Healthz(
                false,
                args.isTrue("js-enabled"),
                args.isTrue("server-only"),
                false,
                args.string("account"),
                args.string("stream"),
                args.string("consumer"),
                true);
        List<ServerHealthReport.ServerHealth> responses = new ArrayList<>();
        for (ApiResponse.Monitor response : requestAll(session, "HEALTHZ", options)) {
            if (response.data() instanceof HealthStatus health) {
                responses.add(new ServerHealthReport.ServerHealth(response.server(), health));
            }
        }
        session.print(ServerHealthReport.render(responses, args.isTrue("reverse"), session.reportContext()));
        return 0;
    }

    static int routes(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        List<ServerLinkReports.Routes> responses = new ArrayList<>();
        for (ApiResponse.Monitor response : requestAll(session, "ROUTEZ", new MonitorOptions.Routez(false, false))) {
            if (response.data() instanceof RouteList routes) {
                responses.add(new ServerLinkReports.Routes(response.server(), routes));
            }
        }
        session.print(ServerLinkReports.renderRoutes(
                responses, args.string("sort"), args.isTrue("reverse"), session.reportContext()));
        return 0;
    }

    static int gateways(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        MonitorOptions options = new MonitorOptions.Gatewayz(args.string("filter-name"), true, "", false, false);
        List<ServerLinkReports.Gateways> responses = new ArrayList<>();
        for (ApiResponse.Monitor response : requestAll(session, "GATEWAYZ", options)) {
            if (response.data() instanceof GatewayList gateways) {
                responses.add(new ServerLinkReports.Gateways(response.server(), gateways));
            }
        }
        session.print(ServerLinkReports.renderGateways(
                responses, args.string("sort"), args.isTrue("reverse"), session.reportContext()));
        return 0;
    }

    static int cpu(CliSession session) throws CommandException {
        SortedMap<String, Double> usage = fetchUsage(session, false);
        session.print(
                isJson(session)
                        ? ReportJson.formatNumbers(usage) + "\n"
                        : UsageGraph.renderCpu(usage, session.reportContext()));
        return 0;
    }

    static int memory(CliSession session) throws CommandException {
        SortedMap<String, Double> usage = fetchUsage(session, true);
        session.print(
                isJson(session)
                        ? ReportJson.formatNumbers(usage) + "\n"
                        : UsageGraph.renderMemory(usage, session.reportContext()));
        return 0;
    }

    private static boolean isJson(CliSession session) {
        return session.args().isTrue("json");
    }

    private static SortedMap<String, Double> fetchUsage(CliSession session, boolean memoryInsteadOfCpu)
            throws CommandException {
        ParsedArgs args = session.args();
        rejectWatchFlag(args);
        session.connection();
        Payload body = RequestWriter.write(new ApiRequest.Statsz(serverFilter(args)));
        SortedMap<String, Double> usage = new TreeMap<>();
        for (CliConnection.Message reply :
                new SystemClient(session).requestAll(SystemClient.PING, body, (int) args.numberArgument("limit"))) {
            ApiResponse.Statsz statsz = SystemClient.parseStatsz(reply);
            double used =
                    memoryInsteadOfCpu ? statsz.stats().mem() : statsz.stats().cpu();
            usage.put(statsz.server().name(), used);
        }
        return usage;
    }

    // ---- requests

    static void rejectWatchFlag(ParsedArgs args) throws CommandException {
        if (args.number("watch") > 0) {
            throw CommandException.of("--watch is not simulated; run the report again instead");
        }
    }

    static List<ApiResponse.Monitor> requestAll(CliSession session, String endpoint, MonitorOptions options)
            throws CommandException {
        rejectWatchFlag(session.args());
        session.connection();
        return requestAll(session, endpoint, options, (int) session.args().numberArgument("limit"));
    }

    static List<ApiResponse.Monitor> requestAll(
            CliSession session, String endpoint, MonitorOptions options, int expectedResponses)
            throws CommandException {
        ApiRequest request = new ApiRequest.Monitor(options, serverFilter(session.args()));
        List<ApiResponse.Monitor> responses = new ArrayList<>();
        for (CliConnection.Message reply : new SystemClient(session)
                .requestAll(SystemClient.PING + "." + endpoint, RequestWriter.write(request), expectedResponses)) {
            responses.add(SystemClient.parseMonitorResponse(reply));
        }
        return responses;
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
}
