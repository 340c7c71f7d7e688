package wavetank.core.raft.node;

import static java.util.Objects.requireNonNull;

import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.Role;
import wavetank.core.raft.SnapshotResult;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.core.raft.log.StateSnapshot;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.raft.storage.RaftStorage;

/**
 * One member of a Raft group: a deterministic state machine that takes the current time and an input, and reports its
 * outputs to a {@link RaftEffects}. This class dispatches inputs to the handlers; {@link RaftState} holds the state.
 *
 * <p>The host delivers messages with {@link #step}, calls {@link #tick} at {@link #deadline}, and calls {@link #flush}
 * after each event. It applies committed entries in the same event: it reads {@link #entriesAt} from
 * {@link #nextToApply} to {@link #commit} and reports its progress with {@link #applied}. All times are virtual µs.
 */
public final class RaftNode extends RaftState {
    /** NATS {@code AdjustClusterSize}: the minimum cluster size. */
    private static final int MIN_CLUSTER_SIZE = 2;

    private static final MembershipProtocol SPECULATIVE = new SpeculativeMembershipProtocol();
    private static final MembershipProtocol CONCURRENT = new ConcurrentMembershipProtocol();
    private static final MembershipProtocol TEXTBOOK = new TextbookMembershipProtocol();

    public RaftNode(RaftOptions options, RaftStorage storage, RandomSource random) {
        super(options, storage, random, protocolOf(options.profile()));
    }

    private static MembershipProtocol protocolOf(RaftProfile profile) {
        if (profile.changesPeersOnlyThroughLog()) {
            return TEXTBOOK;
        }
        return profile.allowsConcurrentMembershipChanges() ? CONCURRENT : SPECULATIVE;
    }

    // ---- lifecycle

    /** Recovers the persisted state and starts the election timer. Must be called once, before any other input. */
    public void start(long now, RaftEffects out) {
        NodeRecovery.start(this, now, out);
    }

    /** Closes the node permanently without sending anything. The storage is kept. */
    public void stop() {
        close(TransitionReason.STOPPED);
    }

    /** Returns the node's persistent state. */
    public RaftStorage storage() {
        return storage;
    }

    // ---- input

