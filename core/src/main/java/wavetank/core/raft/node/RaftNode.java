package wavetank.core.raft.node;

import static wavetank.core.kernel.Micros.NEVER;

import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.Role;
import wavetank.core.raft.SnapshotResult;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.core.raft.log.StateSnapshot;
import wavetank.core.raft.state.CatchupState;
import wavetank.core.raft.state.LeaderState;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.WriteKind;

/**
 * One member of a group. Its state lies in {@link RaftState}; its rules lie, one chapter each, in {@link NodeRecovery}, {@link ElectionHandler},
 * {@link LeaderHandler}, {@link AppendEntryHandler}, {@link CommitHandler}, {@link MembershipHandler}, {@link CatchupHandler}, {@link SnapshotHandler} and
 * {@link LogTruncator}.
 *
 * <p>Follower → candidate: election timer. Candidate → leader: quorum of votes. Candidate → follower: higher term, or a leader of its own.
 * Leader → follower: higher term, lost quorum, step-down, overrun, a follower ahead of it. Any → closed: stopped, removed while leading,
 * log not writable; for good.
 *
 * <p>The host gives it messages ({@link #step}), wakes it at {@link #deadline}, and after each turn calls {@link #flush}. What a step
 * commits it applies in the same event: it reads {@link #entriesAt} from {@link #nextToApply} to {@link #commit} and reports
 * {@link #applied}.
 */
public final class RaftNode extends RaftState {
    public RaftNode(RaftOptions options, RaftStorage storage, RandomSource random) {
        super(options, storage, random);
    }

    // ---- life

    /** Replays the log of the storage and arms the election timer. Call once, first. */
    public void start(long now, RaftEffects out) {
        created = now;
        NodeRecovery.start(this, now, out);
    }

    /** Stops for good; storage stays. Nothing is sent. */
    public void stop() {
        role = Role.CLOSED;
        electionAt = NEVER;
        announced = false;
        catchup = null;
        leaderState.reset();
    }

    /** What it has on disk. */
    public RaftStorage storage() {
        return storage;
    }

    // ---- input

    /** Takes one message; calls nothing but {@code out}. */
    public void step(long now, Message message, RaftEffects out) {
        if (role == Role.CLOSED) {
            return;
        }
        switch (message.kind) {
            case Message.APPEND_ENTRY, Message.CATCHUP_ENTRY ->
                AppendEntryHandler.onAppendEntry(this, now, message, out);
            case Message.APPEND_RESPONSE -> LeaderHandler.onAppendResponse(this, now, message, out);
            case Message.VOTE_REQUEST -> ElectionHandler.onVoteRequest(this, now, message, out);
            case Message.VOTE_RESPONSE -> ElectionHandler.onVoteResponse(this, now, message, out);
            case Message.PROPOSAL -> LeaderHandler.onProposal(this, now, message, out);
            case Message.REMOVE_PEER -> MembershipHandler.onRemovePeer(this, now, message, out);
            default -> throw new AssertionError(message);
        }
    }

    /** When this node wants {@link #tick} next, virtual µs. A moved deadline is no effect. */
    @Override
    public long deadline() {
        return role == Role.LEADER ? leaderState.deadline() : electionAt();
    }

    /** Whether {@link #deadline} lies before {@code time}. Mostly, no timeout need be drawn to know that. */
    public boolean isDueBefore(long time) {
        boolean possiblyDue = role == Role.LEADER || electionAt >= 0 || ~electionAt + timings.electionMin() < time;
        return possiblyDue && deadline() < time;
    }

    /** Does what is due at {@code now}. */
    public void tick(long now, RaftEffects out) {
        if (role == Role.LEADER) {
            LeaderHandler.onTick(this, now, out);
        } else if (role != Role.CLOSED && electionAt() <= now) {
            ElectionHandler.onTimeout(this, now, out);
        }
    }

    // ---- proposals

    /**
     * Queues an operation (NATS {@code Propose}); {@link #flush} sends what is queued.
     *
     * @return false if this node does not lead in {@code term}, or had to step down because it has fallen behind
     */
    public boolean propose(long now, long term, Operation operation, RaftEffects out) {
        return LeaderHandler.propose(this, now, term, operation, out);
    }

    /** As {@link #propose}, but appends and sends this batch at once, after what is queued. */
    public boolean proposeBatch(long now, long term, EntryBatch entries, RaftEffects out) {
        return LeaderHandler.proposeBatch(this, now, term, entries, out);
    }

