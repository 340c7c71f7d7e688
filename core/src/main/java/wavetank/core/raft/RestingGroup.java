package wavetank.core.raft;

import wavetank.core.kernel.RandomSource;

/**
 * What all members of a group at {@link Rest} agree on, kept once, and what its leader knows as such. Immutable; what each member has for itself is a
 * {@link RestingNode}.
 */
public final class RestingGroup {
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
    final long stoodAt;

    final long leaderSince;
    private final long quorumCheckAt;

    /** The group of that leader, of which {@link Rest#leads} holds. */
    public RestingGroup(RaftNode leader) {
        this.group = leader.group;
        this.timings = leader.timings;
        this.random = leader.random;
        this.leader = leader.self;
        this.term = leader.term;
        this.index = leader.lastIndex;
        this.peers = leader.members.peers;
        this.clusterSize = leader.members.clusterSize;
        this.log = leader.log;
        this.syncInterval = leader.disk.syncs.interval();
        this.voters = leader.voters();
        this.stoodAt = leader.members.heard(leader.self);
        this.leaderSince = leader.office.leaderSince;
        this.quorumCheckAt = leader.office.quorumCheckAt;
    }

    /** The leader takes up its office again; its last heartbeat left at {@code beat}, and its last entry at least a period before. */
    void resume(Office office, long beat) {
        office.leaderSince = leaderSince;
        office.activeAt = beat - timings.heartbeat();
        office.heartbeatAt = beat + timings.heartbeat();
        office.quorumCheckAt = quorumCheckAt > beat
                ? quorumCheckAt
                : Leadership.nextBeat(quorumCheckAt, timings.lostQuorumCheck(), beat);
    }
}
