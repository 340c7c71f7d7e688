package wavetank.sim.natscli.consumer;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.LeaderBalancer;

/**
 * Implementation of {@code consumer cluster balance}: spreads the leaders of the matching consumers over the servers.
 */
final class ConsumerBalanceAction {
    private ConsumerBalanceAction() {}

    static int run(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        if (args.isTrue("pull") && args.isTrue("push")) {
            throw CommandException.of("cannot match pull and push concurrently");
        }
        JsmClient api = session.jetStream();
        AssetSelector.SelectedStream selected =
                new AssetSelector(session, api, false).selectStreamForConsumer(args.argument("stream"));
        String stream = selected.name();
        api.streamInfo(stream);
        List<ConsumerInfo> consumers = ConsumerQuery.findMatching(session, api, stream);
        if (consumers.isEmpty()) {
            session.printLine("No consumers on " + stream);
            return 0;
        }
        int moved;
        try {
            api.accountInfo();
            List<LeaderBalancer.Entity> entities = entities(consumers);
            moved = new LeaderBalancer(
                            session, "consumer", (name, placement) -> api.stepDownConsumer(stream, name, placement))
                    .balance(entities);
        } catch (CommandException e) {
            throw CommandException.of("failed to balance consumers on " + stream + " - " + e.message());
        }
        session.printLine("Balanced " + moved + " consumers on " + stream);
        return 0;
    }

    private static List<LeaderBalancer.Entity> entities(List<ConsumerInfo> consumers) throws CommandException {
        List<LeaderBalancer.Entity> entities = new ArrayList<>();
        for (ConsumerInfo consumer : consumers) {
            ClusterInfo cluster = consumer.cluster();
            if (cluster == null) {
                throw CommandException.of("consumer " + GoText.quote(consumer.name()) + " has no cluster info");
            }
            entities.add(new LeaderBalancer.Entity(consumer.name(), cluster));
        }
        return entities;
    }
}
