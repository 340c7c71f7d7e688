package wavetank.core.raft.node;

import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.PeerSets;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.state.ApplyProgress;
import wavetank.core.raft.state.CatchupState;
import wavetank.core.raft.state.ElectionTimer;
import wavetank.core.raft.state.LeaderState;
import wavetank.core.raft.state.LogLossRecovery;
import wavetank.core.raft.state.Membership;
import wavetank.core.raft.state.OverrunGuard;
import wavetank.core.raft.state.PeerAdmission;
import wavetank.core.raft.state.VoteTally;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.WriteKind;

/**
 * The state of one group member and the operations that keep it consistent.
 *
 * <p>The role, term, vote and leader are private to this class, and every role change goes through {@link
 * #transitionTo}. The remaining state is divided among the components in {@code wavetank.core.raft.state}. The
 * handlers in this package implement the protocol on top of both.
 */
public abstract class RaftState implements RaftView {
    // ---- configuration
    final int groupId;
    final RandomSource random;
    final MembershipProtocol protocol;
    private final byte self;
    private final RaftProfile profile;
    private final RaftTimings timings;

    // ---- components
    final RaftStorage storage;
    final RaftLog log;
    final ApplyProgress progress = new ApplyProgress();
    final ElectionTimer electionTimer;
    final Membership members = new Membership();
    final CatchupState catchup = new CatchupState();
    final OverrunGuard overrun = new OverrunGuard();
    final LeaderState leaderState;
    final VoteTally tally = new VoteTally();
    final PeerAdmission admission = new PeerAdmission();

    // ---- role and term
    private Role role = Role.FOLLOWER;
    private long term;
    private byte vote = NO_PEER;
    private byte leader = NO_PEER;
    private boolean hadLeader;

    /** The position of the last entry, which may be in the snapshot instead of the log. */
    private long lastTerm;

    private long lastIndex;

    // ---- conditions for campaigning and voting
    private boolean observer;

    /** Whether the node is an observer until it has data (NATS {@code scaleUp}). */
    private boolean scaleUp;

    /** Whether the node is new, so that its empty log does not suggest data loss (NATS {@code initializing}). */
    private boolean initializing;

    /** Whether this node was chosen as the group's first leader (NATS {@code maybeLeader}). */
    private boolean preferredLeader;

    /** Whether the leader has transferred leadership to this node (NATS {@code lxfer}). */
    private boolean transferTarget;

    private @Nullable LogLossRecovery logLossRecovery;
    private long startedAt;

    /** The time of the last lost-quorum notification (NATS {@code llqrt}), or 0. */
    private long lostQuorumSignalledAt;

    // ---- set by the host
    private boolean outOfResources;
    private long onlinePeers = PeerSets.ALL;

    RaftState(RaftOptions options, RaftStorage storage, RandomSource random, MembershipProtocol protocol) {
        this.groupId = options.group();
        this.self = (byte) options.self();
        this.profile = options.profile();
        this.timings = options.timings();
        this.initializing = !options.recovering();
        this.scaleUp = options.scaleUp() && !options.observer();
        this.observer = options.observer();
        this.storage = storage;
        this.log = storage.log();
        this.random = random;
        this.protocol = protocol;
        this.electionTimer = new ElectionTimer(timings, random, groupId, self);
        this.leaderState = new LeaderState(timings);
    }

    // ---- role transitions

    /** Changes the role. No other method assigns the role; {@link TransitionReason} lists the legal transitions. */
    private void transitionTo(Role newRole, TransitionReason reason) {
        assert reason.allows(role, newRole) : "illegal transition " + role + " -> " + newRole + " on " + reason;
        role = newRole;
        if (newRole == Role.FOLLOWER || newRole == Role.CLOSED) {
            leaderState.deactivate();
        }
    }

    /**
     * Starts the next term as a candidate (NATS {@code switchToCandidate}). Returns false if the term cannot be
     * persisted.
     */
    boolean becomeCandidate(long now, RaftEffects out) {
        adoptTerm(term + 1);
        overrun.resumeQuorum();
        updateLeader(NO_PEER, out);
        transitionTo(Role.CANDIDATE, TransitionReason.ELECTION_TIMEOUT);
        electionTimer.reset(now);
        return persistVote(out);
    }

