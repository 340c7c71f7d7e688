package wavetank.sim.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Event;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.kernel.WallClock;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.SyncSchedule;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.ServerInspector;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerRelease;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.SimGroup;

/** A machine: its state, its disk, the process that runs on it, and what waits while it is paused. */
public final class SimServer {
    /** What of one group lies on the disk. */
    record StoredGroup(String group, RaftStorage storage) {}

    private final int index;
    private final ClusterSpec.Server spec;

    /** Whose storages lie on the disk, too. */
    private final MultiRaftRuntime runtime;

    private final WallClock clock;
    private final ServerDisk disk = new ServerDisk();

    private final Deque<Event> backlog = new ArrayDeque<>();
    private ServerState state = ServerState.DOWN;
    private boolean overloaded;

    private @Nullable ServerProcess process;
    private int incarnation;

    /** How many nodes of RAFT groups run on it. */
    private int memberCount;

    /** How many stores there have been on it. */
    private int storeCount;

    /** Time between two syncs of what a store has written, µs; 0 = every write is synced. */
    private long syncInterval;

    /** Where the phases of the stores' sync timers come from; null while nobody syncs. */
    private @Nullable RandomSource syncRandom;

    private RaftProfile profile;
    private RaftProfile nextProfile;

    /** {@code profile}: the version that runs on it first. */
    SimServer(int index, ClusterSpec.Server spec, WallClock clock, RaftProfile profile, MultiRaftRuntime runtime) {
        this.index = index;
        this.spec = spec;
        this.runtime = runtime;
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
    public ServerRelease release() {
        return profile == RaftProfile.V2_12_1 ? ServerRelease.V2_12_1 : ServerRelease.V2_14_5;
    }

    public ServerState state() {
        return state;
    }

    /** Whether a process runs on it, paused or not. */
    public boolean isRunning() {
        return process != null;
    }

    /** Whether somebody may connect to it. */
    public boolean acceptsClients() {
        return state == ServerState.UP;
    }

    public boolean isPaused() {
        return state == ServerState.PAUSED;
    }

    /** Whether it takes at once what comes. */
    public boolean isResponsive() {
        return !overloaded && !isPaused();
    }

    public void setOverloaded(boolean newOverloaded) {
        overloaded = newOverloaded;
    }

    public boolean isOverloaded() {
        return overloaded;
    }

    /** The server process, or null when none runs. */
    public @Nullable JetStreamServer serverOrNull() {
        ServerProcess running = process;
        return running == null ? null : running.server();
    }

    /** What may be seen of the server process; null when none runs or it is paused. */
    public @Nullable ServerInspector insightOrNull() {
        JetStreamServer running = isPaused() ? null : serverOrNull();
        return running == null ? null : running.inspector();
    }

    /** Whether each write is synced at once. */
    public boolean syncsWrites() {
        return syncRandom != null && syncInterval == 0;
    }

    /** How often a process has been started on it. */
    public int startCount() {
        return incarnation;
    }

    int incarnation() {
        return incarnation;
    }

    public MultiRaftRuntime runtime() {
        return runtime;
    }

    public WallClock clock() {
        return clock;
    }

    /** Its wall clock shows so many µs more from now on; timers do not see it. */
    public void moveClock(long micros) {
        clock.setSkew(clock.skewMicros() + micros);
    }

    ServerDisk disk() {
        return disk;
    }

    void onProcessStarted(ServerProcess newProcess) {
        process = newProcess;
        state = ServerState.UP;
    }

    int memberCount() {
        return memberCount;
    }

    public void memberStarted() {
        memberCount++;
    }

    public void memberStopped() {
        memberCount--;
    }

    int nextIncarnation() {
        return ++incarnation;
    }

    void setState(ServerState newState) {
        state = newState;
    }

    /**
     * The process is gone; what was in its memory is lost.
     *
     * @return the groups of consumers whose files were behind
     */
    List<String> onProcessEnded(ServerState newState, long now) {
        process = null;
        state = newState;
        backlog.clear();
        List<String> affectedGroups = disk.onProcessExit(newState == ServerState.DOWN, now);
        for (StoredGroup stored : storedGroups()) {
            if (!stored.storage().isFile()) {
                stored.storage().loseMemory();
            }
            updateWriteFailure(stored.storage());
        }
        return affectedGroups;
    }

    /** All that lies on the disk of groups, in their order. */
    private List<StoredGroup> storedGroups() {
        List<StoredGroup> all = new ArrayList<>();
        for (SimGroup group : runtime.allGroups()) {
            RaftStorage storage = runtime.storage(group, index);
            if (storage != null) {
                all.add(new StoredGroup(group.name, storage));
            }
        }
        return all;
    }

    public @Nullable RaftStorage storage(String group) {
        SimGroup found = runtime.findGroup(group);
        return found == null ? null : runtime.storage(found, index);
    }

    void putStorage(long now, String group, RaftStorage storage, boolean file) {
        storage.assignToDisk(storeCount++, file);
        runtime.setStorage(runtime.getOrCreateGroup(group), index, storage);
        updateWriteFailure(storage);
        storage.setSyncSchedule(now, syncSchedule(storage.number(), now));
    }

    /** From now on nothing can be written to its files, or again. */
    void setDiskFull(boolean full) {
        disk.setFull(full);
        storedGroups().forEach(stored -> updateWriteFailure(stored.storage()));
    }

    private void updateWriteFailure(RaftStorage storage) {
        storage.failWrites(storage.isFile() && disk.isFull() ? ServerDisk.NO_SPACE : null);
    }

    /** From {@code now} on, a process syncs what it writes to the disk, every {@code interval}; 0 = every write. */
    void startSyncing(long now, long interval, RandomSource random) {
        syncInterval = interval;
        syncRandom = random;
        resetSyncTimers(now);
    }

    /** The process is paused: nothing is synced until it goes on. */
    void pauseSyncing(long now) {
        storedGroups().forEach(stored -> stored.storage().pauseSyncs(now));
        disk.pauseSyncs();
    }

    /** It goes on: what was to be synced meanwhile is synced now. */
    void resumeSyncing(long now) {
        storedGroups().forEach(stored -> stored.storage().resumeSyncs(now));
        disk.resumeSyncs();
    }

    /** The process is gone: nothing is synced any more. */
    void stopSyncing(long now) {
        syncRandom = null;
        resetSyncTimers(now);
    }

    /** A stream's store has a timer of its own, not that of its log. */
    private void resetSyncTimers(long now) {
        for (StoredGroup stored : storedGroups()) {
            stored.storage().setSyncSchedule(now, syncSchedule(stored.storage().number(), now));
        }
        disk.setSyncPolicy(now, (number, at) -> syncSchedule(-1 - number, at));
    }

    private SyncSchedule syncSchedule(long store, long now) {
        RandomSource random = syncRandom;
        if (random == null) {
            return SyncSchedule.NONE;
        }
        return syncInterval == 0
                ? SyncSchedule.ALWAYS
                : SyncSchedule.every(syncInterval, now, random.unit(RandomStream.TICKER, index, store, now));
    }

    /**
     * The machine has lost its power; the process has ended before.
     *
     * @return the names of the groups that have lost something of their logs
     */
    List<String> powerOff(long now, UnsyncedWritePolicy mode, RandomSource random) {
        List<String> affectedGroups = new ArrayList<>(disk.powerOff(
                mode, syncInterval == 0, number -> random.bits(RandomStream.DISK, index, -1 - number, now)));
        for (StoredGroup stored : storedGroups()) {
            long draw = random.bits(RandomStream.DISK, index, stored.storage().number(), now);
            boolean lostEntries = stored.storage().powerOff(now, mode, draw) > 0;
            if (lostEntries && !affectedGroups.contains(stored.group())) {
                affectedGroups.add(stored.group());
            }
        }
        return affectedGroups;
    }

    /** What lies on the disk of groups that have their logs there. */
    List<StoredGroup> fileBackedGroups() {
        return storedGroups().stream()
                .filter(stored -> stored.storage().isFile())
                .toList();
    }

    /** A process is about to start over the files; {@code warnings} is told what is damaged besides messages. */
    void readFiles(LongSupplier clock, Consumer<String> warnings) {
        profile = nextProfile;
        for (String group : disk.recover(profile, clock, warnings)) {
            RaftStorage storage = storage(group);
            if (storage != null) {
                storage.discard();
            }
        }
    }

    public void deleteStorage(String group) {
        SimGroup found = runtime.findGroup(group);
        if (found != null) {
            runtime.setStorage(found, index, null);
        }
    }

    /** Groups of which something lies on the disk; {@code memoryOnly}: those whose log does not, or, without a log, what they hold. */
    public List<String> storedGroupNames(boolean memoryOnly) {
        List<String> names = new ArrayList<>();
        for (StoredGroup stored : storedGroups()) {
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
    public void wipe() {
        disk.wipe();
        runtime.allGroups().forEach(group -> runtime.setStorage(group, index, null));
    }

    /** Something has come while the process is paused: the kernel keeps it. */
    public void addToBacklog(Event event) {
        backlog.add(event);
    }

    public boolean hasBacklog() {
        return !backlog.isEmpty();
    }

    /** The first thing that waits, or null. */
    public @Nullable Event pollBacklog() {
        return backlog.poll();
    }

    /** What has come meanwhile, in order; forgotten here. */
    public Deque<Event> drainBacklog() {
        Deque<Event> waiting = new ArrayDeque<>(backlog);
        backlog.clear();
        return waiting;
    }
}
