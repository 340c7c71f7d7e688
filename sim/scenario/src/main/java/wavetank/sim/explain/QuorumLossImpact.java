package wavetank.sim.explain;

import java.util.List;
import java.util.function.Predicate;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;
import wavetank.core.server.ServerInspector;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.DurationFormat;

/**
 * Describes what clients observe while a Raft group has no quorum. The group's remaining replicas still respond to info
 * requests.
 */
final class QuorumLossImpact {
    private final ExplainContext context;
    private final GroupRef group;

    /** The peers that are running and not paused. */
    private final List<SimServer> responsive;

    QuorumLossImpact(ExplainContext context, GroupRef group, List<SimServer> responsive) {
        this.context = context;
        this.group = group;
        this.responsive = responsive;
    }

    String describe() {
        if (group instanceof GroupRef.Meta) {
            return "create, update and delete requests fail with 10008 on servers that have detected the"
                    + " loss of the leader, and time out otherwise";
        }
        return group instanceof GroupRef.Stream
                ? "publishes are not acknowledged; "
                        + describeResponse("STREAM.INFO", "without a leader field", "10118")
                : "pulls receive no messages; " + describeResponse("CONSUMER.INFO", "with error 10008", "10119");
    }

    /**
     * Describes the response to an info request.
     *
     * @param leaderlessResponse a phrase that describes the response of a replica that has no leader
     * @param offlineErrorCode the error code returned when no replica is running
     */
    private String describeResponse(String endpoint, String leaderlessResponse, String offlineErrorCode) {
        if (responsive.isEmpty()) {
            return endpoint + " gets a response " + describeWithoutReplicas(offlineErrorCode);
        }
        String leader = names(server -> isLeader(server));
        if (!leader.isEmpty()) {
            return endpoint + " gets a response from " + leader + " as leader until it steps down, " + stepDownRange()
                    + " after losing contact, and then " + leaderlessResponse;
        }
        String leaderlessServers = names(this::reportsLeaderless);
        return leaderlessServers.isEmpty()
                ? endpoint + " times out until " + names(server -> true)
                        + " detects the loss of the leader (at most 10 s), and then gets a response "
                        + leaderlessResponse
                : endpoint + " gets a response from " + leaderlessServers + ", " + leaderlessResponse;
    }

    private String names(Predicate<SimServer> filter) {
        return String.join(
                ", ", responsive.stream().filter(filter).map(SimServer::name).toList());
    }

    private boolean isLeader(SimServer server) {
        RaftView view = context.view(server, group);
        return view != null && view.isLeader();
    }

    private boolean reportsLeaderless(SimServer server) {
        RaftView view = context.view(server, group);
        ServerInspector inspector = server.inspectorOrNull();
        return view != null && inspector != null && inspector.considersLeaderless(view);
    }

    private String stepDownRange() {
        RaftTimings timings = context.cluster().spec().timings();
        return DurationFormat.format(timings.lostQuorum()) + " to "
                + DurationFormat.format(timings.lostQuorum() + timings.lostQuorumCheck());
    }

    private String describeWithoutReplicas(String errorCode) {
        ServerInspector meta = context.leader(new GroupRef.Meta())
                .map(SimServer::inspectorOrNull)
                .orElse(null);
        if (meta == null) {
            return "with error 10008 from servers that have no meta leader, and times out otherwise";
        }
        boolean allOffline = context.peers(group).stream().allMatch(peer -> meta.considersOffline(peer.index()));
        return "from the meta leader with error " + errorCode
                + (allOffline ? "" : " once it considers all replicas offline");
    }
}
