package wavetank.sim.harness.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.RaftView;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.Numbers;

/**
 * Determines whether a cluster has converged, without waiting and without affecting the simulation.
 *
 * <p>A group has converged if it has a leader that can commit, and each of its other peers is running, can reach the
 * leader, and has all committed entries. A stream must also not be moving, and its replicas must store the same
 * messages. A follower learns of the last commit only with the next heartbeat, so until then it may lack the newest
 * messages. Servers that were removed from the cluster are ignored.
 */
public final class ConvergenceStatus {
    /** A reason why a group has not converged, such as {@code n2 is not running}. */
    public record Problem(GroupRef group, String reason) {
        /** Returns the group and the reason in one line. */
        public String text() {
            return group.text() + ": " + reason;
        }
    }

    private ConvergenceStatus() {}

    /** Returns the problems of the meta group and of all streams and consumers; none if the cluster has converged. */
    public static List<Problem> problems(RunContext context) {
        List<Problem> problems = new ArrayList<>();
        for (GroupRef group : context.inspector().allGroups()) {
            problems.addAll(problems(context, group));
        }
        return problems;
    }

    /** Returns the problems of one group; none if it has converged. */
    public static List<Problem> problems(RunContext context, GroupRef group) {
        ClusterInspector inspector = context.inspector();
        Optional<SimServer> leader = inspector.committingLeader(group);
        if (leader.isEmpty()) {
            return List.of(new Problem(group, "no leader can commit"));
        }
        List<Problem> problems = new ArrayList<>();
        if (group instanceof GroupRef.Stream stream && inspector.isMoving(stream.name())) {
            problems.add(new Problem(group, "a move is in progress"));
        }
        List<SimServer> members = inspector.peers(new GroupRef.Meta());
        for (SimServer peer : inspector.peers(group)) {
            String reason = peer == leader.get() || !members.contains(peer)
                    ? null
                    : followerProblem(inspector, group, leader.get(), peer);
            if (reason != null) {
                problems.add(new Problem(group, peer.name() + " " + reason));
            }
        }
        return problems;
    }

    private static @Nullable String followerProblem(
            ClusterInspector inspector, GroupRef group, SimServer leader, SimServer peer) {
        RaftView view = inspector.view(peer, group);
        RaftView leaderView = inspector.view(leader, group);
        if (!peer.isRunning()) {
            return "is not running";
        } else if (peer.isPaused()) {
            return "is paused";
        } else if (!inspector.canCommunicate(leader, peer)) {
            return "cannot communicate with the leader, " + leader.name();
        } else if (view == null || leaderView == null) {
            return "has not joined the group";
        } else if (view.isOutOfResources()) {
            return "is out of storage";
        }
        StreamNode replica = replica(inspector, group, peer);
        StreamNode leaderReplica = replica(inspector, group, leader);
        long lag = leaderView.lag(peer.index());
        if (replica != null && replica.isHalted()) {
            return "has halted after a write error";
        } else if (view.isCatchingUp() || (replica != null && replica.isCatchingUp())) {
            return "is catching up";
        } else if (view.isPaused()) {
            return "does not apply committed entries";
        } else if (lag > 0) {
            return "lags by " + Numbers.formatGrouped(lag) + (lag == 1 ? " entry" : " entries");
        } else if (!inspector.isCurrent(group, peer.index())) {
            return "has not responded to the leader, " + leader.name();
        }
        return replica == null || leaderReplica == null
                ? null
                : difference(replica.store(), leaderReplica.store(), view.processed() >= leaderView.processed());
    }

    private static @Nullable StreamNode replica(ClusterInspector inspector, GroupRef group, SimServer server) {
        ServerInspector process = server.inspectorOrNull();
        return process != null && group instanceof GroupRef.Stream stream
                ? process.stream(inspector.account(group), GroupRef.streamName(stream.name()))
                : null;
    }

    /** Describes the first difference between two stores that the entries yet to be applied cannot explain. */
    @SuppressWarnings("ReferenceEquality") // replicas usually share a message, which makes comparing it unnecessary
    private static @Nullable String difference(StreamStore follower, StreamStore leader, boolean hasAppliedAll) {
        long first = Math.max(1, Math.min(firstStored(follower), firstStored(leader)));
        long last = Math.max(follower.lastSeq(), leader.lastSeq());
        for (long seq = first; seq <= (hasAppliedAll ? last : follower.lastSeq()); seq++) {
            StoredMessage own = follower.get(seq);
            StoredMessage expected = leader.get(seq);
            if (own == expected) {
                continue;
            }
            if (own == null) {
                return "lacks message " + seq + ", which the leader has";
            } else if (expected == null && hasAppliedAll) {
                return "has message " + seq + ", which the leader lacks";
            } else if (expected != null && !own.equals(expected)) {
                return "has a different message than the leader at sequence " + seq;
            }
        }
        return null;
    }

    private static long firstStored(StreamStore store) {
        return store.messages() == 0 ? Long.MAX_VALUE : store.firstSeq();
    }
}
