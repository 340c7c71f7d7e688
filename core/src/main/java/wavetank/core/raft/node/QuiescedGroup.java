package wavetank.core.raft.node;

import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.state.LeaderState;

/**
 * What all members of a group at {@link Quiescence} agree on, kept once, and what its leader knows as such. Immutable; what each member has for itself is a
 * {@link QuiescedNode}.
 */
public final class QuiescedGroup {
    final int group;
    final RaftTimings timings;
    final RandomSource random;
    final byte leader;
    final long term;

    /** The last index, which is committed and applied everywhere, and of {@link #term}. */
    final long index;

    final long peers;
    final short clusterSize;

    /** The leader's log; members whose own said the same have none. */
    final RaftLog log;

    /** Time between two syncs of a log, µs. */
    final long syncInterval;

    // ---- the leader's office

    final long voters;

    /** When it counted its own vote, which is when it last heard itself. */
    final long campaignedAt;

    final long leaderSince;
    private final long quorumCheckAt;

    /** The group of that leader, of which {@link Quiescence#canQuiesceLeader} holds. */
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

    /** The leader takes up its office again; its last heartbeat left at {@code lastHeartbeatAt}, and its last entry at least a period before. */
    void restoreLeader(LeaderState leaderState, long lastHeartbeatAt) {
        leaderState.leaderSince = leaderSince;
        leaderState.lastAppendAt = lastHeartbeatAt - timings.heartbeat();
        leaderState.heartbeatAt = lastHeartbeatAt + timings.heartbeat();
        leaderState.quorumCheckAt = quorumCheckAt > lastHeartbeatAt
                ? quorumCheckAt
                : LeaderHandler.nextTick(quorumCheckAt, timings.lostQuorumCheck(), lastHeartbeatAt);
    }
}
