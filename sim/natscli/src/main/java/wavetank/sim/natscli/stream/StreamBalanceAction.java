package wavetank.sim.natscli.stream;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.LeaderBalancer;

/** Implementation of {@code stream cluster balance}: spreads the leaders of the matching streams over the servers. */
final class StreamBalanceAction {
    private StreamBalanceAction() {}

    static int run(CliSession session) throws CommandException {
        JsmClient api = session.jetStream();
        List<StreamInfo> streams = new StreamQuery(session, api).findMatching();
        if (streams.isEmpty()) {
            return 0;
        }
        int movedLeaders;
        try {
            api.accountInfo();
            List<LeaderBalancer.Entity> entities = entities(streams);
            movedLeaders = new LeaderBalancer(session, "stream", api::stepDownStream).balance(entities);
        } catch (CommandException e) {
            throw CommandException.of("failed to balance streams: " + e.message());
        }
        session.printLine("Balanced " + movedLeaders + " streams.");
        return 0;
    }

    private static List<LeaderBalancer.Entity> entities(List<StreamInfo> streams) throws CommandException {
        List<LeaderBalancer.Entity> entities = new ArrayList<>();
        for (StreamInfo stream : streams) {
            String name = stream.config().name();
            ClusterInfo cluster = stream.cluster();
            if (cluster == null) {
                throw CommandException.of("stream " + GoText.quote(name) + " has no cluster information");
            }
            entities.add(new LeaderBalancer.Entity(name, cluster));
        }
        return entities;
    }
}
