package wavetank.sim.natscli.stream;

import java.io.IOException;
import java.util.List;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.json.NatsCliJson;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.AssetNames;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.format.CliStyle;

/** Implementations of {@code stream info}, {@code stream state}, {@code stream ls} and {@code stream report}. */
final class StreamInfoActions {
    private StreamInfoActions() {}

    static int info(CliSession session) throws CommandException {
        return show(session, session.args().isTrue("state"));
    }

    static int state(CliSession session) throws CommandException {
        return show(session, true);
    }

    private static int show(CliSession session, boolean stateOnly) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector.SelectedStream stream =
                new AssetSelector(session, api, args.isTrue("no-select")).selectStream(args.argument("stream"));
        StreamInfo info = loadInfo(api, stream, "could not request Stream info");
        if (args.isTrue("json")) {
            session.print(NatsCliJson.streamInfo(info) + "\n\n");
        } else {
            session.print(StreamInfoReport.render(info, stateOnly, session.reportContext()));
        }
        return 0;
    }

    /**
     * Returns the stream information that {@link AssetSelector} already fetched, or requests it now.
     *
     * @param errorPrefix prefix for an error message, or empty
     */
    static StreamInfo loadInfo(JsmClient api, AssetSelector.SelectedStream stream, String errorPrefix)
            throws CommandException {
        if (stream.info().isPresent()) {
            return stream.info().get();
        }
        try {
            return api.streamInfo(stream.name());
        } catch (CommandException e) {
            throw errorPrefix.isEmpty() ? e : e.withContext(errorPrefix);
        }
    }

    static int ls(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        if (args.isTrue("names")) {
            return printNames(session, api.streamNames(args.string("subject")));
        }
        ApiResponse.StreamList list;
        try {
            list = api.listStreams(args.string("subject"));
        } catch (CommandException e) {
            throw CommandException.of("could not list streams: " + e.message());
        }
        if (args.isTrue("json")) {
            session.printLine(NatsCliJson.names(list.streams().stream()
                    .map(s -> s.config().name())
                    .filter(n -> args.isTrue("all") || !AssetNames.isInternalStream(n))
                    .toList()));
            return 0;
        }
        session.print(
                StreamListReport.render(list, args.string("subject"), args.isTrue("all"), session.reportContext()));
        return 0;
    }

    private static int printNames(CliSession session, List<String> names) {
        session.print(
                session.args().isTrue("json") ? NatsCliJson.names(names) + "\n" : StreamListReport.renderNames(names));
        return 0;
    }

    static int report(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        String preamble = StreamReport.preamble(session.reportContext());
        session.print(preamble);
        ApiResponse.StreamList list = api.listStreams(args.string("subject"));
        StreamReport.Options options = new StreamReport.Options(
                sortOrder(args), args.string("cluster"), args.isTrue("raw"), args.isTrue("leaders"), false);
        session.print(
                StreamReport.render(list, options, session.reportContext()).substring(preamble.length()));
        writeGraph(session, list, options);
        return 0;
    }

    private static StreamReport.Sort sortOrder(ParsedArgs args) {
        if (args.isTrue("consumers")) {
            return StreamReport.Sort.CONSUMERS;
        }
        if (args.isTrue("messages")) {
            return StreamReport.Sort.MESSAGES;
        }
        if (args.isTrue("name")) {
            return StreamReport.Sort.NAME;
        }
        return args.isTrue("storage") ? StreamReport.Sort.STORAGE : StreamReport.Sort.BYTES;
    }

    /** Writes the {@code --dot} file. A write error does not fail the command. */
    private static void writeGraph(CliSession session, ApiResponse.StreamList list, StreamReport.Options options) {
        String file = session.args().string("dot");
        String graph = StreamReport.renderDot(list, options);
        if (file.isEmpty() || graph.isEmpty()) {
            return;
        }
        try {
            session.files().write(file, graph);
        } catch (IOException e) {
            session.printLine("could not write " + file);
        }
    }

    /** Prints the stream information after a change, without the trailing blank line of {@code stream info}. */
    static void printInfo(CliSession session, StreamInfo info, boolean stateOnly) {
        if (session.args().isTrue("json")) {
            session.print(NatsCliJson.streamInfo(info) + "\n");
        } else {
            session.print(StreamInfoReport.renderBlock(info, stateOnly, session.reportContext()));
        }
    }

    /**
     * Returns whether to omit the "Stream … was created" line. {@link CliStyle#DOCS} omits it, because the NATS
     * documentation does not show it.
     */
    static boolean omitsCreatedLine(CliSession session) {
        return session.style() == CliStyle.DOCS;
    }
}
