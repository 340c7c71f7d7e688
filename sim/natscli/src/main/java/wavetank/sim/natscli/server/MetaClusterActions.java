package wavetank.sim.natscli.server;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.common.Placement;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.client.SystemClient;
import wavetank.sim.natscli.common.LeaderPoller;
import wavetank.sim.natscli.format.CliStyle;

/**
 * Implementations of {@code server cluster step-down} and {@code server cluster peer-remove}, which act on the meta
 * group and need the system account.
 */
final class MetaClusterActions {
    private static final int MAX_POLLS = 5;
    private static final String UNKNOWN_LEADER = "<unknown>";

    private static final String REMOVAL_WARNING =
            """
            Removing peers is intended for peers that will not come back, generally for peers that will remain
            in the cluster removing the peer is not needed - simply do your maintenance with the peer shut down.

            To return a removed peer to the cluster you have to restart the entire cluster or super-cluster first.
            If the peer was online when it was removed you need to restart the removed peer last.

            R1 streams on this peer will migrate to other peers but data will be lost, even if the
            peer returns later.

            R1 consumers on this peer will lose their state and revert to starting configuring\s
            which may lead to duplicate deliveries.

            """;

    private MetaClusterActions() {}

    // ---- step-down

    static int stepDown(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        session.connection();
        SystemClient system = new SystemClient(session);
        MetaClusterInfo meta = fetchMetaInfo(system);
        String leader = leaderOf(session, meta);
        Placement placement = new Placement(args.string("cluster"), args.strings("tags"), args.string("host"));
        if (!placement.preferred().isEmpty() || !placement.tags().isEmpty()) {
            session.print("WARNING: Using placement tags or node name required NATS Server 2.11 or newer\n\n");
        }
        logStepDownRequest(session, leader, 1 + replicasOf(meta).size());
        new JsmClient(session).stepDownMeta(placement);
        new LeaderPoller(session)
                .pollUntil(
                        MAX_POLLS,
                        "stream did not elect a new leader in time",
                        () -> checkAndLogNewLeader(session, system, leader));
        return 0;
    }

    private static MetaClusterInfo fetchMetaInfo(SystemClient system) throws CommandException {
        try {
            return metaOf(system.metaLeaderJsz());
        } catch (CommandException e) {
            throw CommandException.of("could not obtain cluster information: " + e.message());
        }
    }

    private static String leaderOf(CliSession session, MetaClusterInfo meta) throws CommandException {
        if (!meta.leader().isEmpty()) {
            return meta.leader();
        }
        if (!session.args().isTrue("force")) {
            throw CommandException.of("cluster has no current leader");
        }
        return UNKNOWN_LEADER;
    }

    /** Logs the step-down request. {@link CliStyle#DOCS} uses the wording shown in the NATS documentation. */
    private static void logStepDownRequest(CliSession session, String leader, int peerCount) throws CommandException {
        session.log(
                session.style() == CliStyle.DOCS
                        ? "Current leader: " + leader
                        : "Requesting leader step down of " + GoText.quote(leader) + " in a " + peerCount
                                + " peer RAFT group");
    }

    private static boolean checkAndLogNewLeader(CliSession session, SystemClient system, String oldLeader)
            throws CommandException {
        String currentLeader;
        try {
            currentLeader = metaOf(system.metaLeaderJsz()).leader();
        } catch (CommandException e) {
            session.log("Failed to retrieve Cluster State: " + e.message());
            return false;
        }
        if (currentLeader.equals(oldLeader)) {
            return false;
        }
        session.log(
                session.style() == CliStyle.DOCS
                        ? "New leader: " + currentLeader
                        : "New leader elected " + GoText.quote(currentLeader));
        return true;
    }

    private static MetaClusterInfo metaOf(JetStreamInfo info) throws CommandException {
        MetaClusterInfo meta = info.meta();
        if (meta == null) {
            throw CommandException.of("no data received");
        }
        return meta;
    }

    private static List<PeerInfo> replicasOf(MetaClusterInfo meta) {
        List<PeerInfo> replicas = meta.replicas();
        return replicas == null ? List.of() : replicas;
    }

    // ---- peer-remove

    static int peerRemove(CliSession session) throws CommandException {
        String nameOrId = session.args().argument("name");
        session.connection();
        List<ApiResponse.Jsz> replies =
                SystemClient.parseJsz(new SystemClient(session).jsz(SystemClient.LEADER_ONLY, EventFilter.ALL, 1));
        if (replies.size() != 1) {
            throw CommandException.of(
                    "did not receive a response from the meta leader, ensure the account used has system "
                            + "privileges and appropriate permissions");
        }
        PeerInfo peer = findPeer(replicasOf(metaOf(replies.get(0).data())), nameOrId);
        if (peer == null) {
            throw CommandException.of("did not find a replica named " + nameOrId);
        }
        if (isClassicStyle(session) && !peer.offline()) {
            throw CommandException.of("can only remove offline nodes");
        }
        if (!session.args().isTrue("force") && !confirmRemoval(session, peer, nameOrId)) {
            session.printLine("Removal canceled");
            return 0;
        }
        try {
            new JsmClient(session).removeServer(peer.peer());
        } catch (CommandException e) {
            throw e.withContext("Could not remove " + peer.peer());
        }
        return 0;
    }

    private static @Nullable PeerInfo findPeer(List<PeerInfo> peers, String nameOrId) {
        PeerInfo found = null;
        for (PeerInfo peer : peers) {
            if (peer.name().equals(nameOrId) || peer.peer().equals(nameOrId)) {
                found = peer;
            }
        }
        return found;
    }

    private static boolean isClassicStyle(CliSession session) {
        return session.style() == CliStyle.CLASSIC || session.style() == CliStyle.CLASSIC_UTF8;
    }

    private static boolean confirmRemoval(CliSession session, PeerInfo peer, String nameOrId) throws CommandException {
        session.print(removalWarning(session.style(), nameOrId));
        try {
            return session.confirm(removalPrompt(session, peer, nameOrId), false);
        } catch (CommandException e) {
            throw e.withContext("Could not prompt for confirmation");
        }
    }

    private static String removalWarning(CliStyle style, String nameOrId) {
        return switch (style) {
            case MODERN -> REMOVAL_WARNING;
            case CLASSIC_UTF8 ->
                "Removing " + nameOrId + " can not be reversed, data on this node will be inaccessible.\n\n";
            case CLASSIC ->
                "Removing " + nameOrId
                        + " can not be reversed, data on this node will be\ninaccessible and another one " + "called "
                        + nameOrId + " can not join again.\n\n";
            case DOCS -> "";
        };
    }

    private static String removalPrompt(CliSession session, PeerInfo peer, String nameOrId) {
        String state = isClassicStyle(session) ? "" : peer.offline() ? "offline " : "online ";
        boolean omitId = nameOrId.equals(peer.name()) || peer.name().contains(peer.peer());
        return "Really remove " + state + "peer " + peer.name() + (omitId ? "" : " with id " + peer.peer());
    }
}
