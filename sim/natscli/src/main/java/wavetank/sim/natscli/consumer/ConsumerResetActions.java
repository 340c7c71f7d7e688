package wavetank.sim.natscli.consumer;

import java.util.List;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.Confirmations;

/** Implementations of {@code consumer reset} and {@code consumer unpin}. */
final class ConsumerResetActions {
    private ConsumerResetActions() {}

    /** Resets the consumer to {@code --sequence}, or to its first unacknowledged message. */
    static int reset(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector.SelectedConsumer selected = selectConsumer(session, api);
        if (!args.isTrue("force") && !Confirmations.confirm(session, "Really reset the consumer")) {
            return 0;
        }
        ConsumerInfo info = api.resetConsumer(selected.stream(), selected.name(), args.number("sequence"));
        ConsumerInfoActions.printInfo(session, info, true);
        return 0;
    }

    /** Unpins the pinned client of a priority group. */
    static int unpin(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector.SelectedConsumer selected = selectConsumer(session, api);
        ConsumerInfo selectedInfo = selected.info().orElseThrow();
        if (!selectedInfo.config().priorityPolicy().equals(ConsumerQuery.PINNED_CLIENT_POLICY)) {
            throw CommandException.of("consumer is not a pinned priority consumer");
        }
        ConsumerInfo current = api.consumerInfo(selected.stream(), selected.name());
        if (current.pinned().client().isEmpty()) {
            throw CommandException.of("no priority groups have pinned clients");
        }
        // The server reports only the first group.
        String pinnedGroup = current.config().priorityGroups().get(0);
        String group = args.argument("group");
        if (group.isEmpty()) {
            group = session.choose("Select a Group", List.of(pinnedGroup));
        }
        String name = selected.stream() + " > " + selected.name() + " > " + group;
        if (!args.isTrue("force") && !Confirmations.confirm(session, "Really unpin client from group " + name)) {
            return 0;
        }
        api.unpinConsumer(selected.stream(), selected.name(), group);
        String client = group.equals(pinnedGroup) ? current.pinned().client() : "";
        session.printLine("Unpinned client " + client + " from Priority Group " + name);
        return 0;
    }

    private static AssetSelector.SelectedConsumer selectConsumer(CliSession session, JsmClient api)
            throws CommandException {
        ParsedArgs args = session.args();
        return new AssetSelector(session, api, args.isTrue("force"))
                .selectConsumer(args.argument("stream"), args.argument("consumer"));
    }
}
