package wavetank.sim.natscli.stream;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.LeaderPoller;

/**
 * Implementations of {@code stream cluster step-down} and {@code stream cluster peer-remove}. Only natscli v0.4.0
 * rejects a step-down of an unreplicated stream; older versions wait until they time out.
 */
public final class StreamClusterActions {
    private static final int MAX_POLLS = 10;
    private static final String UNKNOWN_LEADER = "<unknown>";

    private StreamClusterActions() {}

    static int stepDown(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector.SelectedStream stream =
                new AssetSelector(session, api, args.isTrue("force")).selectStream(args.argument("stream"));
        StreamInfo before = StreamInfoActions.loadInfo(api, stream, "");
        String name = before.config().name();
        ClusterInfo cluster = before.cluster();
        if (cluster == null || (session.isModern() && cluster.replicas().isEmpty())) {
            throw CommandException.of("stream " + GoText.quote(name) + " is not clustered");
        }
        String leader = leaderOf(session, cluster, describeStream(session, name) + " has no current leader");
        Placement placement = preferredPlacement(session, api);
        session.log(stepDownMessage(session, leader, name, cluster.replicas().size() + 1));
        api.stepDownStream(name, placement);
        StreamInfo after = awaitNewLeader(session, api, name, leader, before);
        session.printLine("");
        StreamInfoActions.printInfo(session, after, false);
        return 0;
    }

    /**
     * Returns the leader's name. If there is no leader, returns a placeholder when {@code --force} is set, and
     * otherwise fails with the message {@code error}.
     */
    public static String leaderOf(CliSession session, ClusterInfo cluster, String error) throws CommandException {
        if (!cluster.leader().isEmpty()) {
            return cluster.leader();
        }
        if (!session.args().isTrue("force")) {
            throw CommandException.of(error);
        }
        return UNKNOWN_LEADER;
    }

    /** Returns the placement for {@code --preferred}. Fails if the server is too old to support it. */
    public static Placement preferredPlacement(CliSession session, JsmClient api) throws CommandException {
        String preferred = session.args().string("preferred");
        if (preferred.isEmpty()) {
            return Placement.NONE;
        }
        if (api.accountInfo().api().level() < 1) {
            throw CommandException.of("placement hints during step-down requires NATS Server 2.11");
        }
        return new Placement("", List.of(), preferred);
    }

    private static String stepDownMessage(CliSession session, String leader, String stream, int peerCount) {
        return "Requesting leader step down of " + GoText.quote(leader)
                + (session.isModern()
                        ? " for stream " + GoText.quote(stream) + " in a " + peerCount + " peer cluster group"
                        : " in a " + peerCount + " peer RAFT group");
    }

    private static String describeStream(CliSession session, String name) {
        return session.isModern() ? "stream " + GoText.quote(name) : "stream";
    }

    private static StreamInfo awaitNewLeader(
            CliSession session, JsmClient api, String name, String oldLeader, StreamInfo before)
            throws CommandException {
        StreamInfo[] latest = {before};
        LeaderPoller poller = new LeaderPoller(session);
        poller.pollUntil(MAX_POLLS, describeStream(session, name) + " did not elect a new leader in time", () -> {
            try {
                latest[0] = api.refreshStreamInfo(name);
            } catch (CommandException e) {
                session.log("Failed to retrieve Stream State: " + e.message());
                return false;
            }
            return checkAndLogNewLeader(session, latest[0].cluster(), oldLeader);
        });
        return latest[0];
    }

    private static boolean checkAndLogNewLeader(CliSession session, @Nullable ClusterInfo cluster, String oldLeader)
            throws CommandException {
        if (cluster == null || cluster.leader().isEmpty()) {
            session.log("No leader elected");
            return false;
        }
        if (cluster.leader().equals(oldLeader)) {
            return false;
        }
        session.log("New leader elected " + GoText.quote(cluster.leader()));
        return true;
    }

    static int peerRemove(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector.SelectedStream stream =
                new AssetSelector(session, api, args.isTrue("force")).selectStream(args.argument("stream"));
        if (stream.info().isEmpty()) {
            api.streamInfo(stream.name());
        }
        ClusterInfo cluster = api.refreshStreamInfo(stream.name()).cluster();
        if (cluster == null) {
            throw CommandException.of("stream " + GoText.quote(stream.name()) + " is not clustered");
        }
        List<String> peers = peersOf(cluster);
        if (peers.size() == 1 && !args.isTrue("force")) {
            throw CommandException.of(
                    "removing the only peer on a stream will result in data loss, use --force to force");
        }
        String peer = args.argument("peer");
        if (peer.isEmpty()) {
            peer = session.choose("Select a Peer", peers);
        }
        session.log("Removing peer " + GoText.quote(peer));
        api.removePeer(stream.name(), peer);
        session.log("Requested removal of peer " + GoText.quote(peer));
        return 0;
    }

    /** Returns the leader's name (empty if there is none), followed by the replicas in response order. */
    private static List<String> peersOf(ClusterInfo cluster) {
        List<String> peers = new ArrayList<>();
        peers.add(cluster.leader());
        cluster.replicas().stream().map(PeerInfo::name).forEach(peers::add);
        return peers;
    }
}
