package wavetank.core.raft.node;

import static wavetank.core.kernel.Micros.NEVER;

import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.state.CatchupState;
import wavetank.core.raft.state.LeaderState;
import wavetank.core.raft.state.Membership;
import wavetank.core.raft.storage.RaftStorage;

/** The state of one group member, which the handlers update and {@link RaftView} exposes. */
public abstract sealed class RaftState implements RaftView permits RaftNode {
    // Field order affects memory layout: the longs that heartbeats use come last, next to the smaller fields.

    // ---- identity
    final int group;
    public final byte self;
    public final RaftProfile profile;
    public final RaftTimings timings;
    long created;

    // ---- catch-up
    @Nullable
    CatchupState catchup;

    // ---- candidate, leader
    public LeaderState leaderState = LeaderState.VACANT;

    boolean announced;

    // ---- role and term
    Role role = Role.FOLLOWER;
    byte leader = NO_PEER;
    byte vote = NO_PEER;
    boolean hadLeader;

    /** Whether this node was chosen as the group's first leader (NATS {@code maybeLeader}). */
    boolean preferredLeader;

    /** Whether the leader has transferred leadership to this node (NATS {@code lxfer}). */
    boolean transferTarget;

    boolean observer;

    /** Whether the node is new, so that its empty log does not suggest data loss (NATS {@code initializing}). */
    public boolean initializing;

    /** Whether the node is an observer until it has data (NATS {@code scaleUp}). */
    public boolean scaleUp;

    public final Membership members = new Membership();
    public RareState rare = RareState.NONE;

    // ---- log position and apply progress
    public boolean paused;

    /** Whether the node drops entries because its state machine lags too far (NATS {@code quorumPaused}). */
    boolean quorumPaused;

    /** The time (virtual µs) at which {@link #applied} last advanced. */
    long appliedAt;

    long processed;
    public long applied;
    long snapshotIndex;
    public long commit;
    public long term;
    long lastTerm;
    public long lastIndex;

    /**
     * The election deadline in virtual µs, or the complement of the reset time if the timeout has not been drawn yet.
     */
    long electionAt = NEVER;

    // ---- collaborators
    public final RaftLog log;
    public final RaftStorage storage;
    final RandomSource random;

    RaftState(RaftOptions options, RaftStorage storage, RandomSource random) {
        this.group = options.group();
        this.self = (byte) options.self();
        this.profile = options.profile();
        this.timings = options.timings();
        this.initializing = !options.recovering();
        this.scaleUp = options.scaleUp() && !options.observer();
        this.observer = options.observer();
        this.storage = storage;
        this.log = storage.log;
        this.random = random;
    }

    // ---- RaftView

    @Override
    public int self() {
        return self;
    }

    @Override
    public RaftTimings timings() {
        return timings;
    }

    @Override
    public RaftProfile profile() {
        return profile;
    }

    @Override
    public Role role() {
        return role;
    }

    @Override
    public boolean isLeader() {
        return announced;
    }

    @Override
    public long leaderSince() {
        return leaderState.leaderSince;
    }

    @Override
    public int leader() {
        return leader;
    }

    @Override
    public boolean hadLeader() {
        return hadLeader;
    }

    @Override
    public long startedAt() {
        return created;
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public int votedFor() {
        return vote;
    }

    @Override
    public long voters() {
        return leaderState.votes | leaderState.emptyVotes;
    }

    @Override
    public long commit() {
        return commit;
    }

    @Override
    public long highestKnownCommit() {
        return Math.max(commit, rare.pausedCommit);
    }

    @Override
    public long processed() {
        return processed;
    }

    @Override
    public long applied() {
        return applied;
    }

    @Override
    public long appliedAt() {
        return appliedAt;
    }

    @Override
    public long lastIndex() {
        return lastIndex;
    }

    @Override
    public long lastTerm() {
        return lastTerm;
    }

    @Override
    public long snapshotIndex() {
        return snapshotIndex;
    }

    @Override
    public long logBytes() {
        return log.bytes();
    }

    @Override
    public long peers() {
        return members.peers;
    }

    @Override
    public long desiredPeers() {
        return profile.membershipProtocol.desiredPeers(members.peers, rare);
    }

    @Override
    public int clusterSize() {
        return members.clusterSize;
    }

    @Override
    public boolean isObserver() {
        return observer;
    }

    @Override
    public boolean isPaused() {
        return paused;
    }

    @Override
    public boolean isCatchingUp() {
        return catchup != null;
    }

    @Override
    public boolean isOutOfResources() {
        return rare.outOfResources;
    }

    /** Returns whether the node drops entries because its state machine lags too far (raftz {@code overrun}). */
    public boolean isOverrun() {
        return quorumPaused;
    }

    /** Returns how often the node has been overrun, as follower or leader. */
    public int overrunCount() {
        return rare.overruns;
    }

    /** Returns the number of catch-ups that this leader is serving. */
    public int activeCatchupCount() {
        return CatchupHandler.count(leaderState.activeCatchups);
    }

    @Override
    public long lastContact(int peer) {
        return members.lastContact(peer);
    }

    @Override
    public long replicated(int peer) {
        return members.replicated(peer);
    }

    @Override
    public boolean hasPendingChange(int peer) {
        return members.isChanging(peer);
    }

    @Override
    public boolean hasPendingChange() {
        return members.isChanging();
    }

    @Override
    public long termAt(long index) {
        return log.termAt(index);
    }

    @Override
    public EntryBatch entriesAt(long index) {
        return log.entriesAt(index);
    }

    @Override
    public long firstIndex() {
        return log.first();
    }
}
