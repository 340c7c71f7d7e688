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

/** A simulated machine: its state, clock and disk, and the server process that runs on it. */
public final class SimServer {
    /** The persisted state of one group. */
    record StoredGroup(String group, RaftStorage storage) {}

    private final int index;
    private final ClusterSpec.Server spec;

    /** Holds the Raft storage that is on this machine's disk. */
    private final MultiRaftRuntime runtime;

    private final WallClock clock;
    private final ServerDisk disk = new ServerDisk();

    private final Deque<Event> backlog = new ArrayDeque<>();
    private ServerState state = ServerState.DOWN;
    private boolean overloaded;

    private @Nullable ServerProcess process;
    private int incarnation;

    /** Number of running Raft nodes. */
    private int memberCount;

    /** Number of Raft stores created so far. */
    private int storeCount;

    /** Time between syncs of a store, in µs; 0 to sync every write. */
    private long syncInterval;

    /** Source of the sync timers' phases; null while no process is syncing. */
    private @Nullable RandomSource syncRandom;

    private RaftProfile profile;
    private RaftProfile nextProfile;

    /** Creates a stopped server that will first run the version {@code profile}. */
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

    /** Returns the version that is running or ran last. */
    public RaftProfile profile() {
        return profile;
    }

    /** Sets the version to run from the next start. */
    public void upgrade(RaftProfile to) {
        nextProfile = to;
    }

    /** Returns the version that the server reports. */
    public ServerRelease release() {
        return profile == RaftProfile.V2_12_1 ? ServerRelease.V2_12_1 : ServerRelease.V2_14_5;
    }

    public ServerState state() {
        return state;
    }

    /** Returns whether a process is running, even if it is paused. */
    public boolean isRunning() {
        return process != null;
    }

    /** Returns whether the server accepts new clients. */
    public boolean acceptsClients() {
        return state == ServerState.UP;
    }

    public boolean isPaused() {
        return state == ServerState.PAUSED;
    }

    /** Returns whether the server handles incoming messages immediately. */
    public boolean isResponsive() {
        return !overloaded && !isPaused();
    }

    public void setOverloaded(boolean newOverloaded) {
        overloaded = newOverloaded;
    }

    public boolean isOverloaded() {
        return overloaded;
    }

    /** Returns the server process, or null if none is running. */
    public @Nullable JetStreamServer serverOrNull() {
        ServerProcess running = process;
        return running == null ? null : running.server();
    }

    /** Returns a read-only view of the server process, or null if it is stopped or paused. */
    public @Nullable ServerInspector insightOrNull() {
        JetStreamServer running = isPaused() ? null : serverOrNull();
        return running == null ? null : running.inspector();
    }

    /** Returns whether every write is synced immediately. */
    public boolean syncsWrites() {
        return syncRandom != null && syncInterval == 0;
    }

    /** Returns how many times the server has been started. */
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

    /** Shifts the server's wall clock by this many µs. Timers are not affected. */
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
     * Ends the process and discards its in-memory state.
     *
     * @return the consumer groups whose latest state had not been written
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

    /** Returns the Raft storage on this machine, in group order. */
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

    /** Sets whether the disk is full. All writes to a full disk fail. */
    void setDiskFull(boolean full) {
        disk.setFull(full);
        storedGroups().forEach(stored -> updateWriteFailure(stored.storage()));
    }

    private void updateWriteFailure(RaftStorage storage) {
        storage.failWrites(storage.isFile() && disk.isFull() ? ServerDisk.NO_SPACE : null);
    }

    /** Starts syncing the stores every {@code interval} µs, or on every write if it is 0. */
    void startSyncing(long now, long interval, RandomSource random) {
        syncInterval = interval;
        syncRandom = random;
        resetSyncTimers(now);
    }

    /** Suspends syncing while the process is paused. */
    void pauseSyncing(long now) {
        storedGroups().forEach(stored -> stored.storage().pauseSyncs(now));
        disk.pauseSyncs();
    }

    /** Resumes syncing. Syncs that came due during the pause happen now. */
    void resumeSyncing(long now) {
        storedGroups().forEach(stored -> stored.storage().resumeSyncs(now));
        disk.resumeSyncs();
    }

    /** Stops syncing after the process has ended. */
    void stopSyncing(long now) {
        syncRandom = null;
        resetSyncTimers(now);
    }

    /** Restarts the sync timers. A stream's message store and its Raft log have separate timers. */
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
     * Applies a power loss to the disk. The process must have ended.
     *
     * @return the names of the groups that lost data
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

    /** Returns the groups whose logs are stored in files. */
    List<StoredGroup> fileBackedGroups() {
        return storedGroups().stream()
                .filter(stored -> stored.storage().isFile())
                .toList();
    }

    /**
     * Reads the files for a starting process.
     *
     * @param warnings receives log lines about corrupted files other than message files
     */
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

    /**
     * Returns the names of the groups stored on this machine.
     *
     * @param memoryOnly return only groups whose log, or whose data if they have no log, is in memory
     */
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

    /** Deletes the store directory. */
    public void wipe() {
        disk.wipe();
        runtime.allGroups().forEach(group -> runtime.setStorage(group, index, null));
    }

    /** Queues an event that arrived while the process is paused or overloaded. */
    public void addToBacklog(Event event) {
        backlog.add(event);
    }

    public boolean hasBacklog() {
        return !backlog.isEmpty();
    }

    /** Removes and returns the oldest queued event, or null. */
    public @Nullable Event pollBacklog() {
        return backlog.poll();
    }

    /** Removes and returns all queued events, in order. */
    public Deque<Event> drainBacklog() {
        Deque<Event> waiting = new ArrayDeque<>(backlog);
        backlog.clear();
        return waiting;
    }
}