    /** Handles one message. A closed node ignores it. */
    public void step(long now, Message message, RaftEffects out) {
        if (role() == Role.CLOSED) {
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
     * Returns whether {@link #deadline} is before {@code time}, usually without drawing the random election timeout.
     */
    public boolean isDueBefore(long time) {
        return role() == Role.LEADER ? leaderState.deadline() < time : electionTimer.firesBefore(time);
    }

    /** Fires the timers that are due. The host must poll {@link #deadline} after each input, because it may change. */
    public void tick(long now, RaftEffects out) {
        if (role() == Role.LEADER) {
            LeaderHandler.onTick(this, now, out);
        } else if (role() != Role.CLOSED && electionTimer.deadline() <= now) {
            ElectionHandler.onTimeout(this, now, out);
        }
    }

    // ---- proposals

    /**
     * Queues an operation until the next {@link #flush} (NATS {@code Propose}).
     *
     * @return false if this node is not the leader of {@code term}, or has stepped down because too many entries
     *     are uncommitted or unapplied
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
        if (role() == Role.LEADER) {
            propose(now, term(), operation, out);
        } else if (role() != Role.CLOSED) {
            out.forwardProposal(operation);
        }
    }

    /** Returns whether proposals are waiting for {@link #flush}. */
    public boolean hasProposals() {
        return !leaderState.proposals().isEmpty();
    }

    /** Appends and sends the queued proposals in batches of at most 512 entries or 256 KiB, as NATS does. */
    public void flush(long now, RaftEffects out) {
        Replicator.flush(this, now, out);
    }

    /**
     * Replicates a state machine snapshot as a log entry, which passes the existing state to new replicas when a group
     * is scaled up (NATS {@code SendSnapshot}).
     */
    public void sendSnapshot(long now, StateSnapshot state, RaftEffects out) {
        if (role() != Role.CLOSED) {
            Replicator.append(this, now, EntryBatch.of(new Entry.Snapshot(state)), out);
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
        return Math.max(processed(), snapshotIndex()) + 1;
    }

    /** Records that the state machine has applied all entries up to {@code index} (NATS {@code Applied}). */
    public void applied(long now, long index, RaftEffects out) {
        CommitHandler.onProcessed(this, now, index, index, out);
    }

    /**
     * Records that the state machine has processed all entries up to {@code index}, but that only those up to
     * {@code appliedIndex} are safely stored and may be compacted (NATS {@code Processed}).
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
     * Pauses applying and delivers the last snapshot to the state machine again (NATS {@code DrainAndReplaySnapshot}).
     * The caller must call {@link #resumeApply} later.
     *
     * @return false if there is no readable snapshot
     */
    public boolean drainAndReplaySnapshot(long now, RaftEffects out) {
        return CommitHandler.rewindToSnapshot(this, now, out);
    }

    // ---- snapshots

    /** Takes a snapshot at the applied index and compacts the log. */
    public SnapshotResult snapshot(long now, StateSnapshot state, boolean forced, RaftEffects out) {
        return SnapshotHandler.take(this, state, forced, out);
    }

    /** Returns whether there is no snapshot although more than one entry is applied (NATS {@code NeedSnapshot}). */
    public boolean needsSnapshot() {
        return SnapshotHandler.isNeeded(storage.snapshot(), applied());
    }

    /** Returns the persisted snapshot, which must exist. */
    public RaftSnapshot snapshot() {
        return requireNonNull(storage.snapshot(), "the node has no snapshot");
    }

    // ---- leadership

    /**
     * Transfers leadership to {@code preferred} if that peer is healthy (online and recently in contact), otherwise to
     * any healthy peer (NATS {@code StepDown}).
     *
     * @param preferred a peer or {@link #NO_PEER}
     * @param online the set of servers that this server does not consider offline
     * @return false if this node is not the leader
     */
    public boolean stepDown(long now, int preferred, long online, RaftEffects out) {
        setOnlinePeers(online);
        return LeadershipTransfer.stepDown(this, now, preferred, TransitionReason.STEP_DOWN_REQUESTED, out);
    }

    /** Starts an election after a random delay of 100 to 800 ms (NATS {@code Campaign}). */
    public void campaign(long now) {
        ElectionHandler.campaign(this, now);
    }

    /** Starts an election after 50 ms (NATS {@code CampaignImmediately}). */
    public void campaignImmediately(long now) {
        ElectionHandler.campaignImmediately(this, now);
    }

    // ---- membership

    /**
     * Proposes the addition of a peer if this node is the leader (NATS {@code ProposeAddPeer}). The profile determines
     * when it takes effect; the {@code textbook} profile waits until the peer has caught up.
     */
    public MembershipResult proposeAddPeer(long now, int peer, RaftEffects out) {
        return MembershipHandler.requestAdd(this, now, peer, out);
    }

    /** Proposes the removal of a peer, or forwards it to the leader (NATS {@code ProposeRemovePeer}). */
    public MembershipResult proposeRemovePeer(long now, int peer, RaftEffects out) {
        return MembershipHandler.proposeRemove(this, now, peer, out);
    }

    /**
     * Overwrites the local peer set without going through the log (NATS {@code UpdateKnownPeers}). With the
     * {@code textbook} profile it only sets the desired peer set, which the leader then reaches through membership
     * changes in the log.
     */
    public void updateKnownPeers(long now, long peers, RaftEffects out) {
        protocol.updateKnownPeers(this, now, peers, out);
    }

    /** Overwrites and replicates the peer set if this node is the leader (NATS {@code ProposeKnownPeers}). */
    public void proposeKnownPeers(long now, long peers, RaftEffects out) {
        if (role() == Role.LEADER) {
            updateKnownPeers(now, peers, out);
            Replicator.appendPeerState(this, now, out);
        }
    }

    /** Sets the cluster size, to at least 2, if no leader has been known yet (NATS {@code AdjustBootClusterSize}). */
    public void adjustBootClusterSize(int clusterSize) {
        if (leader() == NO_PEER && !hadLeader()) {
            members.setClusterSize(Math.max(MIN_CLUSTER_SIZE, clusterSize));
        }
    }
}
