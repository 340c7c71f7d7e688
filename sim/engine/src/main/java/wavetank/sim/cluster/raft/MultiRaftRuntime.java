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
import wavetank.core.raft.storage.RaftStorage;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.host.CrashPoints;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.loop.WaitStage;
import wavetank.sim.net.LinkMatrix;

/** All RAFT groups: takes their messages and wake-ups from the loop, steps the nodes, settles what follows. */
public final class MultiRaftRuntime implements EventLoop.Handler {
    /** How many spare wake-ups are kept: those of groups that are parked will not be missed. */
    private static final int MAX_POOLED_TIMERS = 1_024;

    private final EventLoop loop = new EventLoop(this);
    private final MessagePool pool = new MessagePool();
    private final CrashPoints crashPoints = new CrashPoints();
    private final OverloadModel overload = new OverloadModel(this);
    private final RaftEffectHandler sink;
    private final LinkMatrix links;
    private final DiskLatencyModel disk;
    private final RandomSource random;
    private final List<SimGroup> groups = new ArrayList<>();
    private final Object2IntOpenHashMap<String> ids = new Object2IntOpenHashMap<>();

    /** Wake-ups that are not pending, linked by their {@code next}. */
    private @Nullable GroupTimer pooledTimers;

    private int pooledTimerCount;

    /** For members that have something to tell. */
    private final Deque<SignalQueue> pooledSignalQueues = new ArrayDeque<>();

    /** Those to be settled when the present event is over, in order; mostly none, or one. */
    private @Nullable GroupMember firstDirty;

    private final ArrayDeque<GroupMember> moreDirty = new ArrayDeque<>();

    private ClusterObserver observer = ClusterObserver.NONE;

    /** Whether somebody looks: what is said of single messages and log lines is said to nobody else. */
    private boolean observed;

    /** What loses messages, if anything does. */
    private @Nullable RaftMessageFilter filter;

    private final QuiescenceManager quiescence;
    private final ImpairedLinkSender impairedSender;
    private final LinkController linkController;

    private boolean skipHeartbeats = true;
    private boolean orderedDelivery = true;

    /** Whether one group may be played after the other. */
    private boolean apart;

    private long messages;

    public MultiRaftRuntime(LinkMatrix links, RandomSource random, DiskLatencyModel disk) {
        this.random = random;
        this.links = links;
        this.disk = disk;
        this.sink = new RaftEffectHandler(this, loop, pool, disk);
        this.quiescence = new QuiescenceManager(this, loop, links, pool);
        this.impairedSender = new ImpairedLinkSender(loop, pool, random);
        this.linkController = new LinkController(this, links, impairedSender);
        ids.defaultReturnValue(-1);
    }

    public EventLoop loop() {
        return loop;
    }

    public long now() {
        return loop.now();
    }

    public DiskLatencyModel disk() {
        return disk;
    }

    /** Where servers are to die. */
    public CrashPoints crashPoints() {
        return crashPoints;
    }

    /** Which servers have too much to do. */
    public OverloadModel overload() {
        return overload;
    }

    /** The links between servers. */
    public LinkController linkController() {
        return linkController;
    }

    public RaftEffectHandler sink() {
        return sink;
    }

    public ClusterObserver observer() {
        return observer;
    }

    /** Whether anybody watches; asked on the hot path before anything is told. */
    public boolean isObserved() {
        return observed;
    }

    public void setObserver(ClusterObserver newObserver) {
        observer = newObserver;
        observed = newObserver != ClusterObserver.NONE;
        updateQuiescenceEnabled();
    }

    /** Who skips heartbeats. */
    public QuiescenceManager quiescence() {
        return quiescence;
    }

    /** Whether heartbeats may be skipped where nobody would see it; they may, unless told otherwise. */
    public void setSkipHeartbeats(boolean enabled) {
        skipHeartbeats = enabled;
        updateQuiescenceEnabled();
    }

    private void updateQuiescenceEnabled() {
        quiescence.setEnabled(skipHeartbeats && filter == null && !observer.observesHeartbeats());
    }

    /**
     * Whether one group may be played after the other where nobody would see it. Only for groups of which none touches another, which goes for the
     * layers above them, too.
     */
    public void playApart(boolean newApart) {
        apart = newApart;
    }

