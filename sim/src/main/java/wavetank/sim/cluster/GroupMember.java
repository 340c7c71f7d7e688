package wavetank.sim.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.HostedNode;
import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.Operation;
import wavetank.core.raft.RaftDriver;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftNode;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.SnapshotResult;
import wavetank.core.raft.StateSnapshot;
import wavetank.sim.loop.Waited;

/** One member of a group on one server: its node, the layer above it, and what has been told between them. */
final class GroupMember extends HostedNode implements RaftMember {
    private final Group group;
    private final SimServer server;
    private final RaftDriver driver;
    private final byte peer;

    /** Its seat in the group, which is its own until it is stopped. */
    private byte seat;

    /** What the layer above must hear, if it must hear something. */
    private @Nullable Signals signals;

    /** Everything up to there has been handed to the layer above. */
    private long cursor;

    /** Whether the loop of the node runs: it waits for a first connection. */
    private boolean running;

    /** Whether its files are still coming into being. */
    private boolean making;

    /** What has come before its loop ran, in order. */
    private @Nullable Deque<Flight> early;

    private boolean recovered;
    private boolean stopped;

    /** In the list of those to be settled. */
    boolean dirty;

    /** The lane of its last answer, which is that of the next one, mostly. */
    @Nullable
    Lane lastLane;

    /** When its disk is done with what was written: nothing is sent before. */
    long diskReadyAt;

    /** Writes and syncs so far, a coordinate of their draws. */
    int diskOps;

    GroupMember(Group group, SimServer server, RaftNode node, RaftDriver driver) {
        super(node);
        this.group = group;
        this.server = server;
        this.driver = driver;
        this.peer = (byte) server.index();
    }

    Group groupOf() {
        return group;
    }

    SimServer server() {
        return server;
    }

    private Groups groups() {
        return server.groups();
    }

    byte peer() {
        return peer;
    }

    int seat() {
        return seat;
    }

    /** That is its seat from now on. */
    void takeSeat(int newSeat) {
        seat = (byte) newSeat;
    }

    /** The lane to another server that has a seat. */
    Lane laneTo(int other) {
        if (lastLane == null || lastLane.to != other) {
            lastLane = group.lane(peer, other);
        }
        return lastLane;
    }

    /** Whether what it writes is synced before it says anything of it. */
    boolean syncsWrites() {
        return server.syncsWrites();
    }

    /** Whether it takes at once what comes. */
    boolean isReady() {
        return running && server.isPrompt();
    }

    /** Whether it takes messages and time moves it. */
    boolean canAct() {
        return running && !server.isPaused();
    }

    void beginMaking() {
        making = true;
    }

    void endMaking() {
        making = false;
    }

    /** Whether a message sent to it finds it: its subscriptions exist as soon as its files do. */
    boolean isMade() {
        return !making;
    }

    /** Keeps what comes before its loop runs; whether it did. */
    boolean queues(Flight m) {
        if (running) {
            return false;
        }
        Deque<Flight> queue = early == null ? new ArrayDeque<>() : early;
        early = queue;
        m.connection = Flight.AT_NODE;
        return queue.add(m);
    }

    void startRunning() {
        if (!running && !stopped) {
            running = true;
            takeEarly();
            cursor = node().nextToApply() - 1;
            groups().touch(this);
        }
    }

    private void takeEarly() {
        Deque<Flight> queue = early;
        early = null;
        if (queue != null) {
            for (Flight m : queue) {
                groups().loop().release(m, now(), Waited.AT_NODE);
            }
        }
    }

    /** Where the sink puts what the layer above must hear. */
    Signals signals() {
        Signals waiting = signals == null ? groups().takeSignals() : signals;
        signals = waiting;
        return waiting;
    }

    /** The oldest; the emptied list is one for anybody. */
    private long nextSignal(Signals waiting) {
        long first = waiting.take();
        if (waiting.isEmpty()) {
            signals = null;
            groups().giveSignals(waiting);
        }
        return first;
    }

    // ---- while its group's heartbeats are skipped

    /** Whether it runs and has nothing to do. */
    boolean isIdle() {
        return isReady() && isMade() && !dirty && recovered && signals == null && !mayApply() && diskReadyAt <= now();
    }

    @Override
    public long lastBeat() {
        return groups().parking().lastBeat(group);
    }

    @Override
    public boolean comesFrom(int other) {
        GroupMember sender = other == NOBODY || other == peer ? null : group.member(other);
        return sender != null && (sender == group.parkedLeader || this == group.parkedLeader);
    }

    @Override
    public long lastFrom(int other) {
        Parking parking = groups().parking();
        return this == group.parkedLeader
                ? parking.lastAnswer(group, peer, other)
                : parking.lastHeartbeat(group, other, peer);
    }

    // ---- between node and layer above

    /** Whether {@link #settle} would find nothing to do. It may say no in vain. */
    boolean isSettled() {
        return cursor >= node().commit() && signals == null && recovered && !node().hasProposals();
    }

