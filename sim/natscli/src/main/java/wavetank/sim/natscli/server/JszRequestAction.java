package wavetank.sim.natscli.server;

import java.util.List;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.JszOptions;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.SystemClient;

/** Implementation of {@code server request jetstream}: prints each server's raw JSZ response on one line. */
final class JszRequestAction {
    /**
     * Indentation in spaces for the 2021 CLI versions, which print each response as indented JSON instead of one line.
     */
    private static final int LEGACY_JSON_INDENT = 3;

    private JszRequestAction() {}

    static int jetStream(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        session.connection();
        SystemClient api = new SystemClient(session);
        int expectedResponses = (int) args.numberArgument("wait");
        if (args.isTrue("leader")) {
            expectedResponses = 1;
        } else if (expectedResponses == 0) {
            boolean singleServer =
                    !args.string("name").isEmpty() || !args.string("host").isEmpty();
            expectedResponses = singleServer ? 1 : api.activeServers();
        }
        for (CliConnection.Message reply : api.jsz(options(args), serverFilter(args), expectedResponses)) {
            session.printLine(formatResponse(session, reply.payload().text()));
        }
        return 0;
    }

    private static String formatResponse(CliSession session, String json) {
        return session.is2021Cli() ? GoText.indent(json, LEGACY_JSON_INDENT) : json;
    }

    private static JszOptions options(ParsedArgs args) {
        boolean all = args.isTrue("all");
        return new JszOptions(
                args.string("account"),
                all || args.isTrue("accounts"),
                all || args.isTrue("streams"),
                all || args.isTrue("consumer"),
                false,
                all || args.isTrue("config"),
                args.isTrue("leader"),
                (int) args.number("offset"),
                (int) args.number("limit"),
                all || args.isTrue("raft"),
                args.isTrue("stream-leader"));
    }

    static EventFilter serverFilter(ParsedArgs args) {
        return new EventFilter(
                args.string("name"),
                args.string("cluster"),
                args.string("host"),
                true,
                List.copyOf(args.strings("tags")),
                args.string("js-domain"));
    }
}