    @Override
    public boolean isApart() {
        return apart && filter == null && !linkController.isImpaired() && !observer.mindsOrder();
    }

    @Override
    public boolean isSettled() {
        return firstDirty == null;
    }

    @Override
    public void stopSkipping() {
        quiescence.unquiesceAll();
    }

    @Override
    public long skippedEvents() {
        return quiescence.skippedEventCount();
    }

    /** Whether no message overtakes another on its link; not so where messages are datagrams. */
    public void setOrderedDelivery(boolean ordered) {
        quiescence.unquiesceAll();
        orderedDelivery = ordered;
    }

    /** Sets what loses messages; null: nothing does. */
    public void setMessageFilter(@Nullable RaftMessageFilter newFilter) {
        filter = newFilter;
        updateQuiescenceEnabled();
    }

    private boolean isFilteredOut(Message m) {
        RaftMessageFilter current = filter;
        return current != null && current.shouldDrop(now(), m);
    }

    /** RAFT messages delivered so far. */
    public long messageCount() {
        return messages + quiescence.skippedMessageCount();
    }

    /** The group of that name; made if there is none. */
    public SimGroup getOrCreateGroup(String name) {
        int id = ids.getInt(name);
        if (id < 0) {
            id = groups.size();
            ids.put(name, id);
            groups.add(new SimGroup(id, name, random));
        }
        return groups.get(id);
    }

    /** The group of that name, if there has ever been one. */
    public @Nullable SimGroup findGroup(String name) {
        int id = ids.getInt(name);
        return id < 0 ? null : groups.get(id);
    }

    /** All groups that ever were, in order of their making. */
    public List<SimGroup> allGroups() {
        return groups;
    }

    public boolean isOrderedDelivery() {
        return orderedDelivery;
    }

    /** Whether the network loses no message and keeps them in order, if nothing is wrong with their link. */
    boolean isReliable() {
        return filter == null && orderedDelivery;
    }

    /** A message leaves at {@code departure} that would arrive at its own time if nothing were wrong. */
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

    /** Links with something wrong; what belongs to no group leaves there, too. */
    public ImpairedLinkSender impairedSender() {
        return impairedSender;
    }

    void log(GroupMember member, LogLevel level, String line) {
        if (observed) {
            observer.onLog(now(), member.server().name(), level, "RAFT [" + member.simGroup().name + "] " + line);
        }
    }

    /** An empty list of signals. */
    SignalQueue acquireSignalQueue() {
        SignalQueue pooled = pooledSignalQueues.poll();
        return pooled == null ? new SignalQueue() : pooled;
    }

    void releaseSignalQueue(SignalQueue pooled) {
        pooledSignalQueues.push(pooled);
    }

    /** Something may have changed for this member: it is settled when the present event is over. */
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

    /** A member is there from now on. */
    public void add(GroupMember member) {
        quiescence.unquiesce(member.simGroup());
        member.simGroup().setMember(member.peer(), member);
        member.server().memberStarted();
    }

    void remove(GroupMember member) {
        SimGroup group = member.simGroup();
        if (group.member(member.peer()) == member) {
            group.setMember(member.peer(), null);
            member.server().memberStopped();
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
            onObstructedArrival(m);
        }
    }

