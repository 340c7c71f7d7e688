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
import wavetank.sim.cluster.SimServer;
import wavetank.sim.loop.WaitStage;

/** One member of a group on one server: its node, the layer above it, and what has been told between them. */
public final class GroupMember extends HostedNode implements RaftMember {
    private final SimGroup group;
    private final SimServer server;
    private final StateMachine stateMachine;
    private final byte peer;

    /** Its seat in the group, which is its own until it is stopped. */
    private byte slot;

    /** What the layer above must hear, if it must hear something. */
    private @Nullable SignalQueue signals;

    /** Everything up to there has been handed to the layer above. */
    private long applyCursor;

    /** Whether the loop of the node runs: it waits for a first connection. */
    private boolean running;

    /** Whether its files are still coming into being. */
    private boolean creatingFiles;

    /** What has come before its loop ran, in order. */
    private @Nullable Deque<InFlightMessage> earlyMessages;

    private boolean recovered;
    private boolean stopped;

    /** In the list of those to be settled. */
    boolean dirty;

    /** The lane of its last answer, which is that of the next one, mostly. */
    @Nullable
    PeerChannel lastChannel;

    /** When its disk is done with what was written: nothing is sent before. */
    long diskReadyAt;

    /** Writes and syncs so far, a coordinate of their draws. */
    int diskOps;

    public GroupMember(SimGroup group, SimServer server, RaftNode node, StateMachine stateMachine) {
        super(node);
        this.group = group;
        this.server = server;
        this.stateMachine = stateMachine;
        this.peer = (byte) server.index();
    }

    SimGroup simGroup() {
        return group;
    }

    SimServer server() {
        return server;
    }

    private MultiRaftRuntime runtime() {
        return server.runtime();
    }

    byte peer() {
        return peer;
    }

    int slot() {
        return slot;
    }

    /** That is its seat from now on. */
    void setSlot(int newSlot) {
        slot = (byte) newSlot;
    }

    /** The lane to another server that has a seat. */
    PeerChannel channelTo(int other) {
        if (lastChannel == null || lastChannel.to != other) {
            lastChannel = group.channel(peer, other);
        }
        return lastChannel;
    }

    /** Whether what it writes is synced before it says anything of it. */
    boolean syncsWrites() {
        return server.syncsWrites();
    }

    /** Whether it takes at once what comes. */
    boolean isReady() {
        return running && server.isResponsive();
    }

    /** Whether it takes messages and time moves it. */
    boolean canAct() {
        return running && !server.isPaused();
    }

    public void beginCreatingFiles() {
        creatingFiles = true;
    }

    public void endCreatingFiles() {
        creatingFiles = false;
    }

    /** Whether a message sent to it finds it: its subscriptions exist as soon as its files do. */
    public boolean hasFiles() {
        return !creatingFiles;
    }

