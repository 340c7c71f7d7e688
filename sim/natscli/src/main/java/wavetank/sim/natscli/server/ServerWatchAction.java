package wavetank.sim.natscli.server;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.ApiResponse.Statsz;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.SystemClient;
import wavetank.sim.natscli.common.UnsimulatedCommands;

/**
 * Implementation of {@code server watch}, based on the servers' periodic STATSZ events. The real CLI redraws the screen
 * every second. Because time is virtual here, this class instead prints a new table after each round of events. A round
 * ends when every known server has sent an event, or when one sends its second.
 */
final class ServerWatchAction {
    private static final String STATSZ_SUBJECT = "$SYS.SERVER.*.STATSZ";

    private final CliSession session;
    private final SortedMap<String, Statsz> latestByServer = new TreeMap<>();
    private final List<String> serversSeenThisRound = new ArrayList<>();

    private ServerWatchAction(CliSession session) {
        this.session = session;
    }

    static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("watch", "Live views of server conditions")
                .subcommand(UnsimulatedCommands.command("api", "Watch JetStream API"))
                .subcommand(UnsimulatedCommands.command("accounts", "Watch account usage")
                        .aliases("account", "acct"))
                .subcommand(CliCommand.<CliAction>named("jetstream", "Watch JetStream statistics")
                        .longHelp(
                                """
                                This waits for regular updates that each server sends and report seen totals

                                Since the updates are sent on a 30 second interval this is not a point in time view.
                                """)
                        .aliases("js", "jsz")
                        .flags(
                                CliFlag.choice(
                                                "sort",
                                                "Sorts by a specific property (api, assets, file, mem)",
                                                "api",
                                                "assets",
                                                "file",
                                                "mem")
                                        .withDefault("assets"),
                                CliFlag.of(
                                                ValueType.INT,
                                                "number",
                                                "Amount of Accounts to show by the selected dimension")
                                        .withShortName('n')
                                        .withDefault("0"))
                        .action(session -> new ServerWatchAction(session).run()))
                .subcommand(UnsimulatedCommands.command("servers", "Watch server statistics")
                        .aliases("server", "srv"));
    }

    private int run() throws CommandException {
        session.connection();
        for (CliConnection.Message reply : new SystemClient(session).ping(0)) {
            update(SystemClient.parseStatsz(reply));
        }
        printTable();
        session.connection().subscribe(STATSZ_SUBJECT, "", this::onMessage);
        session.runUntilInterrupted();
        return 0;
    }

    private void update(Statsz server) {
        latestByServer.put(server.server().name(), server);
    }

    private void onMessage(CliConnection.Message message) {
        try {
            Statsz server = SystemClient.parseStatsz(message);
            if (serversSeenThisRound.contains(server.server().name())) {
                printTable();
            }
            update(server);
            serversSeenThisRound.add(server.server().name());
            if (serversSeenThisRound.containsAll(latestByServer.keySet())) {
                printTable();
            }
        } catch (CommandException e) {
            session.print(e.message() + "\n");
        }
    }

    private void printTable() {
        serversSeenThisRound.clear();
        ParsedArgs args = session.args();
        session.print(ServerActivityReport.render(
                List.copyOf(latestByServer.values()),
                args.string("sort"),
                (int) args.number("number"),
                session.requireConnection().now(),
                session.reportContext()));
    }
}
