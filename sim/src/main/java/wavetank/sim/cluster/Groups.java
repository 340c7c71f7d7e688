package wavetank.sim.cluster;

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
import wavetank.core.raft.RaftStorage;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.loop.Waited;
import wavetank.sim.net.Links;

/** All RAFT groups: takes their messages and wake-ups from the loop, steps the nodes, settles what follows. */
final class Groups implements EventLoop.Handler {
    /** How many spare wake-ups are kept: those of groups that are parked will not be missed. */
    private static final int SPARE_WAKES = 1_024;

    private final EventLoop loop = new EventLoop(this);
    private final MessagePool pool = new MessagePool();
    private final CrashPoints crashes = new CrashPoints();
    private final Overload overload = new Overload(this);
    private final RaftSink sink;
    private final Links links;
    private final DiskTimes disk;
    private final RandomSource random;
    private final List<Group> groups = new ArrayList<>();
    private final Object2IntOpenHashMap<String> ids = new Object2IntOpenHashMap<>();

    /** Wake-ups that are not pending, linked by their {@code next}. */
    private @Nullable Wake spareWakes;

    private int spares;

    /** For members that have something to tell. */
    private final Deque<Signals> spareSignals = new ArrayDeque<>();

    /** Those to be settled when the present event is over, in order; mostly none, or one. */
    private @Nullable GroupMember firstDirty;

    private final ArrayDeque<GroupMember> moreDirty = new ArrayDeque<>();

    private ClusterObserver observer = ClusterObserver.NOBODY;

    /** Whether somebody looks: what is said of single messages and log lines is said to nobody else. */
    private boolean watched;

    /** What loses messages, if anything does. */
    private @Nullable MessageLoss loss;

    private final Parking parking;
    private final ImpairedLinks impaired;
    private final Wiring wiring;

    private boolean skips = true;
    private boolean keepsOrder = true;

    /** Whether one group may be played after the other. */
    private boolean apart;

    private long messages;

    Groups(Links links, RandomSource random, DiskTimes disk) {
        this.random = random;
        this.links = links;
        this.disk = disk;
        this.sink = new RaftSink(this, loop, pool, disk);
        this.parking = new Parking(this, loop, links, pool);
        this.impaired = new ImpairedLinks(loop, pool, random);
        this.wiring = new Wiring(this, links, impaired);
        ids.defaultReturnValue(-1);
    }

    EventLoop loop() {
        return loop;
    }

    long now() {
        return loop.now();
    }

    DiskTimes disk() {
        return disk;
    }

    /** Where servers are to die. */
    CrashPoints crashes() {
        return crashes;
    }

    /** Which servers have too much to do. */
    Overload overload() {
        return overload;
    }

    /** The links between servers. */
    Wiring wiring() {
        return wiring;
    }

    RaftSink sink() {
        return sink;
    }

    ClusterObserver observer() {
        return observer;
    }

    /** Whether anybody watches; asked on the hot path before anything is told. */
    boolean isWatched() {
        return watched;
    }

    void observe(ClusterObserver newObserver) {
        observer = newObserver;
        watched = newObserver != ClusterObserver.NOBODY;
        openParking();
    }

    /** Who skips heartbeats. */
    Parking parking() {
        return parking;
    }

    /** Whether heartbeats may be skipped where nobody would see it; they may, unless told otherwise. */
    void skip(boolean newSkips) {
        skips = newSkips;
        openParking();
    }

    private void openParking() {
        parking.open(skips && loss == null && !observer.watchesHeartbeats());
    }

    /**
     * Whether one group may be played after the other where nobody would see it. Only for groups of which none touches another, which goes for the
     * layers above them, too.
     */
    void playApart(boolean newApart) {
        apart = newApart;
    }

    @Override
    public boolean isApart() {
        return apart && loss == null && !wiring.isImpaired() && !observer.mindsOrder();
    }

    @Override
    public boolean isSettled() {
        return firstDirty == null;
    }

    @Override
    public void expand() {
        parking.unparkAll();
    }

    @Override
    public long skipped() {
        return parking.events();
    }

    /** Whether no message overtakes another on its link; not so where messages are datagrams. */
    void keepOrder(boolean order) {
        parking.unparkAll();
        keepsOrder = order;
    }

    /** Sets what loses messages; null: nothing does. */
    void lose(@Nullable MessageLoss newLoss) {
        loss = newLoss;
        openParking();
    }

    private boolean loses(Message m) {
        MessageLoss present = loss;
        return present != null && present.loses(now(), m);
    }

    /** RAFT messages delivered so far. */
    long messages() {
        return messages + parking.messages();
    }

    /** The group of that name; made if there is none. */
    Group group(String name) {
        int id = ids.getInt(name);
        if (id < 0) {
            id = groups.size();
            ids.put(name, id);
            groups.add(new Group(id, name, random));
        }
        return groups.get(id);
    }

    /** The group of that name, if there has ever been one. */
    @Nullable
    Group find(String name) {
        int id = ids.getInt(name);
        return id < 0 ? null : groups.get(id);
    }

