package wavetank.core.raft.node;

import wavetank.core.raft.Message;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.state.Membership;

/**
 * A group at rest: its leader sends heartbeats, its followers answer them, and nothing else happens. Whoever drives such a group may skip the
 * beats: a {@link HostedNode} then keeps the little that is left of each node, and works out from the {@link SkippedHeartbeats} what they would have changed. A field that a
 * heartbeat or its answer changes is set in {@link QuiescedNode#wake}.
 */
public final class Quiescence {
    private Quiescence() {}

    // ---- whether it is at rest

    /**
     * Whether this leader, whose heartbeat is due at {@code now}, does nothing but send it, and goes on so while the others answer.
     *
     * @param running the members that run, itself among them; all of them hear it and are heard
     * @param roundTrip longest time from a heartbeat to its answer, µs
     */
    public static boolean canQuiesceLeader(RaftNode node, long now, long running, long roundTrip) {
        return node.role == Role.LEADER
                && node.announced
                && node.leaderState.heartbeatAt == now
                && node.leaderState.activeCatchups == null
                && node.leaderState.proposals.isEmpty()
                && now - node.leaderState.lastAppendAt >= node.timings.heartbeat()
                && isIdle(node)
                && isQuorumCheckAligned(node, now)
                && keepsQuorum(node, now, running, roundTrip);
    }

    /** Whether this follower does nothing but answer the heartbeats of that leader. {@code delay}: longest time a heartbeat takes, µs. */
    public static boolean canQuiesceFollower(RaftNode node, RaftNode leader, long delay) {
        long heartbeat = node.timings.heartbeat();
        return node.role == Role.FOLLOWER
                && node.leader == leader.self
                && node.term == leader.term
                && node.lastIndex == leader.lastIndex
                && node.members.peers == leader.members.peers
                && node.members.clusterSize == leader.members.clusterSize
                && isIdle(node)
                && node.timings.electionMin() > 2 * heartbeat + delay
                && leader.members.replicated(node.self) == node.lastIndex;
    }

    /** Everything is committed and applied, nothing holds it up. */
    private static boolean isIdle(RaftNode node) {
        return node.commit == node.lastIndex
                && node.applied == node.commit
                && node.highestKnownCommit() == node.commit
                && node.lastTerm == node.term
                && node.snapshotIndex == node.storage.snapshotIndex()
                && node.catchup == null
                && !node.transferTarget
                && !node.paused
                && !node.quorumPaused
                && !node.rare.outOfResources
                && node.rare.lostLog == null
                && node.rare.installAt == 0
                && !node.members.isChanging()
                && !MembershipReconciler.isReconciling(node);
    }

    /** The leader looks for its quorum at heartbeats only, as both timers began together. */
    private static boolean isQuorumCheckAligned(RaftNode node, long now) {
        long heartbeat = node.timings.heartbeat();
        long check = node.leaderState.quorumCheckAt;
        return check >= now && (check - now) % heartbeat == 0 && node.timings.lostQuorumCheck() % heartbeat == 0;
    }

    /** Those that run are a quorum, have all been heard of lately, and will be. */
    private static boolean keepsQuorum(RaftNode node, long now, long running, long roundTrip) {
        long heartbeat = node.timings.heartbeat();
        long period = node.timings.lostQuorum();
        return (running & ~node.members.peers) == 0
                && Long.bitCount(running) >= node.members.quorum()
                && roundTrip < heartbeat
                && heartbeat + roundTrip < period
                && node.members.contactedWithin(running & ~Membership.bit(node.self), now, period)
                        == (running & ~Membership.bit(node.self));
    }

    /**
     * Whether the last that these two have heard of each other is a heartbeat that arrived at {@code heartbeatReceivedAt} and its answer, which did at {@code responseReceivedAt};
     * then all that they know of time follows from the {@link SkippedHeartbeats}.
     */
    public static boolean isInSync(RaftNode node, RaftNode leader, long heartbeatReceivedAt, long responseReceivedAt) {
        return node.members.lastContact(leader.self) == heartbeatReceivedAt
                && leader.members.lastContact(node.self) == responseReceivedAt
                && node.electionAt()
                        == ElectionHandler.electionDeadline(
                                heartbeatReceivedAt, node.timings, node.random, node.group, node.self);
    }

    // ---- what a heartbeat and its answer say

    /** Fills the cell of a heartbeat of this leader. */
    public static void fillHeartbeat(RaftNode leader, Message message) {
        message.kind = Message.APPEND_ENTRY;
        message.term = leader.term;
        message.commit = leader.commit;
        message.prevTerm = leader.lastTerm;
        message.prevIndex = leader.lastIndex;
        message.entries = EntryBatch.EMPTY;
    }

    /** Fills the cell of this follower's answer to a heartbeat. */
    public static void fillHeartbeatResponse(RaftNode follower, Message message) {
        message.kind = Message.APPEND_RESPONSE;
        message.term = follower.lastTerm;
        message.index = follower.lastIndex;
        message.success = true;
    }
}
