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
 * One member of a Raft group: a deterministic state machine that takes the current time and an input, and reports its
 * outputs to a {@link RaftEffects}. This class dispatches inputs to the handlers; {@link RaftState} holds the state.
 *
 * <p>The host delivers messages with {@link #step}, calls {@link #tick} at {@link #deadline}, and calls {@link #flush}
 * after each event. It applies committed entries in the same event: it reads {@link #entriesAt} from
 * {@link #nextToApply} to {@link #commit} and reports its progress with {@link #applied}. All times are virtual µs.
 */
public final class RaftNode extends RaftState {
    public RaftNode(RaftOptions options, RaftStorage storage, RandomSource random) {
        super(options, storage, random);
    }

    // ---- lifecycle

    /** Recovers the persisted state and starts the election timer. Must be called once, before any other input. */
    public void start(long now, RaftEffects out) {
        created = now;
        NodeRecovery.start(this, now, out);
    }

    /** Closes the node permanently without sending anything. The storage is kept. */
    public void stop() {
        role = Role.CLOSED;
        electionAt = NEVER;
        announced = false;
        catchup = null;
        leaderState.reset();
    }

    /** Returns the node's persistent state. */
    public RaftStorage storage() {
        return storage;
    }

    // ---- input

    /** Handles one message. A closed node ignores it. */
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

    /**
     * Returns the virtual time (µs) of the next {@link #tick}. Changes are not reported as effects, so the host must
     * poll after each input.
     */
    @Override
    public long deadline() {
        return role == Role.LEADER ? leaderState.deadline() : electionAt();
    }

    /**
     * Returns whether {@link #deadline} is before {@code time}, usually without drawing the random election timeout.
     */
    public boolean isDueBefore(long time) {
        boolean possiblyDue = role == Role.LEADER || electionAt >= 0 || ~electionAt + timings.electionMin() < time;
        return possiblyDue && deadline() < time;
    }

    /** Fires the timers that are due at {@code now}. */
    public void tick(long now, RaftEffects out) {
        if (role == Role.LEADER) {
            LeaderHandler.onTick(this, now, out);
        } else if (role != Role.CLOSED && electionAt() <= now) {
            ElectionHandler.onTimeout(this, now, out);
        }
    }

    // ---- proposals

    /**
     * Queues an operation until the next {@link #flush} (NATS {@code Propose}).
     *
     * @return false if this node is not the leader of {@code term}, or has stepped down because it is overrun
     */
    public boolean propose(long now, long term, Operation operation, RaftEffects out) {
        return LeaderHandler.propose(this, now, term, operation, out);
    }

    /** Like {@link #propose}, but flushes the queue and then appends and sends the batch immediately. */
    public boolean proposeBatch(long now, long term, EntryBatch entries, RaftEffects out) {
        return LeaderHandler.proposeBatch(this, now, term, entries, out);
    }

    /**
     * Proposes the operation if this node is the leader, otherwise forwards it with no guarantee of delivery (NATS
     * {@code ForwardProposal}).
     */
    public void forward(long now, Operation operation, RaftEffects out) {
        if (role == Role.LEADER) {
            propose(now, term, operation, out);
        } else if (role != Role.CLOSED) {
            out.forwardProposal(operation);
        }
    }

    /** Returns whether proposals are waiting for {@link #flush}. */
    public boolean hasProposals() {
        return !leaderState.proposals.isEmpty();
    }

    /** Appends and sends the queued proposals in batches of at most 512 entries or 256 KiB, as NATS does. */
    public void flush(long now, RaftEffects out) {
        if (hasProposals()) {
            LeaderHandler.flush(this, now, out);
        }
    }

    /** Replicates a state machine snapshot as a log entry, for a scale-up (NATS {@code SendSnapshot}). */
    public void sendSnapshot(long now, StateSnapshot state, RaftEffects out) {
        if (role != Role.CLOSED) {
            LeaderHandler.append(this, now, EntryBatch.of(new Entry.Snapshot(state)), out);
        }
    }

    // ---- applying

    /**
     * Returns the first index that the state machine has not processed and the snapshot does not cover.
     *
     * <p>{@link #drainAndReplaySnapshot} does not rewind this index. A host that calls it must track its own position,
     * and must also rewind that position when the log is truncated.
     */
    public long nextToApply() {
        return Math.max(processed, snapshotIndex) + 1;
    }

    /** Records that the state machine has applied all entries up to {@code index} (NATS {@code Applied}). */
    public void applied(long now, long index, RaftEffects out) {
        CommitHandler.onProcessed(this, now, index, index, out);
    }

    /**
     * Records that the state machine has processed all entries up to {@code index}, but could restart only from
     * {@code appliedIndex} (NATS {@code Processed}).
     */
    public void processed(long now, long index, long appliedIndex, RaftEffects out) {
        CommitHandler.onProcessed(this, now, index, appliedIndex, out);
    }

    /** Defers commits until {@link #resumeApply}. A leader steps down first (NATS {@code PauseApply}). */
    public void pauseApply(long now, RaftEffects out) {
        CommitHandler.pause(this, now, out);
    }

    public void resumeApply(long now, RaftEffects out) {
        CommitHandler.resume(this, now, out);
    }

    /**
     * Pauses and redelivers the last snapshot (NATS {@code DrainAndReplaySnapshot}). The caller must resume later.
     *
     * @return false if there is no readable snapshot
     */
    public boolean drainAndReplaySnapshot(long now, RaftEffects out) {
        return SnapshotHandler.replay(this, now, out);
    }

    // ---- snapshots

    /** Takes a snapshot at the applied index and compacts the log. */
    public SnapshotResult snapshot(long now, StateSnapshot state, boolean forced, RaftEffects out) {
        return SnapshotHandler.take(this, state, forced, out);
    }

    /** Returns whether there is no snapshot although more than one entry is applied (NATS {@code NeedSnapshot}). */
    public boolean needsSnapshot() {
        return SnapshotHandler.isNeeded(storage.snapshot, applied);
    }

    /** Returns the persisted snapshot, which must exist. */
    public RaftSnapshot snapshot() {
        return SnapshotHandler.last(this);
    }

    // ---- leadership

    /**
     * Transfers leadership to {@code preferred} if that peer is healthy, otherwise to any healthy peer (NATS
     * {@code StepDown}).
     *
     * @param preferred a peer or {@link #NO_PEER}
     * @param online the servers that are not marked offline in this server's node table
     * @return false if this node is not the leader
     */
    public boolean stepDown(long now, int preferred, long online, RaftEffects out) {
        setOnline(online);
        return LeaderHandler.stepDown(this, now, preferred, out);
    }

    /** Sets the servers that are not marked offline. A leader that is removed transfers leadership to one of them. */
    public void setOnline(long peers) {
        if (peers != rare.online) {
            ownRare().online = peers;
        }
    }

    /** Starts an election after a random delay of 100 to 800 ms (NATS {@code Campaign}). */
    public void campaign(long now) {
        ElectionHandler.campaign(this, now, ElectionHandler.campaignDelay(this, now));
    }

    /** Starts an election after 50 ms (NATS {@code CampaignImmediately}). */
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

    /**
     * Sets whether the server exceeds its resource limits (NATS {@code outOfResources}). If so, the node drops append
     * entries and does not campaign.
     */
    public void setOutOfResources(boolean exceeded) {
        if (exceeded != rare.outOfResources) {
            ownRare().outOfResources = exceeded;
        }
    }

    // ---- membership

    /**
     * Proposes the addition of a peer if this node is the leader (NATS {@code ProposeAddPeer}). The profile determines
     * when it takes effect; {@code textbook} waits until the peer has caught up.
     */
    public MembershipResult proposeAddPeer(long now, int peer, RaftEffects out) {
        return MembershipHandler.requestAdd(this, now, peer, out);
    }

    /** Proposes the removal of a peer, or forwards it to the leader (NATS {@code ProposeRemovePeer}). */
    public MembershipResult proposeRemovePeer(long now, int peer, RaftEffects out) {
        return MembershipHandler.proposeRemove(this, now, peer, out);
    }

    /**
     * Overwrites the local peer set without going through the log (NATS {@code UpdateKnownPeers}). In {@code textbook}
     * it only sets the desired peers.
     */
    public void updateKnownPeers(long now, long peers, RaftEffects out) {
        profile.membershipProtocol.updateKnownPeers(this, now, peers, out);
    }

    /** Overwrites and replicates the peer set if this node is the leader (NATS {@code ProposeKnownPeers}). */
    public void proposeKnownPeers(long now, long peers, RaftEffects out) {
        if (role == Role.LEADER) {
            updateKnownPeers(now, peers, out);
            LeaderHandler.append(this, now, leaderState.peerState(members), out);
        }
    }

    /** Sets the cluster size, to at least 2, if no leader has been known yet (NATS {@code AdjustBootClusterSize}). */
    public void adjustBootClusterSize(int clusterSize) {
        if (leader == NO_PEER && !hadLeader) {
            members.setClusterSize(Math.max(MembershipHandler.MIN_CLUSTER_SIZE, clusterSize));
        }
    }

    /**
     * Sets the cluster size, to at least 2, and replicates it if this node is the leader (NATS
     * {@code AdjustClusterSize}).
     */
    public void adjustClusterSize(long now, int clusterSize, RaftEffects out) {
        if (role == Role.LEADER) {
            members.setClusterSize(Math.max(MembershipHandler.MIN_CLUSTER_SIZE, clusterSize));
            LeaderHandler.append(this, now, leaderState.peerState(members), out);
        }
    }

    // ---- state changes shared by the handlers

    long draw(long bound, RandomStream randomStream, long now) {
        return random.below(bound, randomStream, group, self, now);
    }

    /** Returns this node's own leader state, allocating it on first use. */
    LeaderState ownLeaderState() {
        if (leaderState == LeaderState.VACANT) {
            leaderState = new LeaderState();
        }
        return leaderState;
    }

    /** Returns this node's own optional state, allocating it on first use. */
    public RareState ownRare() {
        if (rare == RareState.NONE) {
            rare = new RareState();
        }
        return rare;
    }

    /**
     * Restarts the election timer. The random timeout is drawn lazily, because most timers are reset before they fire.
     */
    void resetElectionTimer(long now) {
        electionAt = ~now;
    }

    /** Returns the election deadline in virtual µs. */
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

    /**
     * Persists the term and vote if they changed (NATS {@code writeTermVote}). Returns false, and closes the node, if
     * the write fails.
     */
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

    /** Persists the peer set if it changed (NATS {@code writePeerState}). */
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

    /** Returns whether the storage accepts writes, and closes the node if it does not (NATS {@code setWriteErr}). */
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

    /** Moves to a higher term and clears the vote. The caller must persist both. */
    void adoptTerm(long newTerm) {
        assert newTerm > term : newTerm + " <= " + term;
        term = newTerm;
        vote = NO_PEER;
    }

    /**
     * Appends an entry to the log (NATS {@code storeToWAL}). Returns false, and closes the node, if the write fails.
     */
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

    /** Records the current leader (NATS {@code updateLeader}). */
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

    /** Becomes a follower and drops queued proposals (NATS {@code switchToFollower}). */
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

    /** Ends initialization because the node has data or is about to campaign (NATS {@code resetInitializing}). */
    void resetInitializing(long now) {
        initializing = false;
        if (scaleUp) {
            scaleUp = false;
            setObserver(now, false);
        }
    }

    /** Starts a catch-up towards the given log position (NATS {@code createCatchup}). */
    CatchupState beginCatchup(long now, long targetTerm, long targetIndex) {
        CatchupState last = catchup == null ? rare.endedCatchup : catchup;
        CatchupState begun = last == null ? new CatchupState() : last;
        begun.begin(targetTerm, targetIndex, lastIndex, now);
        catchup = begun;
        return begun;
    }

    /** Ends the active catch-up, if any (NATS {@code cancelCatchup}). */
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

    /** Returns whether the log's last term matches the cached last term. */
    boolean endsInLastTerm() {
        return log.isEmpty() || log.termAt(lastIndex) == lastTerm;
    }

    /**
     * Asserts the invariants that hold between steps and returns true, for use in {@code assert node.invariant()}. A
     * closed node is not checked, because it may have stopped in the middle of a step.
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