    /** All groups that ever were, in order of their making. */
    List<Group> all() {
        return groups;
    }

    boolean keepsOrder() {
        return keepsOrder;
    }

    /** Whether the network loses no message and keeps them in order, if nothing is wrong with their link. */
    boolean delivers() {
        return loss == null && keepsOrder;
    }

    /** A message leaves at {@code departure} that would arrive at its own time if nothing were wrong. */
    void sendInSpite(Flight m, long departure) {
        if (loses(m)) {
            pool.give(m);
            return;
        }
        if (keepsOrder) {
            m.time = m.lane.inOrder(m.time);
        }
        m.lane.group.flying++;
        if (m.lane.link.isPlain(now())) {
            loop.schedule(m);
        } else if (keepsOrder) {
            impaired.send(m.lane.link, m, departure, m.encodedSize());
        } else {
            sendDatagram(m, departure);
        }
    }

    private void sendDatagram(Flight m, long departure) {
        Flight twin = impaired.twin(m);
        if (!impaired.sendDatagram(m, departure)) {
            drop(m);
        }
        if (twin != null) {
            twin.lane.group.flying++;
            if (!impaired.sendDatagram(twin, departure)) {
                drop(twin);
            }
        }
    }

    /** Links with something wrong; what belongs to no group leaves there, too. */
    ImpairedLinks impaired() {
        return impaired;
    }

    void log(GroupMember member, LogLevel level, String line) {
        if (watched) {
            observer.logged(now(), member.server().name(), level, "RAFT [" + member.groupOf().name + "] " + line);
        }
    }

    /** An empty list of signals. */
    Signals takeSignals() {
        Signals spare = spareSignals.poll();
        return spare == null ? new Signals() : spare;
    }

    void giveSignals(Signals spare) {
        spareSignals.push(spare);
    }