    /** Proposes here if this node leads, else hands it to the leader without any promise (NATS {@code ForwardProposal}). */
    public void forward(long now, Operation operation, RaftEffects out) {
        if (role == Role.LEADER) {
            propose(now, term, operation, out);
        } else if (role != Role.CLOSED) {
            out.forwardProposal(operation);
        }
    }

    /** Whether {@link #flush} has something to do. */
    public boolean hasProposals() {
        return !leaderState.proposals.isEmpty();
    }

    /** Appends and sends what is queued, batched as NATS does (512 entries or 256 KiB an append entry). */
    public void flush(long now, RaftEffects out) {
        if (hasProposals()) {
            LeaderHandler.flush(this, now, out);
        }
    }

    /** Sends a snapshot of the layer above as an entry (NATS {@code SendSnapshot}: scale-up). */
    public void sendSnapshot(long now, StateSnapshot state, RaftEffects out) {
        if (role != Role.CLOSED) {
            LeaderHandler.append(this, now, EntryBatch.of(new Entry.Snapshot(state)), out);
        }
    }

    // ---- applying

    /**
     * The first index that the layer above has not processed, if it is committed; what a node's own snapshot stands for is never handed up
     * again. {@link #drainAndReplaySnapshot} does not move it back, though all from the snapshot on is to be handed up once more: who uses
     * that keeps a place of its own, as it does for a log that is cut below it.
     */
    public long nextToApply() {
        return Math.max(processed, snapshotIndex) + 1;
    }

    /** The layer above has applied everything up to {@code index} (NATS {@code Applied}). */
    public void applied(long now, long index, RaftEffects out) {
        CommitHandler.onProcessed(this, now, index, index, out);
    }

    /** It has seen everything up to {@code index} but could restart only from {@code appliedIndex} (NATS {@code Processed}). */
    public void processed(long now, long index, long appliedIndex, RaftEffects out) {
        CommitHandler.onProcessed(this, now, index, appliedIndex, out);
    }

    /** NATS {@code PauseApply}: a leader steps down first; commits are only noted until {@link #resumeApply}. */
    public void pauseApply(long now, RaftEffects out) {
        CommitHandler.pause(this, now, out);
    }

    public void resumeApply(long now, RaftEffects out) {
        CommitHandler.resume(this, now, out);
    }

    /** NATS {@code DrainAndReplaySnapshot}; false when there is no snapshot. The caller resumes later. */
    public boolean drainAndReplaySnapshot(long now, RaftEffects out) {
        return SnapshotHandler.replay(this, now, out);
    }

    // ---- snapshots

    /** Takes a snapshot at the applied index and compacts the log. */
    public SnapshotResult snapshot(long now, StateSnapshot state, boolean forced, RaftEffects out) {
        return SnapshotHandler.take(this, state, forced, out);
    }

    /** NATS {@code NeedSnapshot}: none on disk and more than one entry applied. */
    public boolean needsSnapshot() {
        return SnapshotHandler.isNeeded(storage.snapshot, applied);
    }

    /** The last snapshot on disk; there must be one. */
    public RaftSnapshot snapshot() {
        return SnapshotHandler.last(this);
    }

    // ---- leadership

    /**
     * NATS {@code StepDown}: hands over to {@code preferred} if that peer is a healthy member, else to any healthy one.
     *
     * @param preferred a peer or {@link #NO_PEER}
     * @param online peers that this server's node table does not call offline
     * @return false if this node does not lead
     */
    public boolean stepDown(long now, int preferred, long online, RaftEffects out) {
        setOnline(online);
        return LeaderHandler.stepDown(this, now, preferred, out);
    }

    /** Tells which peers the server's node table does not call offline; a leader that is removed hands over to one of them. */
    public void setOnline(long peers) {
        if (peers != rare.online) {
            ownRare().online = peers;
        }
    }

    /** NATS {@code Campaign}: in 100 to 800 ms. */
    public void campaign(long now) {
        ElectionHandler.campaign(this, now, ElectionHandler.campaignDelay(this, now));
    }

    /** NATS {@code CampaignImmediately}: in 50 ms. */
    public void campaignImmediately(long now) {
        preferredLeader = true;
        resetInitializing(now);
        ElectionHandler.campaign(this, now, ElectionHandler.IMMEDIATE_CAMPAIGN_MICROS);
    }

