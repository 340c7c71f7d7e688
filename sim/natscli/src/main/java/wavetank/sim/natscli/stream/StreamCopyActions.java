package wavetank.sim.natscli.stream;

import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.Confirmations;

/** Implementations of {@code stream copy} and {@code stream seal}. */
final class StreamCopyActions {
    private StreamCopyActions() {}

    /** Creates a stream with the configuration of another. Messages are not copied. */
    static int copy(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String source = args.argument("source");
        String target = args.argument("destination");
        if (source.equals(target)) {
            throw CommandException.fatal("source and destination Stream names cannot be the same");
        }
        StreamSizeFlags limits = StreamSizeFlags.parse(args);
        JsmClient api = session.jetStream();
        AssetSelector.SelectedStream selected = new AssetSelector(session, api, false).selectStream(source);
        StreamInfo old =
                StreamInfoActions.loadInfo(api, selected, "could not request Stream " + source + " configuration");
        StreamConfigBuilder config;
        try {
            config = StreamEditAction.buildEditedConfig(session, old.config(), limits).toBuilder();
        } catch (CommandException e) {
            throw e.isFatal() ? e : e.withContext("could not copy Stream " + source);
        }
        config.name(target);
        StreamInfo created;
        try {
            created = api.createStream(config.build());
        } catch (CommandException e) {
            throw e.withContext("could not create Stream");
        }
        if (!args.isTrue("json")) {
            session.print("Stream " + target + " was created\n\n");
        }
        StreamInfoActions.printInfo(session, withName(created, source), false);
        return 0;
    }

    /**
     * Returns the information with another stream name, because the real CLI prints the source's name in the heading.
     */
    private static StreamInfo withName(StreamInfo info, String name) {
        StreamConfigBuilder config = info.config().toBuilder().name(name);
        return new StreamInfo(
                config.build(),
                info.created(),
                info.state(),
                info.domain(),
                info.cluster(),
                info.mirror(),
                info.sources(),
                info.alternates(),
                info.ts());
    }

    static int seal(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector.SelectedStream selected =
                new AssetSelector(session, api, false).selectStream(args.argument("stream"));
        String name = selected.name();
        if (!args.isTrue("force")
                && !Confirmations.confirm(
                        session, "Really seal Stream " + name + ", sealed streams can not be unsealed or modified")) {
            return 0;
        }
        StreamConfigBuilder config =
                StreamInfoActions.loadInfo(api, selected, "could not seal Stream").config().toBuilder()
                        .sealed(true);
        api.updateStream(config.build());
        StreamInfoActions.printInfo(session, api.streamInfo(name), false);
        return 0;
    }
}
