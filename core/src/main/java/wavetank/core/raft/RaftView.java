package wavetank.core.raft;

import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.state.Membership;

/** What may be seen of a node from outside: by the layer above, reports, checkers, traces. Reading changes nothing. */
public interface RaftView {
    /** No peer, no leader, no vote. */
    int NO_PEER = -1;

    /** This node's peer index. */
    int self();

    /** Whose rules it follows. */
    RaftProfile profile();

    RaftTimings timings();

    Role role();

    /** NATS {@code Leader()}: leads, and has processed everything up to its own first entry. */
    boolean isLeader();

    /** When {@link #isLeader()} became true, virtual µs; meaningless when it is false. */
    long leaderSince();

    /** The known leader's peer index or {@link #NO_PEER}. */
    int leader();

    /** NATS {@code HadPreviousLeader}: a leader has been known since this member was started. */
    boolean hadLeader();

    /** When this member was started, virtual µs. */
    long startedAt();

    /** When its next timer runs out, virtual µs. */
    long deadline();

    long term();

    int votedFor();

    /** The set of those who voted for this node when it last stood, itself and voters without a log included. */
    long voters();

    long commit();

    /** The highest commit it has heard of: beyond {@link #commit()} while applying is paused (NATS {@code hcommit}). */
    long highestKnownCommit();

    long processed();

    long applied();

    /** When {@link #applied()} last moved, virtual µs. */
    long appliedAt();

    long lastIndex();

    long lastTerm();

    /** Index of the last snapshot, 0 = none. */
    long snapshotIndex();

    /** Bytes of the log as its store accounts them. */
    long logBytes();

    /** The peer set, itself included when it is a member. */
    long peers();

    /** The peer set that the layer above wants, as this node knows it; {@link #peers()} where decrees are in force at once. */
    long desiredPeers();

    int clusterSize();

    default int quorumSize() {
        return Membership.quorumOf(clusterSize());
    }

    boolean isObserver();

    boolean isPaused();

    boolean isCatchingUp();

    /** Whether its server stores more than it may, so that it is deaf and does not stand. */
    boolean isOutOfResources();

    /** When that peer was last heard, virtual µs; −1 = never. */
    long lastContact(int peer);

    /** The last index that peer acknowledged live to this leader. */
    long replicated(int peer);

    /** NATS {@code Peers()}: entries that peer lacks, as this node may tell; 0 unless it leads. */
    default long lag(int peer) {
        return RaftHealth.lag(this, peer);
    }

    /** NATS {@code Peers()}: whether that peer is current, as this node may tell at {@code now}. */
    default boolean isPeerCurrent(int peer, long now) {
        return RaftHealth.isPeerCurrent(this, peer, now);
    }

    /** NATS {@code Current()}. */
    default boolean isCurrent(long now) {
        return RaftHealth.isCurrent(this, now);
    }

    /** NATS {@code Healthy()}; as current, but a shrinking gap is tolerated. */
    default boolean isHealthy(long now) {
        return RaftHealth.isHealthy(this, now);
    }

    /** NATS {@code Quorum()}: itself and the peers heard within 10 s are a quorum. */
    default boolean hasQuorum(long now) {
        return RaftHealth.hasQuorum(this, now);
    }

    /** Whether an add or remove of that peer is appended here and not yet committed. */
    boolean hasPendingChange(int peer);

    /** Whether any is. */
    boolean hasPendingChange();

    /** The term of the entry at that index, or 0 where the log does not hold it. */
    long termAt(long index);

    /** The entries at that index; the log must hold it. */
    EntryBatch entriesAt(long index);

    /** First index that the log holds; lastIndex + 1 when it holds none. */
    long firstIndex();
}
