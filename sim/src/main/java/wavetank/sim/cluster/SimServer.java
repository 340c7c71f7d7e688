package wavetank.sim.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.Purpose;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.WallClock;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftStorage;
import wavetank.core.raft.SyncTimes;
import wavetank.core.raft.Unsynced;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.Release;
import wavetank.core.server.ServerDisk;
import wavetank.core.server.ServerInsight;

/** A machine: its state, its disk, the process that runs on it, and what waits while it is paused. */
public final class SimServer {
    /** What of one group lies on the disk. */
    record Stored(String group, RaftStorage storage) {}

    private final int index;
    private final ClusterSpec.Server spec;

    /** Whose storages lie on the disk, too. */
    private final Groups groups;

    private final WallClock clock;
    private final ServerDisk disk = new ServerDisk();

    private final Deque<Event> backlog = new ArrayDeque<>();
    private ServerState state = ServerState.DOWN;
    private boolean overloaded;

    private @Nullable ServerProcess process;
    private int incarnation;

    /** How many nodes of RAFT groups run on it. */
    private int members;

    /** How many stores there have been on it. */
    private int stores;

    /** Time between two syncs of what a store has written, µs; 0 = every write is synced. */
    private long syncInterval;

    /** Where the phases of the stores' sync timers come from; null while nobody syncs. */
    private @Nullable RandomSource syncRandom;

    private RaftProfile profile;
    private RaftProfile nextProfile;

    /** {@code profile}: the version that runs on it first. */
    SimServer(int index, ClusterSpec.Server spec, WallClock clock, RaftProfile profile, Groups groups) {
        this.index = index;
        this.spec = spec;
        this.groups = groups;
        this.clock = clock;
        this.profile = profile;
        this.nextProfile = profile;
    }

    public int index() {
        return index;
    }

    public String name() {
        return spec.name();
    }

    public String cluster() {
        return spec.cluster();
    }

    public ClusterSpec.Server spec() {
        return spec;
    }

    /** The version that runs on it, or has run last. */
    public RaftProfile profile() {
        return profile;
    }

    /** Another version will run on it from the next start on. */
    public void upgrade(RaftProfile to) {
        nextProfile = to;
    }

    /** What it says of its version. */
    public Release release() {
        return profile == RaftProfile.V2_12_1 ? Release.V2_12_1 : Release.V2_14_5;
    }

    public ServerState state() {
        return state;
    }

    /** Whether a process runs on it, paused or not. */
    public boolean isRunning() {
        return process != null;
    }

    /** Whether somebody may connect to it. */
    public boolean takesClients() {
        return state == ServerState.UP;
    }

    public boolean isPaused() {
        return state == ServerState.PAUSED;
    }

    /** Whether it takes at once what comes. */
    boolean isPrompt() {
        return !overloaded && !isPaused();
    }

    void overload(boolean newOverloaded) {
        overloaded = newOverloaded;
    }

    boolean isOverloaded() {
        return overloaded;
    }

    /** The server process, or null when none runs. */
    public @Nullable JetStreamServer serverOrNull() {
        ServerProcess running = process;
        return running == null ? null : running.server();
    }

    /** What may be seen of the server process; null when none runs or it is paused. */
    public @Nullable ServerInsight insightOrNull() {
        JetStreamServer running = isPaused() ? null : serverOrNull();
        return running == null ? null : running.insight();
    }

    /** Whether each write is synced at once. */
    boolean syncsWrites() {
        return syncRandom != null && syncInterval == 0;
    }

    /** How often a process has been started on it. */
    public int runs() {
        return incarnation;
    }

    int incarnation() {
        return incarnation;
    }

    Groups groups() {
        return groups;
    }

    WallClock clock() {
        return clock;
    }

    /** Its wall clock shows so many µs more from now on; timers do not see it. */
    public void moveClock(long micros) {
        clock.skew(clock.skewMicros() + micros);
    }

    ServerDisk disk() {
        return disk;
    }

    void started(ServerProcess newProcess) {
        process = newProcess;
        state = ServerState.UP;
    }

    int members() {
        return members;
    }

    void memberStarted() {
        members++;
    }

    void memberStopped() {
        members--;
    }

    int nextIncarnation() {
        return ++incarnation;
    }

    void enter(ServerState newState) {
        state = newState;
    }

    /**
     * The process is gone; what was in its memory is lost.
     *
     * @return the groups of consumers whose files were behind
     */
    List<String> ended(ServerState newState, long now) {
        process = null;
        state = newState;
        backlog.clear();
        List<String> losers = disk.processEnded(newState == ServerState.DOWN, now);
        for (Stored stored : stored()) {
            if (!stored.storage().isFile()) {
                stored.storage().loseMemory();
            }
            failWrites(stored.storage());
        }
        return losers;
    }

