package wavetank.sim.cluster.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.SnapshotResult;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.core.raft.log.StateSnapshot;
import wavetank.core.raft.node.HostedNode;
import wavetank.core.raft.node.RaftNode;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.loop.WaitStage;

/**
 * One member of a Raft group on one server. It connects the Raft node to its state machine and queues the node's
 * notifications (signals) until the state machine can receive them.
 */
public final class GroupMember extends HostedNode implements RaftMember {
    private final MultiRaftRuntime runtime;
    private final SimGroup group;
    private final Host server;
    private final StateMachine stateMachine;
    private final byte peer;

    /** Position of this member in the per-server arrays of its {@link SimGroup}. It is valid until the member stops. */
    private byte slot;

    /** Notifications pending for the state machine; null if there are none. */
    private @Nullable SignalQueue signals;

    /** Last index passed to the state machine. */
    private long applyCursor;

    /** Whether the node's loop is running. It starts after the server's first route connects. */
    private boolean running;

    /** Whether the member's files are still being created. */
    private boolean creatingFiles;

    /** Messages received before the node's loop started, in order. */
    private @Nullable Deque<InFlightMessage> earlyMessages;

    private boolean recovered;
    private boolean stopped;

    /** Whether the member is in the runtime's list of members with pending work. */
    boolean dirty;

    /** Channel of the last response, cached because the next one usually uses it too. */
    @Nullable
    PeerChannel lastChannel;

    /** Time at which pending disk writes complete. No message leaves earlier. */
    long diskReadyAt;

    /** Number of writes and syncs so far. It is an input to the random sampling of their latencies. */
    int diskOps;

    GroupMember(MultiRaftRuntime runtime, SimGroup group, Host server, RaftNode node, StateMachine stateMachine) {
        super(node);
        this.runtime = runtime;
        this.group = group;
        this.server = server;
        this.stateMachine = stateMachine;
        this.peer = (byte) server.index();
    }

    SimGroup simGroup() {
        return group;
    }

    Host server() {
        return server;
    }

    byte peer() {
        return peer;
    }

    int slot() {
        return slot;
    }

    void setSlot(int newSlot) {
        slot = (byte) newSlot;
    }

    /** Returns the channel to server {@code other}, which must have a slot in the {@link SimGroup}. */
    PeerChannel channelTo(int other) {
        if (lastChannel == null || lastChannel.to != other) {
            lastChannel = group.channel(peer, other);
        }
        return lastChannel;
    }

    /** Returns whether every write is synced before it is acknowledged. */
    boolean syncsWrites() {
        return server.syncsWrites();
    }

    /** Returns whether the member handles incoming messages immediately. */
    boolean isReady() {
        return running && server.isResponsive();
    }

    /** Returns whether the member handles messages and timers. */
    boolean canHandleEvents() {
        return running && !server.isPaused();
    }

    public void beginCreatingFiles() {
        creatingFiles = true;
    }

    public void endCreatingFiles() {
        creatingFiles = false;
    }

    /**
     * Returns whether the member's files exist. Its subscriptions are created along with them, so messages reach it
     * from then on.
     */
    public boolean hasFiles() {
        return !creatingFiles;
    }

    /** Queues the message if the node's loop has not started, and returns whether the message was queued. */
    boolean queueIfNotRunning(InFlightMessage m) {
        if (running) {
            return false;
        }
        Deque<InFlightMessage> queue = earlyMessages == null ? new ArrayDeque<>() : earlyMessages;
        earlyMessages = queue;
        m.connection = InFlightMessage.AT_NODE;
        return queue.add(m);
    }

    public void startRunning() {
        if (!running && !stopped) {
            running = true;
            releaseEarlyMessages();
            applyCursor = node().nextToApply() - 1;
            runtime.markDirty(this);
        }
    }

    private void releaseEarlyMessages() {
        Deque<InFlightMessage> queue = earlyMessages;
        earlyMessages = null;
        if (queue != null) {
            for (InFlightMessage m : queue) {
                runtime.loop().release(m, now(), WaitStage.AT_NODE);
            }
        }
    }

    /** Returns the queue of notifications for the state machine. */
    SignalQueue signals() {
        SignalQueue pending = signals == null ? runtime.acquireSignalQueue() : signals;
        signals = pending;
        return pending;
    }

    /** Removes the oldest signal, and returns the queue to the pool if it is now empty. */
    private long takeSignal(SignalQueue pending) {
        long first = pending.take();
        if (pending.isEmpty()) {
            signals = null;
            runtime.releaseSignalQueue(pending);
        }
        return first;
    }

