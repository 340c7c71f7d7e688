package wavetank.sim.cluster.raft;

import static wavetank.core.kernel.Micros.NEVER;

import it.unimi.dsi.fastutil.objects.Object2IntOpenHashMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.node.RaftNode;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.sim.cluster.host.CrashPoints;
import wavetank.sim.cluster.host.CrashSignal;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.loop.WaitStage;
import wavetank.sim.net.LinkMatrix;

/**
 * Runs all Raft groups of a simulation. It takes their messages and timers from the event loop, passes them to the
 * nodes and processes the resulting work.
 *
 * <p>An idle group can be quiesced, which means that its heartbeats are skipped rather than simulated (see
 * {@link QuiescenceManager}).
 */
public final class MultiRaftRuntime implements EventLoop.Handler {
    /** Maximum size of the timer pool. Quiesced groups need no timers, so timers beyond this limit are discarded. */
    private static final int MAX_POOLED_TIMERS = 1_024;

    private final EventLoop loop = new EventLoop(this);
    private final MessagePool pool = new MessagePool();
    private final CrashPoints crashPoints = new CrashPoints();
    private final OverloadModel overload = new OverloadModel(this);
    private final RaftEffectHandler effects;
    private final LinkMatrix links;
    private final DiskLatencyModel disk;
    private final RandomSource random;
    private final List<SimGroup> groups = new ArrayList<>();
    private final Object2IntOpenHashMap<String> groupIdsByName = new Object2IntOpenHashMap<>();

    /** Pool of unused timers, linked through {@code next}. */
    private @Nullable GroupTimer pooledTimers;

    private int pooledTimerCount;

    /** Pool of empty signal queues. */
    private final Deque<SignalQueue> pooledSignalQueues = new ArrayDeque<>();

    /** Members to process after the current event, in order. There is usually at most one. */
    private @Nullable GroupMember firstDirty;

    private final ArrayDeque<GroupMember> moreDirty = new ArrayDeque<>();

    private RaftObserver observer = RaftObserver.NONE;

    /** Whether an observer is set. Per-message and log notifications are skipped otherwise. */
    private boolean observed;

    /** Filter that drops Raft messages, or null. */
    private @Nullable RaftMessageFilter filter;

    private final QuiescenceManager quiescence;
    private final ImpairedLinkSender impairedSender;
    private final LinkController linkController;

    private boolean skipHeartbeats = true;
    private boolean orderedDelivery = true;

    private long deliveredMessages;

    public MultiRaftRuntime(LinkMatrix links, RandomSource random, DiskLatencyModel disk) {
        this.random = random;
        this.links = links;
        this.disk = disk;
        this.effects = new RaftEffectHandler(this, loop, pool, disk);
        this.quiescence = new QuiescenceManager(this, loop, links, pool);
        this.impairedSender = new ImpairedLinkSender(loop, pool, random);
        this.linkController = new LinkController(this, links, impairedSender);
        groupIdsByName.defaultReturnValue(-1);
    }

    public EventLoop loop() {
        return loop;
    }

    public long now() {
        return loop.now();
    }

    public RandomSource random() {
        return random;
    }

    public LinkMatrix links() {
        return links;
    }

    public DiskLatencyModel disk() {
        return disk;
    }

    public CrashPoints crashPoints() {
        return crashPoints;
    }

    public OverloadModel overload() {
        return overload;
    }

    public LinkController linkController() {
        return linkController;
    }

    RaftEffectHandler effects() {
        return effects;
    }

    public RaftObserver observer() {
        return observer;
    }

    /** Returns whether an observer is set. The hot path checks this before notifying. */
    boolean isObserved() {
        return observed;
    }

    public void setObserver(RaftObserver newObserver) {
        observer = newObserver;
        observed = newObserver != RaftObserver.NONE;
        updateQuiescenceEnabled();
    }

    public QuiescenceManager quiescence() {
        return quiescence;
    }

    /**
     * Sets whether idle groups may be quiesced while no observer or filter needs their heartbeats. The default is true.
     */
    public void setSkipHeartbeats(boolean enabled) {
        skipHeartbeats = enabled;
        updateQuiescenceEnabled();
    }

    private void updateQuiescenceEnabled() {
        quiescence.setEnabled(skipHeartbeats && filter == null && !observer.observesHeartbeats());
    }