    /** Keeps what comes before its loop runs; whether it did. */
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
            runtime().markDirty(this);
        }
    }

    private void releaseEarlyMessages() {
        Deque<InFlightMessage> queue = earlyMessages;
        earlyMessages = null;
        if (queue != null) {
            for (InFlightMessage m : queue) {
                runtime().loop().release(m, now(), WaitStage.AT_NODE);
            }
        }
    }

    /** Where the sink puts what the layer above must hear. */
    SignalQueue signals() {
        SignalQueue pending = signals == null ? runtime().acquireSignalQueue() : signals;
        signals = pending;
        return pending;
    }

    /** The oldest; the emptied list is one for anybody. */
    private long nextSignal(SignalQueue pending) {
        long first = pending.take();
        if (pending.isEmpty()) {
            signals = null;
            runtime().releaseSignalQueue(pending);
        }
        return first;
    }

    // ---- while its group's heartbeats are skipped

    /** Whether it runs and has nothing to do. */
    boolean isIdle() {
        return isReady() && hasFiles() && !dirty && recovered && signals == null && !canApply() && diskReadyAt <= now();
    }

    @Override
    public long lastHeartbeatAt() {
        return runtime().quiescence().lastHeartbeatSentAt(group);
    }

    @Override
    public boolean receivesFrom(int other) {
        GroupMember sender = other == NO_PEER || other == peer ? null : group.member(other);
        return sender != null && (sender == group.quiescedLeader || this == group.quiescedLeader);
    }

    @Override
    public long lastReceivedFrom(int other) {
        QuiescenceManager quiescence = runtime().quiescence();
        return this == group.quiescedLeader
                ? quiescence.lastResponseReceivedAt(group, peer, other)
                : quiescence.lastHeartbeatReceivedAt(group, other, peer);
    }

    // ---- between node and layer above

    /** Whether {@link #processPendingWork} would find nothing to do. It may say no in vain. */
    boolean hasNoPendingWork() {
        return applyCursor >= node().commit() && signals == null && recovered && !node().hasProposals();
    }

    /** Hands over what is due, in order, until nothing is; then sends what has been proposed, if the disk is not busy. */
    void processPendingWork(RaftEffectHandler sink) {
        while (running) {
            SignalQueue pending = signals;
            if (pending != null && (applyCursor >= pending.firstCommitIndex() || !canApply())) {
                dispatchSignal(nextSignal(pending), sink);
            } else if (canApply()) {
                applyNext(sink);
            } else if (!recovered) {
                recovered = true;
                stateMachine.onRecovered(now());
            } else if (node().hasProposals() && diskReadyAt <= now()) {
                sink.setMember(this);
                node().flush(now(), sink);
            } else {
                if (runtime().isObserved()) {
                    runtime().observer().afterStep(now(), group.name, this);
                }
                return;
            }
        }
    }

    /**
     * When it wants to be woken up: for its node's timers, or to send what has been proposed while its disk was busy. A leader that stores takes no proposals; those that
     * wait are one batch then (NATS {@code runAsLeader}).
     */
    long wakeAt() {
        long timers = node().deadline();
        return node().hasProposals() ? Math.min(timers, diskReadyAt) : timers;
    }

    /** Whether {@link #wakeAt} may lie before that time; mostly, no election timeout need be drawn to know that it does not. */
    boolean mayWakeBefore(long time) {
        return node().isDueBefore(time) || node().hasProposals();
    }

    /** The log has been cut, maybe below what was handed over. */
    void onTruncated() {
        applyCursor = Math.min(applyCursor, node().commit());
    }

    private boolean canApply() {
        return applyCursor < node().commit() && !node().isPaused();
    }

    private void dispatchSignal(long signal, RaftEffectHandler sink) {
        long now = now();
        long value = SignalQueue.value(signal);
        switch (SignalQueue.kind(signal)) {
            case SignalQueue.BECAME_LEADER -> notifyLeadership(now, true, value);
            case SignalQueue.BECAME_FOLLOWER -> notifyLeadership(now, false, value);
            case SignalQueue.CATCHUP_STARTED -> stateMachine.onCatchupChange(now, true);
            case SignalQueue.CATCHUP_ENDED -> stateMachine.onCatchupChange(now, false);
            case SignalQueue.SNAPSHOT -> applySnapshot(now, value, sink);
            case SignalQueue.CLOSED -> {
                stateMachine.onClosed(now);
                stop();
            }
            default -> throw new AssertionError(signal);
        }
    }

    private void notifyLeadership(long now, boolean isLeader, long term) {
        runtime().observer().onLeadershipChange(now, group.name, peer, isLeader, term);
        stateMachine.onLeadershipChange(now, isLeader, term);
    }

    private void applySnapshot(long now, long index, RaftEffectHandler sink) {
        applyCursor = index;
        stateMachine.applySnapshot(now, node().snapshot());
        if (!stopped) {
            sink.setMember(this);
            node().applied(now, applyCursor, sink);
        }
    }

    private void applyNext(RaftEffectHandler sink) {
        MultiRaftRuntime runtime = runtime();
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
            sink.setMember(this);
            node.applied(now, index, sink);
            group.shareLog(node.storage(), index);
        }
    }

    // ---- called by the layer above

    @Override
    public RaftView view() {
        return this;
    }

    @Override
    public String group() {
        return group.name;
    }

    /** Its node, awake and about to act: the sink speaks for it, and it is settled afterwards. */
    private RaftNode prepareNode() {
        runtime().markDirty(this);
        sink().setMember(this);
        return node();
    }

    private RaftEffectHandler sink() {
        return runtime().sink();
    }

    private long now() {
        return runtime().now();
    }

    @Override
    public boolean propose(long term, Operation operation) {
        return !stopped && prepareNode().propose(now(), term, operation, sink());
    }

    /** See {@link RaftNode#proposeBatch}. */
    public boolean proposeBatch(long term, EntryBatch entries) {
        return !stopped && prepareNode().proposeBatch(now(), term, entries, sink());
    }

    @Override
    public void forward(Operation operation) {
        if (!stopped) {
            prepareNode().forward(now(), operation, sink());
        }
    }

    @Override
    public void sendSnapshot(StateSnapshot state) {
        if (!stopped) {
            prepareNode().sendSnapshot(now(), state, sink());
        }
    }

    @Override
    public SnapshotResult snapshot(StateSnapshot state, boolean forced) {
        return stopped ? SnapshotResult.CLOSED : prepareNode().snapshot(now(), state, forced, sink());
    }

    @Override
    public boolean stepDown(int preferred, long online) {
        return !stopped && prepareNode().stepDown(now(), preferred, online, sink());
    }

    @Override
    public void campaign() {
        prepareNode().campaign(now());
    }

    @Override
    public void campaignImmediately() {
        prepareNode().campaignImmediately(now());
    }

    @Override
    public void setObserver(boolean observer) {
        prepareNode().setObserver(now(), observer);
    }

    @Override
    public void setOutOfResources(boolean exceeded) {
        if (!stopped) {
            runtime().markDirty(this);
            node().setOutOfResources(exceeded);
        }
    }

    /** See {@link RaftNode#proposeAddPeer}. */
    public MembershipResult proposeAddPeer(int peer) {
        return stopped ? MembershipResult.NOT_LEADER : prepareNode().proposeAddPeer(now(), peer, sink());
    }

    @Override
    public MembershipResult proposeRemovePeer(int peer, long online) {
        RaftNode node = prepareNode();
        node.setOnline(online);
        return node.proposeRemovePeer(now(), peer, sink());
    }

    @Override
    public void updateKnownPeers(long peers) {
        if (!stopped) {
            prepareNode().updateKnownPeers(now(), peers, sink());
        }
    }

    @Override
    public void proposeKnownPeers(long peers) {
        if (!stopped) {
            prepareNode().proposeKnownPeers(now(), peers, sink());
        }
    }

    @Override
    public void adjustBootClusterSize(int clusterSize) {
        prepareNode().adjustBootClusterSize(clusterSize);
    }

    @Override
    public void adjustClusterSize(int clusterSize) {
        prepareNode().adjustClusterSize(now(), clusterSize, sink());
    }

    @Override
    public void pauseApply() {
        prepareNode().pauseApply(now(), sink());
    }

    @Override
    public void resumeApply() {
        if (!stopped) {
            prepareNode().resumeApply(now(), sink());
        }
    }

    @Override
    public boolean drainAndReplaySnapshot() {
        return !stopped && prepareNode().drainAndReplaySnapshot(now(), sink());
    }

    @Override
    public void stop() {
        if (!stopped) {
            runtime().quiescence().unquiesce(group);
            stopped = true;
            running = false;
            runtime().discard(earlyMessages);
            earlyMessages = null;
            node().stop();
            runtime().remove(this);
        }
    }

    @Override
    public void delete() {
        stop();
        server.deleteStorage(group.name);
        runtime().observer().onStorageDeleted(group.name, peer());
    }

    @Override
    public String toString() {
        return group.name + "@" + server.name();
    }
}