    /**
     * Becomes the leader (NATS {@code switchToLeader}). The caller must then append the first entry of the term, at
     * {@code firstIndexOfTerm}.
     */
    void becomeLeader(long now, long firstIndexOfTerm, RaftEffects out) {
        transferTarget = false;
        if (logLossRecovery != null) {
            completeLogLossRecovery(); // a recovering node wins an election only if all logs are empty
        }
        updateLeader(self, out);
        transitionTo(Role.LEADER, TransitionReason.ELECTION_WON);
        electionTimer.cancel();
        leaderState.activate(now, firstIndexOfTerm);
    }

    /**
     * Notifies the state machine that this node is the leader. Called once the state machine has processed the first
     * entry of the term.
     */
    void announceLeadership(long now, RaftEffects out) {
        leaderState.announce(now);
        out.leadershipChanged(true, term);
    }

    /**
     * Becomes a follower and drops queued proposals (NATS {@code switchToFollower}). Does nothing if a failed write
     * earlier in this step has closed the node.
     *
     * @param newLeader the leader to follow, or {@link #NO_PEER}
     */
    void becomeFollower(long now, int newLeader, TransitionReason reason, RaftEffects out) {
        if (role == Role.CLOSED) {
            return;
        }
        boolean wasLeader = role == Role.LEADER;
        transferTarget = false;
        transitionTo(Role.FOLLOWER, reason);
        updateLeader(newLeader, out);
        electionTimer.reset(now);
        if (wasLeader) {
            out.leadershipChanged(false, term);
        }
        persistVote(out);
    }

    /** Closes the node permanently. The storage is kept. */
    void close(TransitionReason reason) {
        if (role != Role.CLOSED) {
            transitionTo(Role.CLOSED, reason);
        }
        electionTimer.cancel();
        catchup.end();
    }

    /** Records the current leader (NATS {@code updateLeader}). */
    void updateLeader(int newLeader, RaftEffects out) {
        boolean wasLeader = leader == self;
        leader = (byte) newLeader;
        if (newLeader != NO_PEER && !hadLeader) {
            hadLeader = true;
            if (preferredLeader && newLeader != self) {
                out.leadershipChanged(false, term);
            }
            preferredLeader = false;
        }
        if (newLeader != self && !wasLeader) {
            members.resetProgressExcept(newLeader);
        }
    }

    // ---- term and vote

    /** Moves to a higher term and clears the vote. The caller must persist both. */
    void adoptTerm(long newTerm) {
        assert newTerm > term : "term " + newTerm + " is not higher than " + term;
        term = newTerm;
        vote = NO_PEER;
    }

    /** Votes for a candidate in the current term and persists the vote. Returns false if the write fails. */
    boolean voteFor(int candidate, RaftEffects out) {
        assert canVoteFor(candidate) : "vote for " + candidate + " after " + vote + " in term " + term;
        vote = (byte) candidate;
        return persistVote(out);
    }

    boolean canVoteFor(int candidate) {
        return vote == NO_PEER || vote == candidate;
    }

    /** Withdraws a vote that could not be persisted and was therefore never sent. */
    void withdrawVote() {
        assert role == Role.CLOSED : role;
        vote = NO_PEER;
    }

    // ---- persistence; a failed write closes the node

    /** Persists the term and vote if they changed (NATS {@code writeTermVote}). Returns false if the write fails. */
    boolean persistVote(RaftEffects out) {
        if (isVotePersisted()) {
            return true;
        }
        if (!tryWrite(WriteKind.VOTE, out)) {
            return false;
        }
        out.beforeWrite(WriteKind.VOTE);
        storage.writeVote(term, vote);
        out.persistedVote();
        return true;
    }

    boolean isVotePersisted() {
        return storage.term() == term && storage.vote() == vote;
    }

    /** Persists the peer set if it changed (NATS {@code writePeerState}). */
    void persistPeers(RaftEffects out) {
        if (!arePeersPersisted() && checkWritable(out)) {
            storage.writePeers(members.peers(), members.clusterSize());
            out.persistedPeers();
        }
    }

    boolean arePeersPersisted() {
        return storage.peers() == members.peers() && storage.clusterSize() == members.clusterSize();
    }