    @Override
    public void stopSkipping() {
        quiescence.unquiesceAll();
    }

    @Override
    public long skippedEvents() {
        return quiescence.skippedEventCount();
    }

    /** Sets whether links deliver in order (TCP) or not (datagrams). */
    public void setOrderedDelivery(boolean ordered) {
        quiescence.unquiesceAll();
        orderedDelivery = ordered;
    }

    /** Sets the filter that drops Raft messages; null removes it. */
    public void setMessageFilter(@Nullable RaftMessageFilter newFilter) {
        filter = newFilter;
        updateQuiescenceEnabled();
    }

    private boolean isFilteredOut(Message m) {
        RaftMessageFilter current = filter;
        return current != null && current.shouldDrop(now(), m);
    }

    /** Returns the number of Raft messages delivered so far, including skipped heartbeats. */
    public long messageCount() {
        return deliveredMessages + quiescence.skippedMessageCount();
    }

    public SimGroup getOrCreateGroup(String name) {
        int id = groupIdsByName.getInt(name);
        if (id < 0) {
            id = groups.size();
            groupIdsByName.put(name, id);
            groups.add(new SimGroup(id, name, random));
        }
        return groups.get(id);
    }

    /** Returns the group with this name, or null if it never existed. */
    public @Nullable SimGroup findGroup(String name) {
        int id = groupIdsByName.getInt(name);
        return id < 0 ? null : groups.get(id);
    }

    /** Returns all groups that ever existed, in creation order. */
    public List<SimGroup> allGroups() {
        return groups;
    }

    public boolean isOrderedDelivery() {
        return orderedDelivery;
    }

    /** Returns whether unimpaired links deliver every message, in order. */
    boolean isReliable() {
        return filter == null && orderedDelivery;
    }

    /**
     * Sends a message through the filter and the link's impairments. Its {@code time} must be its unimpaired arrival
     * time.
     */
    void sendImpaired(InFlightMessage m, long departure) {
        if (isFilteredOut(m)) {
            pool.release(m);
            return;
        }
        if (orderedDelivery) {
            m.time = m.channel.orderedArrival(m.time);
        }
        m.channel.group.inFlight++;
        if (m.channel.link.isUnimpaired(now())) {
            loop.schedule(m);
        } else if (orderedDelivery) {
            impairedSender.send(m.channel.link, m, departure, m.encodedSize());
        } else {
            sendDatagram(m, departure);
        }
    }

    private void sendDatagram(InFlightMessage m, long departure) {
        InFlightMessage duplicate = impairedSender.duplicateOrNull(m);
        if (!impairedSender.sendDatagram(m, departure)) {
            drop(m);
        }
        if (duplicate != null) {
            duplicate.channel.group.inFlight++;
            if (!impairedSender.sendDatagram(duplicate, departure)) {
                drop(duplicate);
            }
        }
    }

    /** Returns the sender for impaired links, which also carries non-Raft messages. */
    public ImpairedLinkSender impairedSender() {
        return impairedSender;
    }

    void log(GroupMember member, LogLevel level, String line) {
        if (observed) {
            observer.onLog(now(), member.server().name(), level, "RAFT [" + member.simGroup().name + "] " + line);
        }
    }

    /** Returns an empty signal queue from the pool. */
    SignalQueue acquireSignalQueue() {
        SignalQueue pooled = pooledSignalQueues.poll();
        return pooled == null ? new SignalQueue() : pooled;
    }

    void releaseSignalQueue(SignalQueue pooled) {
        pooledSignalQueues.push(pooled);
    }

    /** Marks the member as possibly having work, which is processed after the current event. */
    void markDirty(GroupMember member) {
        quiescence.unquiesce(member.simGroup());
        if (!member.dirty) {
            member.dirty = true;
            if (firstDirty == null) {
                firstDirty = member;
            } else {
                moreDirty.add(member);
            }
        }
    }

    /**
     * Creates and starts a member whose Raft node uses the given storage. The member queues incoming messages until
     * {@link GroupMember#startRunning} is called.
     */
    public GroupMember startMember(
            SimGroup group, Host server, RaftOptions options, RaftStorage storage, StateMachine stateMachine) {
        GroupMember member = new GroupMember(this, group, server, new RaftNode(options, storage, random), stateMachine);
        assert group.member(server.index()) == null : member + " is already running";
        quiescence.unquiesce(group);
        group.setMember(server.index(), member);
        server.onRaftNodeStarted();
        effects.setMember(member);
        member.node().start(now(), effects);
        return member;
    }

