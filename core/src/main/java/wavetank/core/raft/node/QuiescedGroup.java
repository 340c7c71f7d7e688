package wavetank.core.raft.node;

import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.state.LeaderState;

/**
 * The immutable state that all members of a quiesced group share, including the leader's timers. Per-member state is in
 * {@link QuiescedNode}.
 */
public final class QuiescedGroup {
    final int group;
    final RaftTimings timings;
    final RandomSource random;
    final byte leader;
    final long term;

    /** The last index. It belongs to {@link #term} and is committed and applied on every member. */
    final long index;

    final long peers;
    final short clusterSize;

    /** The leader's log, shared by the members whose logs are identical. */
    final RaftLog log;

    /** The interval between log syncs, in µs. */
    final long syncInterval;

    // ---- leader state

    final long voters;

    /** The time at which the leader counted its own vote, which is its last contact with itself. */
    final long campaignedAt;

    final long leaderSince;
    private final long quorumCheckAt;

    /** Captures the state of a leader for which {@link Quiescence#canQuiesceLeader} is true. */
    public QuiescedGroup(RaftNode leader) {
        this.group = leader.group;
        this.timings = leader.timings;
        this.random = leader.random;
        this.leader = leader.self;
        this.term = leader.term;
        this.index = leader.lastIndex;
        this.peers = leader.members.peers;
        this.clusterSize = leader.members.clusterSize;
        this.log = leader.log;
        this.syncInterval = leader.storage.syncTimer.interval();
        this.voters = leader.voters();
        this.campaignedAt = leader.members.lastContact(leader.self);
        this.leaderSince = leader.leaderState.leaderSince;
        this.quorumCheckAt = leader.leaderState.quorumCheckAt;
    }

    /** Restores the leader's timers. The last append is at least one interval older than the last heartbeat. */
    void restoreLeader(LeaderState leaderState, long lastHeartbeatAt) {
        leaderState.leaderSince = leaderSince;
        leaderState.lastAppendAt = lastHeartbeatAt - timings.heartbeat();
        leaderState.heartbeatAt = lastHeartbeatAt + timings.heartbeat();
        leaderState.quorumCheckAt = quorumCheckAt > lastHeartbeatAt
                ? quorumCheckAt
                : LeaderHandler.nextTick(quorumCheckAt, timings.lostQuorumCheck(), lastHeartbeatAt);
    }
}
