package wavetank.sim.natscli.stream;

import wavetank.core.api.ApiRequest;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.Confirmations;

/** Implementations of {@code stream rm} and {@code stream purge}. */
final class StreamDeleteActions {
    private StreamDeleteActions() {}

    static int rm(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String name = args.argument("stream");
        if (args.isTrue("force")) {
            return forceDelete(session, name);
        }
        JsmClient api = session.jetStream();
        AssetSelector.SelectedStream stream = new AssetSelector(session, api, false).selectStream(name);
        if (!Confirmations.confirm(session, "Really delete Stream " + stream.name())) {
            return 0;
        }
        StreamInfo info = StreamInfoActions.loadInfo(api, stream, "could not remove Stream");
        try {
            api.deleteStream(info.config().name());
        } catch (CommandException e) {
            throw e.withContext("could not remove Stream");
        }
        return 0;
    }

    private static int forceDelete(CliSession session, String name) throws CommandException {
        if (name.isEmpty()) {
            throw CommandException.of("--force requires a stream name");
        }
        JsmClient api = session.jetStream();
        try {
            api.deleteStream(name);
        } catch (CommandException e) {
            if (e.isDeadlineExceeded()) {
                session.printLine(
                        "Delete failed due to timeout, the stream might not exist or be in an unmanageable state");
            }
            throw e;
        }
        return 0;
    }

    static int purge(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector.SelectedStream stream =
                new AssetSelector(session, api, args.isTrue("force")).selectStream(args.argument("stream"));
        String name = stream.name();
        if (!args.isTrue("force") && !Confirmations.confirm(session, "Really purge Stream " + name)) {
            return 0;
        }
        Confirmations.confirmIfKvStream(session, name);
        StreamInfoActions.loadInfo(api, stream, "could not purge Stream");
        ApiRequest request = purgeRequest(args);
        long purged;
        try {
            purged = api.purge(name, request);
        } catch (CommandException e) {
            throw e.withContext("could not purge Stream");
        }
        if (session.isModern()) {
            session.print("Purged " + purged + " messages from " + name + "\n\n");
        }
        StreamInfoActions.printInfo(session, api.streamInfo(name), session.isModern());
        return 0;
    }

    private static ApiRequest purgeRequest(ParsedArgs args) throws CommandException {
        long seq = args.number("seq");
        long keep = args.number("keep");
        String subject = args.string("subject");
        if (seq == 0 && keep == 0 && subject.isEmpty()) {
            return new ApiRequest.Empty();
        }
        if (seq != 0 && keep != 0) {
            throw CommandException.of("sequence and keep cannot be combined when purging");
        }
        return new ApiRequest.StreamPurge(seq, subject, keep);
    }
}