    void remove(GroupMember member) {
        SimGroup group = member.simGroup();
        if (group.member(member.peer()) == member) {
            group.setMember(member.peer(), null);
            member.server().onRaftNodeStopped();
        }
    }

    // ---- events

    @Override
    public void handle(Event event) {
        if (event instanceof InFlightMessage m) {
            onArrival(m);
        } else {
            onTimer((GroupTimer) event);
        }
        if (firstDirty != null) {
            afterTask();
        }
    }

    private void onArrival(InFlightMessage m) {
        GroupMember member = m.channel.receiver;
        if (member != null && member.isReady() && m.channel.link.canDeliver(m.connection, m.time)) {
            m.channel.group.inFlight--;
            deliver(member, m);
        } else {
            onArrivalSlowPath(m);
        }
    }

    /**
     * Handles a message that cannot be delivered immediately, because the receiver is absent or not ready, or the link
     * is cut or closed.
     */
    private void onArrivalSlowPath(InFlightMessage m) {
        GroupMember member = m.channel.receiver;
        if (member == null || m.isConnectionClosed()) {
            drop(m);
        } else if (m.isOnLink() && m.channel.link.isBlocked(now())) {
            hold(m);
        } else if (member.server().isPaused()) {
            m.connection = InFlightMessage.RECEIVED;
            member.server().addToBacklog(m);
        } else if (member.server().isOverloaded() && m.connection != InFlightMessage.AT_NODE) {
            m.connection = InFlightMessage.RECEIVED;
            overload.enqueue(member.server(), m);
        } else {
            accept(member, m);
        }
    }

    /** Accepts a message that has waited in the receiver's backlog. */
    void accept(InFlightMessage m) {
        GroupMember member = m.channel.receiver;
        if (member == null) {
            drop(m);
        } else {
            accept(member, m);
        }
    }

    private void accept(GroupMember member, InFlightMessage m) {
        if (!member.queueIfNotRunning(m)) {
            member.simGroup().inFlight--;
            deliver(member, m);
        }
    }

    private void drop(InFlightMessage m) {
        m.channel.group.inFlight--;
        pool.release(m);
    }

    /** Holds a message on a cut link, or drops it if the connection is closed. */
    private void hold(InFlightMessage m) {
        if (m.channel.link.isConnected()) {
            linkController.hold(m.channel.link, m);
        } else {
            drop(m);
        }
    }

    private void deliver(GroupMember member, InFlightMessage m) {
        deliveredMessages++;
        if (observed) {
            observer.onRaftMessage(now(), member.simGroup().name, m);
        }
        effects.setMember(member);
        try {
            member.node().step(now(), m, effects);
            afterDelivery(member, m);
        } catch (CrashSignal crash) {
            crash.crashServer();
        }
    }

    /**
     * Processes the work that a message triggered. The work is grouped in one method for speed: the JIT exhausts its
     * inlining budget on {@code RaftNode.step}, and one call that is not inlined is cheaper than several.
     */
    private void afterDelivery(GroupMember member, InFlightMessage m) {
        pool.release(m);
        if (observed || !member.hasNoPendingWork()) {
            member.processPendingWork(effects);
            rescheduleTimer(member);
        } else if (member.node().isDueBefore(member.simGroup().wakeAt)) {
            scheduleTimerNoLaterThan(member.simGroup(), member.node().deadline());
        }
    }

    private void rescheduleTimer(GroupMember member) {
        if (member.mayWakeBefore(member.simGroup().wakeAt) && member.canHandleEvents()) {
            scheduleTimerNoLaterThan(member.simGroup(), member.wakeAt());
        }
    }

    private void onTimer(GroupTimer timer) {
        SimGroup group = timer.target;
        quiescence.onTimer(group, timer.time);
        boolean isCurrent = timer.time == group.wakeAt;
        releaseTimer(timer);
        if (!isCurrent) {
            return;
        }
        group.wakeAt = NEVER;
        if (quiescence.tryQuiesce(group)) {
            return;
        }
        for (int slot = 0; slot < group.slotCount(); slot++) {
            GroupMember member = group.memberAt(slot);
            if (member != null && member.canHandleEvents() && member.wakeAt() <= now()) {
                tick(member);
            }
        }
        scheduleTimerNoLaterThan(group, group.earliestDeadline());
    }

