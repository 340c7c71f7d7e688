package wavetank.core.raft.node;

import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.log.RaftLog;

/**
 * The immutable state that all members of a quiesced group (an idle group whose heartbeats are not simulated) share,
 * including the leader's timers. Per-member state is in {@link QuiescedNode}.
 */
public final class QuiescedGroup {
    final int groupId;
    final RaftTimings timings;
    final RandomSource random;
    final byte leader;
    final long term;

    /** The last log index. Its entry has the term {@link #term} and is committed and applied on every member. */
    final long lastIndex;

    final long peers;
    final short clusterSize;

    /** The leader's log, shared by the members whose logs are identical. */
    final RaftLog log;

    /** The interval between log syncs, in µs. */
    final long syncInterval;

    // ---- leader state

    final long voters;

    /**
     * The time at which the leader counted its own vote. {@code lastContact} returns this time for the leader's own
     * peer id.
     */
    final long campaignedAt;

    final long leaderSince;
    final long quorumCheckAt;

    /** Captures the state of a leader for which {@link Quiescence#canQuiesceLeader} is true. */
    public QuiescedGroup(RaftNode leader) {
        this.groupId = leader.groupId;
        this.timings = leader.timings();
        this.random = leader.random;
        this.leader = (byte) leader.self();
        this.term = leader.term();
        this.lastIndex = leader.lastIndex();
        this.peers = leader.peers();
        this.clusterSize = (short) leader.clusterSize();
        this.log = leader.log;
        this.syncInterval = leader.storage.syncTimer().interval();
        this.voters = leader.votesGranted();
        this.campaignedAt = leader.members.lastContact(leader.self());
        this.leaderSince = leader.leaderSince();
        this.quorumCheckAt = leader.leaderState.nextQuorumCheckAt();
    }
}
