package wavetank.sim.natscli.consumer;

import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.Confirmations;

/** Implementation of {@code consumer rm}. */
final class ConsumerDeleteAction {
    private ConsumerDeleteAction() {}

    static int rm(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String stream = args.argument("stream");
        String consumer = args.argument("consumer");
        if (args.isTrue("force")) {
            return forceDelete(session, stream, consumer);
        }
        JsmClient api = session.jetStream();
        AssetSelector.SelectedConsumer selected =
                new AssetSelector(session, api, false).selectConsumer(stream, consumer);
        if (Confirmations.confirm(session, "Really delete Consumer " + selected.stream() + " > " + selected.name())) {
            api.deleteConsumer(selected.stream(), selected.name());
        }
        return 0;
    }

    private static int forceDelete(CliSession session, String stream, String consumer) throws CommandException {
        if (stream.isEmpty() || consumer.isEmpty()) {
            throw CommandException.of("--force requires a stream and consumer name");
        }
        JsmClient api = session.jetStream();
        try {
            api.deleteConsumer(stream, consumer);
        } catch (CommandException e) {
            if (e.isDeadlineExceeded()) {
                session.printLine("Delete failed due to timeout, the stream or consumer might not exist or be in an "
                        + "unmanageable state");
            }
            throw e;
        }
        return 0;
    }
}