    /** Appends an entry to the log (NATS {@code storeToWAL}). Returns false if the write fails. */
    boolean store(long now, long entryTerm, long entryCommit, EntryBatch entries, RaftEffects out) {
        if (!tryWrite(WriteKind.LOG, out)) {
            return false;
        }
        out.beforeWrite(WriteKind.LOG);
        storage.syncIfDue(now);
        int bytes = log.append(entryTerm, entryCommit, lastTerm, lastIndex, entries);
        lastTerm = entryTerm;
        lastIndex++;
        assert log.last() == lastIndex : log + " but last index " + lastIndex;
        out.stored(lastIndex, bytes);
        return true;
    }

    /** Sets the position of the last entry after a truncation, a snapshot or recovery. */
    void setLastEntry(long entryTerm, long index) {
        lastTerm = entryTerm;
        lastIndex = index;
    }

    /** Returns whether a write of the given kind succeeds now. A failure closes the node. */
    boolean tryWrite(WriteKind kind, RaftEffects out) {
        if (storage.hasNoWriteFaults()) {
            return true;
        }
        storage.attemptWrite(kind);
        return checkWritable(out);
    }

    /** Returns whether the storage is writable, and closes the node if it is not (NATS {@code setWriteErr}). */
    private boolean checkWritable(RaftEffects out) {
        String error = storage.writeError();
        if (error != null && role != Role.CLOSED) {
            out.log(LogLevel.ERROR, "Critical write error: " + error);
            close(TransitionReason.WRITE_FAILED);
            out.closed();
        }
        return error == null;
    }

    // ---- catch-up notifications

    /** Notifies the state machine of the active catch-up, once per catch-up (NATS {@code sendCatchupSignal}). */
    void signalCatchup(RaftEffects out) {
        if (catchup.markSignalled()) {
            out.catchupChanged(true);
        }
    }

    /** Ends the active catch-up, if any (NATS {@code cancelCatchup}). */
    void endCatchup(RaftEffects out) {
        if (catchup.end()) {
            out.catchupChanged(false);
        }
    }

    // ---- conditions for campaigning and voting

    /** Sets whether the node is an observer, which votes but never campaigns. */
    public void setObserver(long now, boolean isObserver) {
        if (observer && !isObserver) {
            electionTimer.reset(now);
        }
        observer = isObserver;
    }

    /**
     * Sets whether the server exceeds its resource limits (NATS {@code outOfResources}). If so, the node drops append
     * entries and does not campaign.
     */
    public void setOutOfResources(boolean exceeded) {
        outOfResources = exceeded;
    }

    /** Sets the servers that are not marked offline. Leadership is transferred only to one of them. */
    public void setOnlinePeers(long peers) {
        onlinePeers = peers;
    }

    long onlinePeers() {
        return onlinePeers;
    }

    boolean isInitializing() {
        return initializing;
    }

    boolean isScalingUp() {
        return scaleUp;
    }

    /** Ends initialization because the node has data or is about to campaign (NATS {@code resetInitializing}). */
    void endInitialization(long now) {
        initializing = false;
        if (scaleUp) {
            scaleUp = false;
            setObserver(now, false);
        }
    }

    void markPreferredLeader() {
        preferredLeader = true;
    }

    void markTransferTarget() {
        transferTarget = true;
    }

    boolean isTransferTarget() {
        return transferTarget;
    }

    long lostQuorumSignalledAt() {
        return lostQuorumSignalledAt;
    }

    void recordLostQuorumSignal(long time) {
        lostQuorumSignalledAt = time;
    }

    /** Returns a random value in [0, bound) that depends only on the stream, this member and the time. */
    long randomBelow(long bound, RandomStream stream, long now) {
        return random.below(bound, stream, groupId, self, now);
    }

    // ---- recovery from log loss

    boolean isRecoveringFromLogLoss() {
        return logLossRecovery != null;
    }

    /** Starts recovery from log loss. The loss is recorded in the storage, so a restart does not end the recovery. */
    void startLogLossRecovery(long now) {
        storage.markLogLost();
        initializing = false;
        logLossRecovery = new LogLossRecovery(now, timings, !members.contains(self));
    }

