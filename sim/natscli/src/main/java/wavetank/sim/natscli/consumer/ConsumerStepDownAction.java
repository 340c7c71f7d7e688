package wavetank.sim.natscli.consumer;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.LeaderPoller;
import wavetank.sim.natscli.stream.StreamClusterActions;

/** Implementation of {@code consumer cluster step-down}. It polls for the new leader at most five times. */
final class ConsumerStepDownAction {
    private static final int MAX_POLLS = 5;

    private ConsumerStepDownAction() {}

    static int stepDown(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector.SelectedConsumer selected = new AssetSelector(session, api, args.isTrue("force"))
                .selectConsumer(args.argument("stream"), args.argument("consumer"));
        ConsumerInfo before = api.consumerInfo(selected.stream(), selected.name());
        ClusterInfo cluster = before.cluster();
        if (cluster == null) {
            throw CommandException.of("consumer " + GoText.quote(selected.stream()) + " > "
                    + GoText.quote(selected.name()) + " is not clustered");
        }
        String leader = StreamClusterActions.leaderOf(session, cluster, "consumer has no current leader");
        Placement placement = StreamClusterActions.preferredPlacement(session, api);
        session.log("Requesting leader step down of " + GoText.quote(leader) + " in a "
                + (cluster.replicas().size() + 1) + " peer RAFT group");
        api.stepDownConsumer(selected.stream(), selected.name(), placement);
        ConsumerInfo after = awaitNewLeader(session, api, before, leader);
        session.printLine("");
        ConsumerInfoActions.printInfo(session, after, false);
        return 0;
    }

    private static ConsumerInfo awaitNewLeader(CliSession session, JsmClient api, ConsumerInfo before, String oldLeader)
            throws CommandException {
        ConsumerInfo[] latest = {before};
        new LeaderPoller(session).pollUntil(MAX_POLLS, "consumer did not elect a new leader in time", () -> {
            try {
                latest[0] = api.consumerInfo(before.streamName(), before.name());
            } catch (CommandException e) {
                session.log("Failed to retrieve Consumer State: " + e.message());
                return false;
            }
            return isNewLeader(session, latest[0].cluster(), oldLeader);
        });
        return latest[0];
    }

    private static boolean isNewLeader(CliSession session, @Nullable ClusterInfo cluster, String oldLeader)
            throws CommandException {
        if (cluster == null) {
            session.log("Failed to retrieve Consumer State: no cluster information received");
            return false;
        }
        if (cluster.leader().equals(oldLeader)) {
            return false;
        }
        session.log("New leader elected " + GoText.quote(cluster.leader()));
        return true;
    }
}