    // ---- quiescence

    /** Returns whether the member is running and has no pending work. */
    boolean isIdle() {
        return isReady() && hasFiles() && !dirty && recovered && signals == null && !canApply() && diskReadyAt <= now();
    }

    @Override
    public long lastHeartbeatAt() {
        return runtime.quiescence().lastHeartbeatSentAt(group);
    }

    @Override
    public boolean receivesFrom(int other) {
        GroupMember sender = other == NO_PEER || other == peer ? null : group.member(other);
        return sender != null && (sender == group.quiescedLeader || this == group.quiescedLeader);
    }

    @Override
    public long lastReceivedFrom(int other) {
        QuiescenceManager quiescence = runtime.quiescence();
        return this == group.quiescedLeader
                ? quiescence.lastResponseReceivedAt(group, peer, other)
                : quiescence.lastHeartbeatReceivedAt(group, other, peer);
    }

    // ---- from the node to the state machine

    /**
     * Returns true only if {@link #processPendingWork} would do nothing. The check is conservative: false does not
     * guarantee that there is work.
     */
    boolean hasNoPendingWork() {
        return applyCursor >= node().commit() && signals == null && recovered && !node().hasProposals();
    }

    /**
     * Passes due signals and committed entries to the state machine in order, then flushes pending proposals if the
     * disk is idle.
     */
    void processPendingWork(RaftEffectHandler effects) {
        while (running) {
            SignalQueue pending = signals;
            if (pending != null && (applyCursor >= pending.firstCommitIndex() || !canApply())) {
                dispatchSignal(takeSignal(pending), effects);
            } else if (canApply()) {
                applyNext(effects);
            } else if (!recovered) {
                recovered = true;
                stateMachine.onRecovered(now());
            } else if (node().hasProposals() && diskReadyAt <= now()) {
                effects.setMember(this);
                node().flush(now(), effects);
            } else {
                if (runtime.isObserved()) {
                    runtime.observer().afterStep(now(), group.name, this);
                }
                return;
            }
        }
    }

    /**
     * Returns when the member's timer must next fire: at its node's deadline, or when the disk becomes idle if
     * proposals are waiting. A leader does not process proposals during a disk write, so those that arrive in the
     * meantime form one batch (NATS {@code runAsLeader}).
     */
    long wakeAt() {
        long nodeDeadline = node().deadline();
        return node().hasProposals() ? Math.min(nodeDeadline, diskReadyAt) : nodeDeadline;
    }

    /**
     * Returns whether {@link #wakeAt} may be before {@code time}. It is cheaper than {@code wakeAt}, because it rarely
     * needs to compute the random election timeout.
     */
    boolean mayWakeBefore(long time) {
        return node().isDueBefore(time) || node().hasProposals();
    }

    /** Rewinds the apply cursor, because the log may have been truncated below it. */
    void onTruncated() {
        applyCursor = Math.min(applyCursor, node().commit());
    }

    private boolean canApply() {
        return applyCursor < node().commit() && !node().isPaused();
    }

    private void dispatchSignal(long signal, RaftEffectHandler effects) {
        long now = now();
        long value = SignalQueue.value(signal);
        switch (SignalQueue.kind(signal)) {
            case SignalQueue.BECAME_LEADER -> notifyLeadership(now, true, value);
            case SignalQueue.BECAME_FOLLOWER -> notifyLeadership(now, false, value);
            case SignalQueue.CATCHUP_STARTED -> stateMachine.onCatchupChange(now, true);
            case SignalQueue.CATCHUP_ENDED -> stateMachine.onCatchupChange(now, false);
            case SignalQueue.SNAPSHOT -> applySnapshot(now, value, effects);
            case SignalQueue.CLOSED -> {
                stateMachine.onClosed(now);
                stop();
            }
            default -> throw new AssertionError(signal);
        }
    }

    private void notifyLeadership(long now, boolean isLeader, long term) {
        runtime.observer().onLeadershipChange(now, group.name, peer, isLeader, term);
        stateMachine.onLeadershipChange(now, isLeader, term);
    }

    private void applySnapshot(long now, long index, RaftEffectHandler effects) {
        applyCursor = index;
        stateMachine.applySnapshot(now, node().snapshot());
        if (!stopped) {
            effects.setMember(this);
            node().applied(now, applyCursor, effects);
        }
    }