    /** Hands over what is due, in order, until nothing is; then sends what has been proposed, if the disk is not busy. */
    void settle(RaftSink sink) {
        while (running) {
            Signals waiting = signals;
            if (waiting != null && (cursor >= waiting.commit() || !mayApply())) {
                tell(nextSignal(waiting), sink);
            } else if (mayApply()) {
                applyNext(sink);
            } else if (!recovered) {
                recovered = true;
                driver.recovered(now());
            } else if (node().hasProposals() && diskReadyAt <= now()) {
                sink.turn(this);
                node().flush(now(), sink);
            } else {
                if (groups().isWatched()) {
                    groups().observer().settled(now(), group.name, this);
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
        cursor = Math.min(cursor, node().commit());
    }

    private boolean mayApply() {
        return cursor < node().commit() && !node().isPaused();
    }

    private void tell(long signal, RaftSink sink) {
        long now = now();
        long value = Signals.value(signal);
        switch (Signals.kind(signal)) {
            case Signals.LEADS -> tellLeadership(now, true, value);
            case Signals.FOLLOWS -> tellLeadership(now, false, value);
            case Signals.CATCHUP_BEGUN -> driver.catchingUp(now, true);
            case Signals.CATCHUP_ENDED -> driver.catchingUp(now, false);
            case Signals.SNAPSHOT -> applySnapshot(now, value, sink);
            case Signals.CLOSED -> {
                driver.closed(now);
                stop();
            }
            default -> throw new AssertionError(signal);
        }
    }

    private void tellLeadership(long now, boolean leads, long term) {
        groups().observer().leadership(now, group.name, peer, leads, term);
        driver.leadership(now, leads, term);
    }

    private void applySnapshot(long now, long index, RaftSink sink) {
        cursor = index;
        driver.applySnapshot(now, node().snapshot());
        if (!stopped) {
            sink.turn(this);
            node().applied(now, cursor, sink);
        }
    }

    private void applyNext(RaftSink sink) {
        Groups groups = groups();
        RaftNode node = node();
        long now = groups.now();
        long index = ++cursor;
        group.fold(index * 31 + node.termAt(index));
        EntryBatch entries = node.entriesAt(index);
        if (groups.isWatched()) {
            groups.observer().applying(now, group.name, this, index, entries, driver);
        }
        groups.crashes().beforeApply(server);
        driver.apply(now, index, entries);
        groups.crashes().afterApply(server);
        if (!stopped) {
            sink.turn(this);
            node.applied(now, index, sink);
            group.share(node.storage(), index);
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
    private RaftNode turn() {
        groups().touch(this);
        sink().turn(this);
        return node();
    }

    private RaftSink sink() {
        return groups().sink();
    }

    private long now() {
        return groups().now();
    }

    @Override
    public boolean propose(long term, Operation operation) {
        return !stopped && turn().propose(now(), term, operation, sink());
    }

    /** See {@link RaftNode#proposeBatch}. */
    boolean proposeBatch(long term, EntryBatch entries) {
        return !stopped && turn().proposeBatch(now(), term, entries, sink());
    }

    @Override
    public void forward(Operation operation) {
        if (!stopped) {
            turn().forward(now(), operation, sink());
        }
    }

    @Override
    public void sendSnapshot(StateSnapshot state) {
        if (!stopped) {
            turn().sendSnapshot(now(), state, sink());
        }
    }

    @Override
    public SnapshotResult snapshot(StateSnapshot state, boolean forced) {
        return stopped ? SnapshotResult.CLOSED : turn().snapshot(now(), state, forced, sink());
    }

    @Override
    public boolean stepDown(int preferred, long online) {
        return !stopped && turn().stepDown(now(), preferred, online, sink());
    }

    @Override
    public void campaign() {
        turn().campaign(now());
    }

    @Override
    public void campaignImmediately() {
        turn().campaignImmediately(now());
    }

    @Override
    public void setObserver(boolean observer) {
        turn().setObserver(now(), observer);
    }

    @Override
    public void setOutOfResources(boolean exceeded) {
        if (!stopped) {
            groups().touch(this);
            node().setOutOfResources(exceeded);
        }
    }

    /** See {@link RaftNode#proposeAddPeer}. */
    MembershipResult proposeAddPeer(int peer) {
        return stopped ? MembershipResult.NOT_LEADER : turn().proposeAddPeer(now(), peer, sink());
    }

    @Override
    public MembershipResult proposeRemovePeer(int peer, long online) {
        RaftNode node = turn();
        node.setOnline(online);
        return node.proposeRemovePeer(now(), peer, sink());
    }

    @Override
    public void updateKnownPeers(long peers) {
        if (!stopped) {
            turn().updateKnownPeers(now(), peers, sink());
        }
    }

    @Override
    public void proposeKnownPeers(long peers) {
        if (!stopped) {
            turn().proposeKnownPeers(now(), peers, sink());
        }
    }

    @Override
    public void adjustBootClusterSize(int clusterSize) {
        turn().adjustBootClusterSize(clusterSize);
    }

    @Override
    public void adjustClusterSize(int clusterSize) {
        turn().adjustClusterSize(now(), clusterSize, sink());
    }

    @Override
    public void pauseApply() {
        turn().pauseApply(now(), sink());
    }

    @Override
    public void resumeApply() {
        if (!stopped) {
            turn().resumeApply(now(), sink());
        }
    }

    @Override
    public boolean drainAndReplaySnapshot() {
        return !stopped && turn().drainAndReplaySnapshot(now(), sink());
    }

    @Override
    public void stop() {
        if (!stopped) {
            groups().parking().unpark(group);
            stopped = true;
            running = false;
            groups().forget(early);
            early = null;
            node().stop();
            groups().remove(this);
        }
    }

    @Override
    public void delete() {
        stop();
        server.deleteStorage(group.name);
        groups().observer().forgotten(group.name, peer());
    }

    @Override
    public String toString() {
        return group.name + "@" + server.name();
    }
}
