package wavetank.core.server.replica;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.stream.Storage;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.ReassignmentPolicy;
import wavetank.core.raft.RaftHost;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.StateMachine;
import wavetank.core.server.env.ServerServices;

/** Starts and stops the Raft nodes of this server's streams and consumers. */
final class RaftNodeManager {
    /** Time from a leader change to the new leader's first response, in virtual µs. Real servers take about 300 µs. */
    private static final long LEADER_STARTUP_DELAY = 250;

    private final ServerServices server;
    private final ReassignmentPolicy policy;
    private final StorageLimiter limiter;
    private final Consumer<String> onNodeClosed;

    RaftNodeManager(
            ServerServices server, ReassignmentPolicy policy, StorageLimiter limiter, Consumer<String> onNodeClosed) {
        this.server = server;
        this.policy = policy;
        this.limiter = limiter;
        this.onNodeClosed = onNodeClosed;
    }

    /** Starts this server's node of a group. The preferred leader of a new group campaigns immediately. */
    RaftMember start(GroupAssignment group, boolean recovering, StateMachine stateMachine) {
        RaftHost.MemberConfig config = new RaftHost.MemberConfig(
                group.name(),
                group.bootstrapPeers(),
                Long.bitCount(group.bootstrapPeers()),
                group.storage() == Storage.FILE,
                recovering,
                group.scaleUp() && group.bootstrapPeer() != server.self(),
                false);
        RaftMember member = server.runtime().startMember(config, stateMachine);
        limiter.onMemberStarted(member, group.storage());
        if (group.preferred() == server.self() && member.view().term() == 0) {
            member.campaignImmediately();
        }
        policy.onNodeStarted(member, group);
        return member;
    }

    /** Deletes a node, transferring its leadership to {@code preferred} first if it is the leader. */
    void leave(@Nullable RaftMember member, int preferred) {
        if (member != null) {
            if (member.view().isLeader()) {
                member.stepDown(preferred, server.nodes().online());
            }
            member.delete();
        }
    }

    /**
     * Decides at random, with the probability given by {@code race}, whether a leader's node closes before it can
     * transfer leadership, and stops the node if so.
     */
    void maybeStopBeforeLeadershipTransfer(ShutdownRace race, @Nullable RaftMember member) {
        if (member != null && member.view().isLeader() && !race.transferSucceeds(server.env(), member)) {
            member.stop();
        }
    }

    /** Runs an action after the time that a new leader needs to set up its subscriptions. */
    void afterLeaderStartup(Runnable action) {
        server.env().scheduler().schedule(LEADER_STARTUP_DELAY, action);
    }

    /**
     * Handles a node that closed itself because it was removed from its group or cannot write.
     *
     * @param stream name of the node's stream, or empty for a consumer's node
     */
    void onClosed(String stream) {
        onNodeClosed.accept(stream);
    }
}