    /** Something may have changed for this member: it is settled when the present event is over. */
    void touch(GroupMember member) {
        parking.unpark(member.groupOf());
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
    void add(GroupMember member) {
        parking.unpark(member.groupOf());
        member.groupOf().put(member.peer(), member);
        member.server().memberStarted();
    }

    void remove(GroupMember member) {
        Group group = member.groupOf();
        if (group.member(member.peer()) == member) {
            group.put(member.peer(), null);
            member.server().memberStopped();
        }
    }

    // ---- events

    @Override
    public void handle(Event event) {
        if (event instanceof Flight m) {
            arrive(m);
        } else {
            wake((Wake) event);
        }
        if (firstDirty != null) {
            settled();
        }
    }

    private void arrive(Flight m) {
        GroupMember member = m.lane.receiver;
        if (member != null && member.isReady() && m.lane.link.delivers(m.connection, m.time)) {
            m.lane.group.flying--;
            deliver(member, m);
        } else {
            arriveInSpite(m);
        }
    }

    /** Something is in the way: whoever is to take it is not there or not at it yet, or the link is not as it was. */
    private void arriveInSpite(Flight m) {
        GroupMember member = m.lane.receiver;
        if (member == null || m.isLate()) {
            drop(m);
        } else if (m.isOnLink() && m.lane.link.isBlocked(now())) {
            hold(m);
        } else if (member.server().isPaused()) {
            m.connection = Flight.RECEIVED;
            member.server().backlog(m);
        } else if (member.server().isOverloaded() && m.connection != Flight.AT_NODE) {
            m.connection = Flight.RECEIVED;
            overload.queue(member.server(), m);
        } else {
            takeIn(member, m);
        }
    }

    /** It is the turn of a message that has waited at its receiver. */
    void takeIn(Flight m) {
        GroupMember member = m.lane.receiver;
        if (member == null) {
            drop(m);
        } else {
            takeIn(member, m);
        }
    }

    private void takeIn(GroupMember member, Flight m) {
        if (!member.queues(m)) {
            member.groupOf().flying--;
            deliver(member, m);
        }
    }

    private void drop(Flight m) {
        m.lane.group.flying--;
        pool.give(m);
    }

    /** A cut link keeps what comes while its connection stands. */
    private void hold(Flight m) {
        if (m.lane.link.isConnected()) {
            wiring.hold(m.lane.link, m);
        } else {
            drop(m);
        }
    }

    private void deliver(GroupMember member, Flight m) {
        messages++;
        if (watched) {
            observer.delivered(now(), member.groupOf().name, m);
        }
        sink.turn(member);
        try {
            member.node().step(now(), m, sink);
            follow(member, m);
        } catch (CrashPoints.Death death) {
            death.happen();
        }
    }

    /** What a message has set off. The compiler, which has had its fill with the step, makes this one call instead of many. */
    private void follow(GroupMember member, Flight m) {
        pool.give(m);
        if (watched || !member.isSettled()) {
            member.settle(sink);
            wakeInTime(member);
        } else if (member.node().isDueBefore(member.groupOf().wakeAt)) {
            wakeBy(member.groupOf(), member.node().deadline());
        }
    }

    private void wakeInTime(GroupMember member) {
        if (member.mayWakeBefore(member.groupOf().wakeAt) && member.canAct()) {
            wakeBy(member.groupOf(), member.wakeAt());
        }
    }

    private void wake(Wake wake) {
        Group group = wake.sleeper;
        parking.onWakeUp(group, wake.time);
        boolean counts = wake.time == group.wakeAt;
        giveWake(wake);
        if (!counts) {
            return;
        }
        group.wakeAt = NEVER;
        if (parking.park(group)) {
            return;
        }
        for (int seat = 0; seat < group.size(); seat++) {
            GroupMember member = group.at(seat);
            if (member != null && member.canAct() && member.wakeAt() <= now()) {
                tick(member);
            }
        }
        wakeBy(group, group.earliestDeadline());
    }

    private void tick(GroupMember member) {
        sink.turn(member);
        try {
            member.node().tick(now(), sink);
            member.settle(sink);
        } catch (CrashPoints.Death death) {
            death.happen();
        }
    }

    private void wakeBy(Group group, long deadline) {
        if (deadline < group.wakeAt) {
            wakeAsOf(now(), group, Math.max(deadline, now()));
        }
    }

    /** The group's wake-up at {@code at}, in the place of one that was made at {@code made}. */
    void wakeAsOf(long made, Group group, long at) {
        group.wakeAt = at;
        Wake wake = takeWake(group);
        wake.time = at;
        loop.scheduleAsOf(made, wake);
    }

    private void giveWake(Wake wake) {
        if (spares < SPARE_WAKES) {
            spares++;
            wake.next = spareWakes;
            spareWakes = wake;
        }
    }

    private Wake takeWake(Group group) {
        Wake wake = spareWakes;
        if (wake == null) {
            return new Wake(group);
        }
        spares--;
        spareWakes = (Wake) wake.next;
        wake.next = null;
        wake.wakes(group);
        return wake;
    }

    @Override
    public void settled() {
        for (GroupMember member = firstDirty; member != null; member = firstDirty) {
            firstDirty = moreDirty.poll();
            member.dirty = false;
            settle(member);
        }
    }

    private void settle(GroupMember member) {
        try {
            member.settle(sink);
            wakeInTime(member);
        } catch (CrashPoints.Death death) {
            death.happen();
        }
    }

    // ---- servers

    /** Something is about to happen to a server that its groups feel. */
    void disturb(SimServer machine) {
        parking.disturb(1L << machine.index());
    }

    /** What was kept somewhere is lost. */
    void forget(@Nullable Iterable<? extends Event> lost) {
        if (lost == null) {
            return;
        }
        for (Event event : lost) {
            if (event instanceof Flight m) {
                drop(m);
            }
        }
    }

    /** A paused server goes on: what has come meanwhile is taken in order, then its groups look at the clock again. */
    void wakeUp(SimServer machine) {
        for (Event event : machine.drainBacklog()) {
            loop.release(event, now(), Waited.IN_SERVER);
        }
        loop.at(now(), () -> wakeMembersOf(machine.index()));
    }

    /** That server loses something of these groups. */
    void lost(SimServer machine, List<String> names, Loss loss) {
        for (String name : names) {
            observer.lost(name, machine.index(), loss);
        }
    }

    /** The store directory of a server that does not run is deleted. */
    void wipe(SimServer machine) {
        List<String> names = machine.storedGroups(false);
        lost(machine, names, Loss.WIPED);
        names.forEach(name -> observer.forgotten(name, machine.index()));
        machine.wipe();
    }

    /** What a server that does not run has on disk of one group is deleted. */
    void wipe(SimServer machine, String group) {
        lost(machine, List.of(group), Loss.WIPED);
        observer.forgotten(group, machine.index());
        machine.deleteStorage(group);
    }

    private void wakeMembersOf(int server) {
        for (Group group : groups) {
            GroupMember member = group.member(server);
            if (member != null) {
                touch(member);
            }
        }
    }

    /** What lies of that group on that server's disk, or null. It may be changed, but not kept: a member that has rested has another. */
    @Nullable
    RaftStorage storage(Group group, int server) {
        if (!group.hasSeat(server)) {
            return null;
        }
        parking.unpark(group);
        return group.storage(server);
    }

    /** That lies of the group on that server's disk from now on, or (null) nothing does. */
    void store(Group group, int server, @Nullable RaftStorage storage) {
        if (storage != null || group.hasSeat(server)) {
            parking.unpark(group);
            group.takeSeat(server, links);
            group.store(server, storage);
        }
    }

    /** The members that run on that server. */
    List<GroupMember> membersOf(int server) {
        List<GroupMember> members = new ArrayList<>();
        for (Group group : groups) {
            @Nullable GroupMember member = group.member(server);
            if (member != null) {
                members.add(member);
            }
        }
        return members;
    }

    /** Over all groups, in order of their making. */
    long digest() {
        long digest = 0;
        for (Group group : groups) {
            digest = (digest ^ group.digest) * 0x9E3779B97F4A7C15L;
            digest ^= digest >>> 31;
        }
        return digest;
    }
}