    /**
     * Advances an active log loss recovery after this node has accepted a broadcast (not catch-up) append entry that
     * follows {@code prevIndex}.
     */
    void advanceLogLossRecovery(long now, long prevIndex) {
        if (logLossRecovery != null && logLossRecovery.onLiveEntry(this, now, prevIndex)) {
            completeLogLossRecovery();
        }
    }

    private void completeLogLossRecovery() {
        storage.markLogRecovered();
        logLossRecovery = null;
    }

    // ---- restoring a new node from storage or from quiescence

    void restoreTermAndVote(long startTime, long savedTerm, int savedVote) {
        assert term == 0 && vote == NO_PEER : "node is already started";
        startedAt = startTime;
        term = savedTerm;
        vote = (byte) savedVote;
    }

    /** Updates the start-up flags after log replay: a node that has data is neither new nor scaling up. */
    void finishReplay() {
        initializing &= lastIndex == 0;
        scaleUp &= initializing;
        observer |= scaleUp;
    }

    /** Restores the role of a node that is rebuilt from its quiesced form. The caller restores the timers. */
    void restoreRole(int savedLeader, boolean savedScaleUp) {
        leader = (byte) savedLeader;
        hadLeader = true;
        scaleUp = savedScaleUp;
        if (savedLeader == self) {
            transitionTo(Role.LEADER, TransitionReason.WOKEN);
        }
    }

    // ---- assertions

    /**
     * Asserts the invariants that hold between steps and returns true, for use in an {@code assert}. A
     * closed node is not checked, because it may have stopped in the middle of a step.
     */
    public boolean assertInvariants() {
        if (role == Role.CLOSED) {
            return true;
        }
        assert log.isEmpty() || log.last() == lastIndex : log + " but last index " + lastIndex;
        assert role != Role.LEADER || leader == self : "leader follows " + leader;
        assert role != Role.CANDIDATE || leader == NO_PEER : "candidate follows " + leader;
        assert storage.term() <= term : "persisted term " + storage.term() + " > " + term;
        return progress.assertInvariants(lastIndex) && leaderState.assertInvariants(role == Role.LEADER);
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
        return leaderState.isAnnounced();
    }

    @Override
    public long leaderSince() {
        return leaderState.announcedAt();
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
        return startedAt;
    }

    @Override
    public long deadline() {
        return role == Role.LEADER ? leaderState.deadline() : electionTimer.deadline();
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
    public long votesGranted() {
        return tally.votesGranted();
    }

    @Override
    public long commit() {
        return progress.commit();
    }

    @Override
    public long highestKnownCommit() {
        return progress.highestKnownCommit();
    }

    @Override
    public long processed() {
        return progress.processed();
    }

    @Override
    public long applied() {
        return progress.applied();
    }

    @Override
    public long appliedAt() {
        return progress.appliedAt();
    }

    @Override
    public long snapshotIndex() {
        return progress.snapshotIndex();
    }

    @Override
    public long firstIndex() {
        return log.first();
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
    public long logBytes() {
        return log.bytes();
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
    public long peers() {
        return members.peers();
    }

    @Override
    public long desiredPeers() {
        return profile.changesPeersOnlyThroughLog() ? admission.desiredPeers() : members.peers();
    }

    @Override
    public int clusterSize() {
        return members.clusterSize();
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
        return members.hasPendingChange(peer);
    }

    @Override
    public boolean hasPendingChange() {
        return members.hasPendingChange();
    }

    @Override
    public boolean isObserver() {
        return observer;
    }

    @Override
    public boolean isPaused() {
        return progress.isPaused();
    }

    @Override
    public boolean isCatchingUp() {
        return catchup.isActive();
    }

    @Override
    public boolean isOutOfResources() {
        return outOfResources;
    }

    /**
     * Returns whether the node drops incoming entries because its state machine is too far behind (the {@code overrun}
     * field of the NATS {@code /raftz} endpoint).
     */
    public boolean isOverrun() {
        return overrun.isQuorumPaused();
    }

    /** Returns how often the node, as follower or leader, has exceeded the limit on its backlog of entries. */
    public int overrunCount() {
        return overrun.overrunCount();
    }

    /** Returns the number of catch-ups that this leader is serving. */
    public int activeCatchupCount() {
        return leaderState.catchupCount();
    }
}
