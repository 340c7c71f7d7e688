package wavetank.core.raft.node;

import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.Message;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.EntryBatch;

/**
 * Decides when a group can be quiesced, that is, when the simulation may skip its heartbeats.
 *
 * <p>A group is idle when the leader only sends heartbeats and the followers only respond to them. The host may then
 * stop simulating those messages: each {@link HostedNode} keeps a compact copy of its state and derives the effect of
 * the skipped heartbeats from {@link SkippedHeartbeats}. Every field that a heartbeat or its response changes must be
 * restored in {@link QuiescedNode#wake}.
 */
public final class Quiescence {
    private Quiescence() {}

    // ---- conditions

    /**
     * Returns whether a leader whose heartbeat is due at {@code now} will do nothing but send heartbeats while its
     * followers respond.
     *
     * @param running the running members, including the leader, all of which must be connected to it
     * @param roundTrip the maximum time from a heartbeat to its response, in µs
     */
    public static boolean canQuiesceLeader(RaftNode node, long now, long running, long roundTrip) {
        return node.role() == Role.LEADER
                && node.isLeader()
                && node.leaderState.nextHeartbeatAt() == now
                && !node.leaderState.hasCatchups()
                && node.leaderState.proposals().isEmpty()
                && node.leaderState.isIdle(now)
                && isIdle(node)
                && isQuorumCheckAligned(node, now)
                && keepsQuorum(node, now, running, roundTrip);
    }

    /**
     * Returns whether a follower will do nothing but respond to the leader's heartbeats.
     *
     * @param maxLatency the maximum latency of a heartbeat, in µs
     */
    public static boolean canQuiesceFollower(RaftNode node, RaftNode leader, long maxLatency) {
        long heartbeat = node.timings().heartbeat();
        return node.role() == Role.FOLLOWER
                && node.leader() == leader.self()
                && node.term() == leader.term()
                && node.lastIndex() == leader.lastIndex()
                && node.peers() == leader.peers()
                && node.clusterSize() == leader.clusterSize()
                && isIdle(node)
                && node.timings().electionMin() > 2 * heartbeat + maxLatency
                && leader.members.replicated(node.self()) == node.lastIndex();
    }

    /** Returns whether all entries are committed and applied and no other work is pending. */
    private static boolean isIdle(RaftNode node) {
        return node.commit() == node.lastIndex()
                && node.applied() == node.commit()
                && node.highestKnownCommit() == node.commit()
                && node.lastTerm() == node.term()
                && node.snapshotIndex() == node.storage.snapshotIndex()
                && !node.isCatchingUp()
                && !node.isTransferTarget()
                && !node.isPaused()
                && !node.isOverrun()
                && !node.isOutOfResources()
                && !node.isRecoveringFromLogLoss()
                && node.progress.pendingSnapshotEntryIndex() == 0
                && !node.hasPendingChange()
                && !MembershipReconciler.isReconciling(node);
    }

    /** Returns whether every quorum check coincides with a heartbeat. */
    private static boolean isQuorumCheckAligned(RaftNode node, long now) {
        long heartbeat = node.timings().heartbeat();
        long quorumCheckAt = node.leaderState.nextQuorumCheckAt();
        return quorumCheckAt >= now
                && (quorumCheckAt - now) % heartbeat == 0
                && node.timings().lostQuorumCheck() % heartbeat == 0;
    }

    /** Returns whether the running members form a quorum and will pass every future quorum check. */
    private static boolean keepsQuorum(RaftNode node, long now, long running, long roundTrip) {
        long heartbeat = node.timings().heartbeat();
        long lostQuorumTimeout = node.timings().lostQuorum();
        long followers = running & ~PeerSets.of(node.self());
        return (running & ~node.peers()) == 0
                && Long.bitCount(running) >= node.members.quorum()
                && roundTrip < heartbeat
                && heartbeat + roundTrip < lostQuorumTimeout
                && node.members.peersInContact(followers, now, lostQuorumTimeout) == followers;
    }

    /**
     * Returns whether the last contact between follower and leader was the given heartbeat and its response, so that
     * all their timestamps can be derived from {@link SkippedHeartbeats}.
     */
    public static boolean isInSync(RaftNode node, RaftNode leader, long heartbeatReceivedAt, long responseReceivedAt) {
        return node.members.lastContact(leader.self()) == heartbeatReceivedAt
                && leader.members.lastContact(node.self()) == responseReceivedAt
                && node.electionTimer.deadline() == node.electionTimer.deadlineIfResetAt(heartbeatReceivedAt);
    }

    // ---- reconstructing skipped messages

    /** Fills a pooled message with the leader's heartbeat. */
    public static void fillHeartbeat(RaftNode leader, Message message) {
        message.kind = Message.APPEND_ENTRY;
        message.term = leader.term();
        message.commit = leader.commit();
        message.prevTerm = leader.lastTerm();
        message.prevIndex = leader.lastIndex();
        message.entries = EntryBatch.EMPTY;
    }

    /** Fills a pooled message with the follower's heartbeat response. */
    public static void fillHeartbeatResponse(RaftNode follower, Message message) {
        message.kind = Message.APPEND_RESPONSE;
        message.term = follower.lastTerm();
        message.index = follower.lastIndex();
        message.success = true;
    }
}
