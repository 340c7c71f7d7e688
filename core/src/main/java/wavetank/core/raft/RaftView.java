package wavetank.core.raft;

import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.log.EntryBatch;

/**
 * Read-only view of a Raft node, for state machines, reports, checkers and traces. Peers are server indexes, peer sets
 * are bit sets, and times are virtual µs.
 */
public interface RaftView {
    /** The peer index that means no peer, no leader or no vote. */
    int NO_PEER = PeerSets.NO_PEER;

    /** The result of {@link #lastContact} for a peer that has sent no message. */
    long NO_CONTACT = -1;

    /** Returns this node's peer index. */
    int self();

    /** Returns the server version that this node simulates. */
    RaftProfile profile();

    RaftTimings timings();

    Role role();

    /**
     * Returns whether this node has announced itself as the leader, which it does once it is elected and has processed
     * the first entry of its term (NATS {@code Leader()}).
     */
    boolean isLeader();

    /** Returns the time at which {@link #isLeader()} became true. Undefined while it is false. */
    long leaderSince();

    /** Returns the peer index of the known leader, or {@link #NO_PEER}. */
    int leader();

    /** Returns whether any leader has been known since this node started (NATS {@code HadPreviousLeader}). */
    boolean hadLeader();

    /** Returns the time at which this node started. */
    long startedAt();

    /** Returns the time at which the node's next timer fires. */
    long deadline();

    long term();

    int votedFor();

    /** Returns the peers that voted for this node in its last campaign, including itself and voters with empty logs. */
    long votesGranted();

    long commit();

    /**
     * Returns the highest commit index received, which can exceed {@link #commit()} while applying is paused (NATS
     * {@code hcommit}).
     */
    long highestKnownCommit();

    /** Returns the last index that the state machine has processed, which is at least {@link #applied()}. */
    long processed();

    /**
     * Returns the last index that the state machine has reported as applied. A snapshot may include the entries up to
     * this index.
     */
    long applied();

    /** Returns the time at which {@link #applied()} last advanced. */
    long appliedAt();

    long lastIndex();

    long lastTerm();

    /** Returns the index of the latest snapshot, or 0 if there is none. */
    long snapshotIndex();

    /** Returns the size of the log in bytes, as the NATS store would report it. */
    long logBytes();

    /** Returns the peer set, which includes this node if it is a member. */
    long peers();

    /**
     * Returns the peer set assigned by the state machine. It equals {@link #peers()} except in the {@code textbook}
     * profile, where it is 0 until a set is assigned.
     */
    long desiredPeers();

    /** Returns the size from which the quorum is computed. It can exceed the number of known peers during bootstrap. */
    int clusterSize();

    default int quorumSize() {
        return PeerSets.quorumOf(clusterSize());
    }

    boolean isObserver();

    /** Returns whether the application of committed entries is paused. */
    boolean isPaused();

    boolean isCatchingUp();

    /**
     * Returns whether the server exceeds its storage limits, so that the node drops append entries and does not
     * campaign.
     */
    boolean isOutOfResources();

    /** Returns the time of the last message from {@code peer}, or {@link #NO_CONTACT}. */
    long lastContact(int peer);

    /** Returns the highest index that {@code peer} acknowledged to this leader. */
    long replicated(int peer);

    /**
     * Returns the number of committed entries that {@code peer} has not acknowledged, or 0 if this node is not the
     * leader (NATS {@code Peers()}).
     */
    default long lag(int peer) {
        return RaftHealth.lag(this, peer);
    }

    /** Returns whether this node considers {@code peer} up to date (NATS {@code Peers()}). */
    default boolean isPeerCurrent(int peer, long now) {
        return RaftHealth.isPeerCurrent(this, peer, now);
    }

    /**
     * Returns whether this node has committed an entry and is either the leader or an up-to-date follower that has
     * applied all commits (NATS {@code Current()}).
     */
    default boolean isCurrent(long now) {
        return RaftHealth.isCurrent(this, now);
    }

    /**
     * Returns whether {@link #isCurrent} holds or this node is making progress in applying committed entries (NATS
     * {@code Healthy()}).
     */
    default boolean isHealthy(long now) {
        return RaftHealth.isHealthy(this, now);
    }

    /** Returns whether this node and the peers recently in contact with it form a quorum (NATS {@code Quorum()}). */
    default boolean hasQuorum(long now) {
        return RaftHealth.hasQuorum(this, now);
    }

    /** Returns whether an addition or removal of {@code peer} is appended but not yet committed. */
    boolean hasPendingChange(int peer);

    /** Returns whether any membership change is appended but not yet committed. */
    boolean hasPendingChange();

    /** Returns the term at {@code index}, or 0 if the log does not contain it. */
    long termAt(long index);

    /** Returns the entries at {@code index}, which must be in the log. */
    EntryBatch entriesAt(long index);

    /** Returns the first index in the log, or {@code lastIndex() + 1} if the log is empty. */
    long firstIndex();
}
