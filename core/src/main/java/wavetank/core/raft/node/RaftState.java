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

/** What a member of a group knows: the state that its rules change, and how it looks from outside. */
public abstract sealed class RaftState implements RaftView permits RaftNode {
    // Fields of one size lie in memory as they are declared: what heartbeats touch comes last among the longs, next to
    // what is smaller.

    // ---- who, fixed
    final int group;
    public final byte self;
    public final RaftProfile profile;
    public final RaftTimings timings;
    long created;

    // ---- follower, catching up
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

    /** NATS {@code maybeLeader}: was told to campaign first. */
    boolean preferredLeader;

    /** NATS {@code lxfer}: a leader has handed over to this node. */
    boolean transferTarget;

    boolean observer;

    /** An empty log is no sign of a lost disk (NATS {@code initializing}). */
    public boolean initializing;

    /** Observer until it has data (NATS {@code scaleUp}). */
    public boolean scaleUp;

    public final Membership members = new Membership();
    public RareState rare = RareState.NONE;

    // ---- log: the last entry, and how far the rest has come
    public boolean paused;

    /** NATS {@code quorumPaused}: too far behind in applying, deaf. */
    boolean quorumPaused;

    /** When {@link #applied} last moved. */
    long appliedAt;

    long processed;
    public long applied;
    long snapshotIndex;
    public long commit;
    public long term;
    long lastTerm;
    public long lastIndex;

    /**
     * When the election timer runs out, virtual µs; below 0: it was armed at {@code ~electionAt}, and nobody has asked since. See {@link
     * RaftNode#electionAt()}.
     */
    long electionAt = NEVER;

    // ---- what is used more rarely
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

    // ---- as seen from outside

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

    /** Whether it is deaf because its applying lags too far behind (raftz {@code overrun}). */
    public boolean isOverrun() {
        return quorumPaused;
    }

    /** How often it was, or stepped down for it. */
    public int overrunCount() {
        return rare.overruns;
    }

    /** Catch-ups that this leader serves. */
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