    /** All that lies on the disk of groups, in their order. */
    private List<Stored> stored() {
        List<Stored> all = new ArrayList<>();
        for (Group group : groups.all()) {
            RaftStorage storage = groups.storage(group, index);
            if (storage != null) {
                all.add(new Stored(group.name, storage));
            }
        }
        return all;
    }

    @Nullable
    RaftStorage storage(String group) {
        Group found = groups.find(group);
        return found == null ? null : groups.storage(found, index);
    }

    void putStorage(long now, String group, RaftStorage storage, boolean file) {
        storage.place(stores++, file);
        groups.store(groups.group(group), index, storage);
        failWrites(storage);
        storage.syncedBy(now, syncs(storage.number(), now));
    }

    /** From now on nothing can be written to its files, or again. */
    void fillDisk(boolean full) {
        disk.fill(full);
        stored().forEach(stored -> failWrites(stored.storage()));
    }

    private void failWrites(RaftStorage storage) {
        storage.failWrites(storage.isFile() && disk.isFull() ? ServerDisk.NO_SPACE : null);
    }

    /** From {@code now} on, a process syncs what it writes to the disk, every {@code interval}; 0 = every write. */
    void startSyncing(long now, long interval, RandomSource random) {
        syncInterval = interval;
        syncRandom = random;
        setTimers(now);
    }

    /** The process is paused: nothing is synced until it goes on. */
    void freezeSyncing(long now) {
        stored().forEach(stored -> stored.storage().freezeSyncs(now));
        disk.freezeSyncs();
    }

    /** It goes on: what was to be synced meanwhile is synced now. */
    void thawSyncing(long now) {
        stored().forEach(stored -> stored.storage().thawSyncs(now));
        disk.thawSyncs();
    }

    /** The process is gone: nothing is synced any more. */
    void stopSyncing(long now) {
        syncRandom = null;
        setTimers(now);
    }

    /** A stream's store has a timer of its own, not that of its log. */
    private void setTimers(long now) {
        for (Stored stored : stored()) {
            stored.storage().syncedBy(now, syncs(stored.storage().number(), now));
        }
        disk.syncedBy(now, (number, at) -> syncs(-1 - number, at));
    }

    private SyncTimes syncs(long store, long now) {
        RandomSource random = syncRandom;
        if (random == null) {
            return SyncTimes.NONE;
        }
        return syncInterval == 0
                ? SyncTimes.ALWAYS
                : SyncTimes.every(syncInterval, now, random.unit(Purpose.TICKER, index, store, now));
    }

    /**
     * The machine has lost its power; the process has ended before.
     *
     * @return the names of the groups that have lost something of their logs
     */
    List<String> powerOff(long now, Unsynced mode, RandomSource random) {
        List<String> losers = new ArrayList<>(
                disk.powerOff(mode, syncInterval == 0, number -> random.bits(Purpose.DISK, index, -1 - number, now)));
        for (Stored stored : stored()) {
            long draw = random.bits(Purpose.DISK, index, stored.storage().number(), now);
            boolean loses = stored.storage().powerOff(now, mode, draw) > 0;
            if (loses && !losers.contains(stored.group())) {
                losers.add(stored.group());
            }
        }
        return losers;
    }

    /** What lies on the disk of groups that have their logs there. */
    List<Stored> files() {
        return stored().stream().filter(stored -> stored.storage().isFile()).toList();
    }

    /** A process is about to start over the files; {@code warnings} is told what is damaged besides messages. */
    void readFiles(LongSupplier clock, Consumer<String> warnings) {
        profile = nextProfile;
        for (String group : disk.read(profile, clock, warnings)) {
            RaftStorage storage = storage(group);
            if (storage != null) {
                storage.discard();
            }
        }
    }

    void deleteStorage(String group) {
        Group found = groups.find(group);
        if (found != null) {
            groups.store(found, index, null);
        }
    }

    /** Groups of which something lies on the disk; {@code memoryOnly}: those whose log does not, or, without a log, what they hold. */
    List<String> storedGroups(boolean memoryOnly) {
        List<String> names = new ArrayList<>();
        for (Stored stored : stored()) {
            if (!memoryOnly || !stored.storage().isFile()) {
                names.add(stored.group());
            }
        }
        if (memoryOnly) {
            disk.groupsInMemory().stream()
                    .filter(group -> storage(group) == null)
                    .forEach(names::add);
        }
        return names;
    }

    /** The store directory is deleted. */
    void wipe() {
        disk.wipe();
        groups.all().forEach(group -> groups.store(group, index, null));
    }

    /** Something has come while the process is paused: the kernel keeps it. */
    void backlog(Event event) {
        backlog.add(event);
    }

    boolean hasBacklog() {
        return !backlog.isEmpty();
    }

    /** The first thing that waits, or null. */
    @Nullable
    Event takeFromBacklog() {
        return backlog.poll();
    }

    /** What has come meanwhile, in order; forgotten here. */
    Deque<Event> drainBacklog() {
        Deque<Event> waiting = new ArrayDeque<>(backlog);
        backlog.clear();
        return waiting;
    }
}