    private void applyNext(RaftEffectHandler effects) {

        RaftNode node = node();
        long now = runtime.now();
        long index = ++applyCursor;
        group.mixIntoDigest(index * 31 + node.termAt(index));
        EntryBatch entries = node.entriesAt(index);
        if (runtime.isObserved()) {
            runtime.observer().beforeApply(now, group.name, this, index, entries, stateMachine);
        }
        runtime.crashPoints().beforeApply(server);
        stateMachine.apply(now, index, entries);
        runtime.crashPoints().afterApply(server);
        if (!stopped) {
            effects.setMember(this);
            node.applied(now, index, effects);
            group.shareLogPages(node.storage(), index);
        }
    }

    // ---- called by the state machine

    @Override
    public RaftView view() {
        return this;
    }

    @Override
    public String group() {
        return group.name;
    }

    /**
     * Prepares a call to the node and returns the node. It resumes normal simulation of the group if its heartbeats
     * were being skipped, attributes the call's effects to this member, and arranges for pending work to be processed
     * afterwards.
     */
    private RaftNode prepareNodeForCall() {
        runtime.markDirty(this);
        effects().setMember(this);
        return node();
    }

    private RaftEffectHandler effects() {
        return runtime.effects();
    }

    private long now() {
        return runtime.now();
    }

    @Override
    public boolean propose(long term, Operation operation) {
        return !stopped && prepareNodeForCall().propose(now(), term, operation, effects());
    }

    /** See {@link RaftNode#proposeBatch}. */
    public boolean proposeBatch(long term, EntryBatch entries) {
        return !stopped && prepareNodeForCall().proposeBatch(now(), term, entries, effects());
    }

    @Override
    public void forward(Operation operation) {
        if (!stopped) {
            prepareNodeForCall().forward(now(), operation, effects());
        }
    }

    @Override
    public void sendSnapshot(StateSnapshot state) {
        if (!stopped) {
            prepareNodeForCall().sendSnapshot(now(), state, effects());
        }
    }

    @Override
    public SnapshotResult snapshot(StateSnapshot state, boolean forced) {
        return stopped ? SnapshotResult.CLOSED : prepareNodeForCall().snapshot(now(), state, forced, effects());
    }

    @Override
    public boolean stepDown(int preferred, long online) {
        return !stopped && prepareNodeForCall().stepDown(now(), preferred, online, effects());
    }

    @Override
    public void campaign() {
        prepareNodeForCall().campaign(now());
    }

    @Override
    public void campaignImmediately() {
        prepareNodeForCall().campaignImmediately(now());
    }

    @Override
    public void setObserver(boolean observer) {
        prepareNodeForCall().setObserver(now(), observer);
    }

    @Override
    public void setOutOfResources(boolean exceeded) {
        if (!stopped) {
            runtime.markDirty(this);
            node().setOutOfResources(exceeded);
        }
    }

    /** See {@link RaftNode#proposeAddPeer}. */
    public MembershipResult proposeAddPeer(int peer) {
        return stopped ? MembershipResult.NOT_LEADER : prepareNodeForCall().proposeAddPeer(now(), peer, effects());
    }

    @Override
    public MembershipResult proposeRemovePeer(int peer, long online) {
        RaftNode node = prepareNodeForCall();
        node.setOnlinePeers(online);
        return node.proposeRemovePeer(now(), peer, effects());
    }

    @Override
    public void updateKnownPeers(long peers) {
        if (!stopped) {
            prepareNodeForCall().updateKnownPeers(now(), peers, effects());
        }
    }

    @Override
    public void proposeKnownPeers(long peers) {
        if (!stopped) {
            prepareNodeForCall().proposeKnownPeers(now(), peers, effects());
        }
    }

    @Override
    public void adjustBootClusterSize(int clusterSize) {
        prepareNodeForCall().adjustBootClusterSize(clusterSize);
    }

    @Override
    public void pauseApply() {
        prepareNodeForCall().pauseApply(now(), effects());
    }

    @Override
    public void resumeApply() {
        if (!stopped) {
            prepareNodeForCall().resumeApply(now(), effects());
        }
    }

    @Override
    public boolean drainAndReplaySnapshot() {
        return !stopped && prepareNodeForCall().drainAndReplaySnapshot(now(), effects());
    }

    @Override
    public void stop() {
        if (!stopped) {
            runtime.quiescence().unquiesce(group);
            stopped = true;
            running = false;
            runtime.discard(earlyMessages);
            earlyMessages = null;
            node().stop();
            runtime.remove(this);
        }
    }

    @Override
    public void delete() {
        stop();
        runtime.setStorage(group, peer, null);
        runtime.observer().onStorageDeleted(group.name, peer());
    }

    @Override
    public String toString() {
        return group.name + "@" + server.name();
    }
}