    private void tick(GroupMember member) {
        effects.setMember(member);
        try {
            member.node().tick(now(), effects);
            member.processPendingWork(effects);
        } catch (CrashSignal crash) {
            crash.crashServer();
        }
    }

    private void scheduleTimerNoLaterThan(SimGroup group, long deadline) {
        if (deadline < group.wakeAt) {
            scheduleTimerAsOf(now(), group, Math.max(deadline, now()));
        }
    }

    /** Schedules the group's timer for {@code at}, ordered as if it had been scheduled at {@code scheduledAt}. */
    void scheduleTimerAsOf(long scheduledAt, SimGroup group, long at) {
        group.wakeAt = at;
        GroupTimer timer = acquireTimer(group);
        timer.time = at;
        loop.scheduleAsOf(scheduledAt, timer);
    }

    private void releaseTimer(GroupTimer timer) {
        if (pooledTimerCount < MAX_POOLED_TIMERS) {
            pooledTimerCount++;
            timer.next = pooledTimers;
            pooledTimers = timer;
        }
    }

    private GroupTimer acquireTimer(SimGroup group) {
        GroupTimer timer = pooledTimers;
        if (timer == null) {
            return new GroupTimer(group);
        }
        pooledTimerCount--;
        pooledTimers = (GroupTimer) timer.next;
        timer.next = null;
        timer.setTarget(group);
        return timer;
    }

    @Override
    public void afterTask() {
        for (GroupMember member = firstDirty; member != null; member = firstDirty) {
            firstDirty = moreDirty.poll();
            member.dirty = false;
            processPendingWork(member);
        }
    }

    private void processPendingWork(GroupMember member) {
        try {
            member.processPendingWork(effects);
            rescheduleTimer(member);
        } catch (CrashSignal crash) {
            crash.crashServer();
        }
    }

    // ---- servers

    /** Unquiesces the server's groups. Call it before changing the server's state. */
    public void unquiesceGroupsOn(Host server) {
        quiescence.unquiesceGroupsOn(1L << server.index());
    }

    /** Drops held or queued messages and returns them to the pool. */
    public void discard(@Nullable Iterable<? extends Event> events) {
        if (events == null) {
            return;
        }
        for (Event event : events) {
            if (event instanceof InFlightMessage m) {
                drop(m);
            }
        }
    }

    /**
     * Delivers the events in a server's backlog in order, then makes its members process pending work and reschedule
     * their timers.
     */
    public void releaseBacklog(Host server) {
        for (Event event : server.drainBacklog()) {
            loop.release(event, now(), WaitStage.IN_SERVER);
        }
        loop.at(now(), () -> markMembersDirty(server.index()));
    }

    private void markMembersDirty(int server) {
        for (SimGroup group : groups) {
            GroupMember member = group.member(server);
            if (member != null) {
                markDirty(member);
            }
        }
    }

    /**
     * Returns the group's storage on the server, or null. The caller may modify it but must not retain it, because
     * quiescing replaces the object.
     */
    public @Nullable RaftStorage storage(SimGroup group, int server) {
        if (!group.hasSlot(server)) {
            return null;
        }
        quiescence.unquiesce(group);
        return group.storage(server);
    }

    /** Sets the group's storage on the server; null deletes it. */
    public void setStorage(SimGroup group, int server, @Nullable RaftStorage storage) {
        if (storage != null || group.hasSlot(server)) {
            quiescence.unquiesce(group);
            group.ensureSlot(server, links);
            group.setStorage(server, storage);
        }
    }

    /** Returns the members running on the server. */
    public List<GroupMember> membersOf(int server) {
        List<GroupMember> members = new ArrayList<>();
        for (SimGroup group : groups) {
            @Nullable GroupMember member = group.member(server);
            if (member != null) {
                members.add(member);
            }
        }
        return members;
    }

    /**
     * Returns a hash of the indexes and terms of the entries applied so far, combined over all groups in creation
     * order.
     */
    public long digest() {
        long digest = 0;
        for (SimGroup group : groups) {
            digest = (digest ^ group.digest) * 0x9E3779B97F4A7C15L;
            digest ^= digest >>> 31;
        }
        return digest;
    }
}