    public void setObserver(long now, boolean observer) {
        boolean leaving = this.observer && !observer;
        this.observer = observer;
        if (leaving) {
            resetElectionTimer(now);
        }
    }

    /** NATS {@code outOfResources}: the server exceeds its limits; append entries are dropped unread and nobody campaigns. */
    public void setOutOfResources(boolean exceeded) {
        if (exceeded != rare.outOfResources) {
            ownRare().outOfResources = exceeded;
        }
    }

    // ---- membership

    /**
     * Appends and sends it at once if this node leads; the change is in force here when this returns. In a profile that distrusts logs, a newcomer comes in when it
     * has shown that it has everything.
     */
    public MembershipResult proposeAddPeer(long now, int peer, RaftEffects out) {
        return MembershipHandler.requestAdd(this, now, peer, out);
    }

    /** As {@link #proposeAddPeer}; a node that does not lead hands it to whoever does. */
    public MembershipResult proposeRemovePeer(long now, int peer, RaftEffects out) {
        return MembershipHandler.proposeRemove(this, now, peer, out);
    }

    /** NATS {@code UpdateKnownPeers}: overwrites the local peer set, out of band, unless the profile forbids it. */
    public void updateKnownPeers(long now, long peers, RaftEffects out) {
        profile.membershipProtocol.updateKnownPeers(this, now, peers, out);
    }

    /** NATS {@code ProposeKnownPeers}: a leader overwrites its peer set and sends it as an entry; others do nothing. */
    public void proposeKnownPeers(long now, long peers, RaftEffects out) {
        if (role == Role.LEADER) {
            updateKnownPeers(now, peers, out);
            LeaderHandler.append(this, now, leaderState.peerState(members), out);
        }
    }

    /** NATS {@code AdjustBootClusterSize}: before any leader was known; at least 2. */
    public void adjustBootClusterSize(int clusterSize) {
        if (leader == NO_PEER && !hadLeader) {
            members.setClusterSize(Math.max(MembershipHandler.MIN_CLUSTER_SIZE, clusterSize));
        }
    }

    /** NATS {@code AdjustClusterSize}: a leader sets it and sends it; at least 2. */
    public void adjustClusterSize(long now, int clusterSize, RaftEffects out) {
        if (role == Role.LEADER) {
            members.setClusterSize(Math.max(MembershipHandler.MIN_CLUSTER_SIZE, clusterSize));
            LeaderHandler.append(this, now, leaderState.peerState(members), out);
        }
    }

    // ---- transitions that several chapters share

    long draw(long bound, RandomStream randomStream, long now) {
        return random.below(bound, randomStream, group, self, now);
    }

    /** The office of a node that stands for election, or has done so. */
    LeaderState ownLeaderState() {
        if (leaderState == LeaderState.VACANT) {
            leaderState = new LeaderState();
        }
        return leaderState;
    }

    /** The rare state of a node that has some. */
    public RareState ownRare() {
        if (rare == RareState.NONE) {
            rare = new RareState();
        }
        return rare;
    }

    /** Each append entry does this, and few of these timers ever run out: the timeout is drawn when somebody asks. */
    void resetElectionTimer(long now) {
        electionAt = ~now;
    }

    /** When the election timer runs out. */
    long electionAt() {
        if (electionAt < 0) {
            electionAt = ElectionHandler.electionDeadline(~electionAt, timings, random, group, self);
        }
        return electionAt;
    }

    boolean isVotePersisted() {
        return storage.term == term && storage.vote == vote;
    }

    boolean arePeersPersisted() {
        return storage.peers == members.peers && storage.clusterSize == members.clusterSize;
    }

    /** NATS {@code writeTermVote}; false when it cannot be written, and then this node is closed. */
    boolean persistVote(RaftEffects out) {
        if (isVotePersisted()) {
            return true;
        }
        if (!writable(WriteKind.VOTE, out)) {
            return false;
        }
        out.beforeWrite(WriteKind.VOTE);
        storage.writeVote(term, vote);
        out.persistedVote();
        return true;
    }

    /** NATS {@code writePeerState}. */
    void persistPeers(RaftEffects out) {
        if (!arePeersPersisted() && writable(out)) {
            storage.writePeers(members.peers, members.clusterSize);
            out.persistedPeers();
        }
    }

    boolean writable(WriteKind kind, RaftEffects out) {
        return storage.hasNoWriteFaults() || isWritten(kind, out);
    }