    /** Something is in the way: whoever is to take it is not there or not at it yet, or the link is not as it was. */
    private void onObstructedArrival(InFlightMessage m) {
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

    /** It is the turn of a message that has waited at its receiver. */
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

    /** A cut link keeps what comes while its connection stands. */
    private void hold(InFlightMessage m) {
        if (m.channel.link.isConnected()) {
            linkController.hold(m.channel.link, m);
        } else {
            drop(m);
        }
    }

    private void deliver(GroupMember member, InFlightMessage m) {
        messages++;
        if (observed) {
            observer.onRaftMessage(now(), member.simGroup().name, m);
        }
        sink.setMember(member);
        try {
            member.node().step(now(), m, sink);
            afterDelivery(member, m);
        } catch (CrashPoints.CrashSignal crash) {
            crash.crashServer();
        }
    }

    /** What a message has set off. The compiler, which has had its fill with the step, makes this one call instead of many. */
    private void afterDelivery(GroupMember member, InFlightMessage m) {
        pool.release(m);
        if (observed || !member.hasNoPendingWork()) {
            member.processPendingWork(sink);
            rescheduleTimer(member);
        } else if (member.node().isDueBefore(member.simGroup().wakeAt)) {
            scheduleTimerBy(member.simGroup(), member.node().deadline());
        }
    }

    private void rescheduleTimer(GroupMember member) {
        if (member.mayWakeBefore(member.simGroup().wakeAt) && member.canAct()) {
            scheduleTimerBy(member.simGroup(), member.wakeAt());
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
            if (member != null && member.canAct() && member.wakeAt() <= now()) {
                tick(member);
            }
        }
        scheduleTimerBy(group, group.earliestDeadline());
    }

    private void tick(GroupMember member) {
        sink.setMember(member);
        try {
            member.node().tick(now(), sink);
            member.processPendingWork(sink);
        } catch (CrashPoints.CrashSignal crash) {
            crash.crashServer();
        }
    }

    private void scheduleTimerBy(SimGroup group, long deadline) {
        if (deadline < group.wakeAt) {
            scheduleTimerAsOf(now(), group, Math.max(deadline, now()));
        }
    }

    /** The group's wake-up at {@code at}, in the place of one that was made at {@code scheduledAt}. */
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
            member.processPendingWork(sink);
            rescheduleTimer(member);
        } catch (CrashPoints.CrashSignal crash) {
            crash.crashServer();
        }
    }

    // ---- servers

    /** Something is about to happen to a server that its groups feel. */
    public void unquiesceGroupsOn(SimServer server) {
        quiescence.unquiesceGroupsOn(1L << server.index());
    }

    /** What was kept somewhere is lost. */
    public void discard(@Nullable Iterable<? extends Event> lost) {
        if (lost == null) {
            return;
        }
        for (Event event : lost) {
            if (event instanceof InFlightMessage m) {
                drop(m);
            }
        }
    }

    /** A paused server goes on: what has come meanwhile is taken in order, then its groups look at the clock again. */
    public void releaseBacklog(SimServer server) {
        for (Event event : server.drainBacklog()) {
            loop.release(event, now(), WaitStage.IN_SERVER);
        }
        loop.at(now(), () -> markMembersDirty(server.index()));
    }

    /** That server loses something of these groups. */
    public void reportLoss(SimServer server, List<String> names, StorageLoss filter) {
        for (String name : names) {
            observer.onStorageLoss(name, server.index(), filter);
        }
    }

    /** The store directory of a server that does not run is deleted. */
    public void wipe(SimServer server) {
        List<String> names = server.storedGroupNames(false);
        reportLoss(server, names, StorageLoss.WIPED);
        names.forEach(name -> observer.onStorageDeleted(name, server.index()));
        server.wipe();
    }

    /** What a server that does not run has on disk of one group is deleted. */
    public void wipe(SimServer server, String group) {
        reportLoss(server, List.of(group), StorageLoss.WIPED);
        observer.onStorageDeleted(group, server.index());
        server.deleteStorage(group);
    }

    private void markMembersDirty(int server) {
        for (SimGroup group : groups) {
            GroupMember member = group.member(server);
            if (member != null) {
                markDirty(member);
            }
        }
    }

    /** What lies of that group on that server's disk, or null. It may be changed, but not kept: a member that has rested has another. */
    public @Nullable RaftStorage storage(SimGroup group, int server) {
        if (!group.hasSlot(server)) {
            return null;
        }
        quiescence.unquiesce(group);
        return group.storage(server);
    }

    /** That lies of the group on that server's disk from now on, or (null) nothing does. */
    public void setStorage(SimGroup group, int server, @Nullable RaftStorage storage) {
        if (storage != null || group.hasSlot(server)) {
            quiescence.unquiesce(group);
            group.ensureSlot(server, links);
            group.setStorage(server, storage);
        }
    }

    /** The members that run on that server. */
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

    /** Over all groups, in order of their making. */
    public long digest() {
        long digest = 0;
        for (SimGroup group : groups) {
            digest = (digest ^ group.digest) * 0x9E3779B97F4A7C15L;
            digest ^= digest >>> 31;
        }
        return digest;
    }
}
