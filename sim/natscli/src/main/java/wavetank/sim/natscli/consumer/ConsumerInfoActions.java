package wavetank.sim.natscli.consumer;

import java.util.List;
import java.util.Optional;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.json.NatsCliJson;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.stream.StreamListReport;

/**
 * Implementations of {@code consumer info}, {@code consumer state}, {@code consumer ls} and {@code consumer report}.
 */
final class ConsumerInfoActions {
    private ConsumerInfoActions() {}

    static int info(CliSession session) throws CommandException {
        return show(session, false);
    }

    static int state(CliSession session) throws CommandException {
        return show(session, true);
    }

    private static int show(CliSession session, boolean stateOnly) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector.SelectedConsumer consumer = new AssetSelector(session, api, args.isTrue("no-select"))
                .selectConsumer(args.argument("stream"), args.argument("consumer"));
        Optional<ConsumerInfo> info = consumer.info();
        printInfo(
                session,
                info.isPresent() ? info.get() : api.consumerInfo(consumer.stream(), consumer.name()),
                stateOnly);
        return 0;
    }

    static void printInfo(CliSession session, ConsumerInfo info, boolean stateOnly) {
        if (session.args().isTrue("json")) {
            session.printLine(NatsCliJson.consumerInfo(info));
        } else {
            session.print(ConsumerInfoReport.render(info, stateOnly, session.reportContext()));
        }
    }

    static int ls(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        String stream = new AssetSelector(session, api, args.isTrue("no-select"))
                .selectStreamForConsumer(args.argument("stream"))
                .name();
        List<String> names;
        try {
            api.streamInfo(stream);
            names = api.consumerNames(stream);
        } catch (CommandException e) {
            throw e.withContext("could not load Consumers");
        }
        if (args.isTrue("json")) {
            session.printLine(NatsCliJson.names(names));
        } else if (args.isTrue("names")) {
            session.print(StreamListReport.renderNames(names));
        } else if (session.isModern() && !names.isEmpty()) {
            session.print(ConsumerListReport.render(stream, api.listConsumers(stream), session.reportContext()));
        } else {
            session.print(ConsumerListReport.renderNames(stream, names));
        }
        return 0;
    }

    static int report(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        String name = new AssetSelector(session, api, false)
                .selectStreamForConsumer(args.argument("stream"))
                .name();
        StreamInfo stream = api.streamInfo(name);
        ApiResponse.ConsumerList consumers = api.listConsumers(name);
        ConsumerReport.StreamSummary summary = new ConsumerReport.StreamSummary(
                name, stream.state().consumerCount(), stream.state().messages());
        session.print(ConsumerReport.render(
                summary,
                consumers,
                new ConsumerReport.Options(args.isTrue("raw"), args.isTrue("leaders")),
                session.reportContext()));
        return 0;
    }
}