    private boolean isWritten(WriteKind kind, RaftEffects out) {
        storage.attemptWrite(kind);
        return writable(out);
    }

    /** NATS {@code setWriteErr}: a write that fails closes the node for good. */
    boolean writable(RaftEffects out) {
        String error = storage.writeError();
        if (error == null) {
            return true;
        }
        if (role != Role.CLOSED) {
            out.log(LogLevel.ERROR, "Critical write error: " + error);
            stop();
            out.closed();
        }
        return false;
    }

    /** A higher term has been seen: no vote in it yet. The caller persists. */
    void adoptTerm(long newTerm) {
        assert newTerm > term : newTerm + " <= " + term;
        term = newTerm;
        vote = NO_PEER;
    }

    /** NATS {@code storeToWAL}: the entry after the last one; false when it cannot be written, and then this node is closed. */
    boolean store(long now, long entryTerm, long entryCommit, EntryBatch entries, RaftEffects out) {
        if (!writable(WriteKind.LOG, out)) {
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

    /** NATS {@code updateLeader}. */
    void updateLeader(int newLeader, RaftEffects out) {
        boolean wasLeader = leader == self;
        leader = (byte) newLeader;
        if (newLeader != NO_PEER && !hadLeader) {
            hadLeader = true;
            onFirstLeader(newLeader, out);
        }
        if (newLeader != self && !wasLeader) {
            members.resetProgressExcept(newLeader);
        }
    }

    private void onFirstLeader(int first, RaftEffects out) {
        if (preferredLeader) {
            preferredLeader = false;
            if (first != self) {
                out.leadershipChanged(false, term);
            }
        }
    }

    /** NATS {@code switchToFollower}: proposals that are not stored vanish. */
    void becomeFollower(long now, int newLeader, RaftEffects out) {
        announced = false;
        transferTarget = false;
        leaderState.reset();
        updateLeader(newLeader, out);
        boolean wasLeader = role == Role.LEADER;
        role = Role.FOLLOWER;
        resetElectionTimer(now);
        if (wasLeader) {
            out.leadershipChanged(false, term);
        }
        persistVote(out);
    }

    /** NATS {@code resetInitializing}: the node has data, or is to make some. */
    void resetInitializing(long now) {
        initializing = false;
        if (scaleUp) {
            scaleUp = false;
            setObserver(now, false);
        }
    }

    /** NATS {@code createCatchup}. */
    CatchupState beginCatchup(long now, long targetTerm, long targetIndex) {
        CatchupState last = catchup == null ? rare.endedCatchup : catchup;
        CatchupState begun = last == null ? new CatchupState() : last;
        begun.begin(targetTerm, targetIndex, lastIndex, now);
        catchup = begun;
        return begun;
    }

    /** NATS {@code cancelCatchup}: done, or given up. */
    void endCatchup(RaftEffects out) {
        CatchupState ended = catchup;
        if (ended == null) {
            return;
        }
        catchup = null;
        ownRare().endedCatchup = ended;
        if (ended.signalled) {
            out.catchupChanged(false);
        }
    }

    // ---- assertions

    /** Whether the log has the last term that the node knows of. */
    boolean endsInLastTerm() {
        return log.isEmpty() || log.termAt(lastIndex) == lastTerm;
    }

    /**
     * What must be so between steps (spec: I9, I11, I13 to I16; the last two are asserted where entries are sent and acknowledged). For
     * {@code assert node.invariant()}. A closed node promises nothing: it may have been stopped at any point of its start or of a step.
     */
    public boolean invariant() {
        if (role == Role.CLOSED) {
            return true;
        }
        assert log.isEmpty() || log.last() == lastIndex : log + " but last index " + lastIndex;
        assert commit <= lastIndex : commit + " > " + lastIndex;
        assert applied <= processed : applied + " > " + processed;
        assert processed <= Math.max(commit, rare.pausedCommit) : processed + " > " + commit;
        assert !announced || role == Role.LEADER : role;
        assert !announced || leaderState.announceIndex == 0 : leaderState.announceIndex;
        assert role != Role.LEADER || leader == self : leader;
        assert role != Role.CANDIDATE || leader == NO_PEER : leader;
        assert role == Role.LEADER || leaderState.proposals.isEmpty() : leaderState.proposals.size();
        assert role == Role.LEADER || leaderState.activeCatchups == null : role;
        assert storage.term <= term : storage.term + " > " + term;
        return true;
    }
}
