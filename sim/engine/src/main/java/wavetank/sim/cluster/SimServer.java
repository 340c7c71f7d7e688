package wavetank.sim.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.kernel.WallClock;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.log.Operation;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.SyncSchedule;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.ServerInspector;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerRelease;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.cluster.raft.GroupMember;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.SimGroup;
import wavetank.sim.cluster.raft.StorageLoss;

/**
 * A simulated machine with its disk.
 *
 * <p>The lifecycle methods apply a start, pause, kill or power loss to this machine's Raft members and files. They are
 * shared by {@link SimCluster} and {@link RaftSimulation}, which add the effects on peers and clients.
 */
public final class SimServer extends Host {
    /** The persisted state of one group. */
    record StoredGroup(String group, RaftStorage storage) {}

    private final ClusterSpec.Server spec;

    /** The runtime, which keeps the Raft storage of all machines, including this one. */
    private final MultiRaftRuntime runtime;

    private final ServerDisk disk = new ServerDisk();

    /** Number of Raft stores created so far. */
    private int storeCount;

    /** Time between syncs of a store, in µs; 0 to sync every write. */
    private long syncInterval;

    /** Whether writes are being synced to disk. True from the start of a process until it ends. */
    private boolean syncing;

    private RaftProfile profile;
    private RaftProfile nextProfile;

    /** Creates a stopped server that will first run the version {@code profile}. */
    SimServer(int index, ClusterSpec.Server spec, WallClock clock, RaftProfile profile, MultiRaftRuntime runtime) {
        super(index, spec.name(), spec.cluster(), clock);
        this.spec = spec;
        this.runtime = runtime;

        this.profile = profile;
        this.nextProfile = profile;
    }

    public ClusterSpec.Server spec() {
        return spec;
    }

    /** Returns the version that is running or ran last. */
    public RaftProfile profile() {
        return profile;
    }

    /** Sets the version to run from the next start. */
    public void setNextProfile(RaftProfile to) {
        nextProfile = to;
    }

    /** Returns the version that the server reports. */
    public ServerRelease release() {
        return profile == RaftProfile.V2_12_1 ? ServerRelease.V2_12_1 : ServerRelease.V2_14_5;
    }

    /** Returns a read-only view of the server process, or null if it is stopped or paused. */
    public @Nullable ServerInspector inspectorOrNull() {
        JetStreamServer running = isPaused() ? null : serverOrNull();
        return running == null ? null : running.inspector();
    }

    @Override
    public boolean syncsWrites() {
        return syncing && syncInterval == 0;
    }

    /** Shifts the server's wall clock by this many µs. Timers are not affected. */
    public void skewClock(long micros) {
        clock().setSkew(clock().skewMicros() + micros);
    }

    ServerDisk disk() {
        return disk;
    }

    /**
     * Returns the files of the stream with this name, or null. They are available even if no process is running, and
     * must not be modified.
     */
    public ServerDisk.@Nullable StreamFiles streamFiles(String account, String stream) {
        return disk.streams().get(ServerDisk.key(account, stream));
    }

    /** Passes each operation in the group's log to {@code action}, up to the first unreadable entry. */
    public void forEachLoggedOperation(String group, Consumer<Operation> action) {
        RaftStorage storage = storage(group);
        if (storage != null) {
            long unreadable = isRunning() ? 0 : storage.firstUnreadableIndex();
            for (long index = storage.firstIndex(); index <= storage.lastIndex() && index != unreadable; index++) {
                storage.log().entriesAt(index).forEachOperation(action);
            }
        }
    }

    // ---- lifecycle

    /** Returns the version that the next start will run. */
    RaftProfile nextProfile() {
        return nextProfile;
    }

    /**
     * Begins a new incarnation, that is, a new process on this machine: recovers the files and starts syncing them.
     *
     * @param interval time between syncs in µs; 0 to sync every write
     */
    void boot(long interval) {
        beginIncarnation();
        profile = nextProfile;
        Consumer<String> warnings = line -> runtime.observer().onLog(runtime.now(), name(), LogLevel.WARN, line);
        for (String group : disk.recover(profile, runtime::now, warnings)) {
            RaftStorage storage = storage(group);
            if (storage != null) {
                storage.discardCorruptLogAndSnapshot();
            }
        }
        syncInterval = interval;
        setSyncing(true);
    }

    /** Sets the JetStream server that runs in the current process. */
    void attach(JetStreamServer process) {
        setProcess(process);
    }

    /**
     * Enters a shutdown state in which the process keeps running. Injected crashes that have not occurred yet are
     * canceled.
     */
    void beginShutdown(ServerState shutdownState) {
        runtime.crashPoints().disarm(this);
        setState(shutdownState);
    }

    /** Freezes the process: it queues its input and does not sync. */
    void pause() {
        runtime.unquiesceGroupsOn(this);
        setState(ServerState.PAUSED);
        storedGroups().forEach(stored -> stored.storage().pauseSyncs(runtime.now()));
        disk.pauseSyncs();
    }

    /** Resumes a paused process. Overdue syncs happen now, and the queued input is handled in order. */
    void resume() {
        setState(ServerState.UP);
        storedGroups().forEach(stored -> stored.storage().resumeSyncs(runtime.now()));
        disk.resumeSyncs();
        runtime.releaseBacklog(this);
    }

    /** Ends the process: stops its Raft members and discards its queued input and in-memory state. */
    void halt(ServerState finalState) {
        runtime.crashPoints().disarm(this);
        runtime.membersOf(index()).forEach(GroupMember::stop);
        reportLoss(storedGroupNames(true), StorageLoss.MEMORY);
        setSyncing(false);
        runtime.discard(drainBacklog());
        setProcess(null);
        setState(finalState);
        List<String> consumersWithUnwrittenState = disk.onProcessExit(finalState == ServerState.DOWN, runtime.now());
        for (StoredGroup stored : storedGroups()) {
            if (!stored.storage().isFileBacked()) {
                stored.storage().loseLogAndSnapshot();
            }
            updateWriteFailure(stored.storage());
        }
        reportLoss(consumersWithUnwrittenState, StorageLoss.UNSYNCED);
    }

    /** Applies a power loss to the disk and returns whether any data was lost. The process must have ended. */
    boolean powerOff(UnsyncedWritePolicy unsyncedWrites) {
        setState(ServerState.POWER_OFF);
        long now = runtime.now();
        RandomSource random = runtime.random();
        List<String> affectedGroups = new ArrayList<>(disk.powerOff(
                unsyncedWrites,
                syncInterval == 0,
                number -> random.bits(RandomStream.DISK, index(), -1 - number, now)));
        for (StoredGroup stored : storedGroups()) {
            long draw = random.bits(RandomStream.DISK, index(), stored.storage().storeNumber(), now);
            boolean lostEntries = stored.storage().powerOff(now, unsyncedWrites, draw) > 0;
            if (lostEntries && !affectedGroups.contains(stored.group())) {
                affectedGroups.add(stored.group());
            }
        }
        reportLoss(affectedGroups, StorageLoss.UNSYNCED);
        return !affectedGroups.isEmpty();
    }

    // ---- storage

    /** Deletes the store directory of a stopped server. */
    void wipe() {
        List<String> groups = storedGroupNames(false);
        reportLoss(groups, StorageLoss.WIPED);
        // Unreplicated streams and consumers have files but no Raft storage.
        reportLoss(
                disk.groups().stream().filter(group -> !groups.contains(group)).toList(), StorageLoss.WIPED);
        groups.forEach(group -> runtime.observer().onStorageDeleted(group, index()));
        disk.wipe();
        runtime.allGroups().forEach(group -> runtime.setStorage(group, index(), null));
    }

    /** Deletes one group's storage on a stopped server. */
    void wipe(String group) {
        reportLoss(List.of(group), StorageLoss.WIPED);
        runtime.observer().onStorageDeleted(group, index());
        deleteStorage(group);
    }

    /** Notifies the observer that this server has lost data of these groups. */
    void reportLoss(List<String> groups, StorageLoss loss) {
        groups.forEach(group -> runtime.observer().onStorageLoss(group, index(), loss));
    }

    /** Returns the Raft storage on this machine, in group order. */
    private List<StoredGroup> storedGroups() {
        List<StoredGroup> all = new ArrayList<>();
        for (SimGroup group : runtime.allGroups()) {
            RaftStorage storage = runtime.storage(group, index());
            if (storage != null) {
                all.add(new StoredGroup(group.name, storage));
            }
        }
        return all;
    }

    @Nullable
    RaftStorage storage(String group) {
        SimGroup simGroup = runtime.findGroup(group);
        return simGroup == null ? null : runtime.storage(simGroup, index());
    }

    void putStorage(long now, String group, RaftStorage storage, boolean isFileBacked) {
        storage.assignToDisk(storeCount++, isFileBacked);
        runtime.setStorage(runtime.getOrCreateGroup(group), index(), storage);
        updateWriteFailure(storage);
        storage.setSyncSchedule(now, syncSchedule(storage.storeNumber(), now));
    }

    /** Sets whether the disk is full. All writes to a full disk fail. */
    void setDiskFull(boolean full) {
        disk.setFull(full);
        storedGroups().forEach(stored -> updateWriteFailure(stored.storage()));
    }

    private void updateWriteFailure(RaftStorage storage) {
        storage.failWrites(storage.isFileBacked() && disk.isFull() ? ServerDisk.NO_SPACE : null);
    }

    /** Starts or stops the sync timers. A stream's message store and its Raft log have separate timers. */
    private void setSyncing(boolean enabled) {
        syncing = enabled;
        long now = runtime.now();
        for (StoredGroup stored : storedGroups()) {
            stored.storage().setSyncSchedule(now, syncSchedule(stored.storage().storeNumber(), now));
        }
        disk.setSyncPolicy(now, (number, at) -> syncSchedule(-1 - number, at));
    }

    private SyncSchedule syncSchedule(long store, long now) {
        if (!syncing) {
            return SyncSchedule.NONE;
        }
        return syncInterval == 0
                ? SyncSchedule.ALWAYS
                : SyncSchedule.every(
                        syncInterval,
                        now,
                        runtime.random().uniformDouble(RandomStream.TIMER_JITTER, index(), store, now));
    }

    /** Returns the groups whose logs are stored in files. */
    List<StoredGroup> fileBackedGroups() {
        return storedGroups().stream()
                .filter(stored -> stored.storage().isFileBacked())
                .toList();
    }

    void deleteStorage(String group) {
        SimGroup simGroup = runtime.findGroup(group);
        if (simGroup != null) {
            runtime.setStorage(simGroup, index(), null);
        }
    }

    /**
     * Returns the names of the groups stored on this machine.
     *
     * @param memoryOnly whether to return only the groups that use memory storage, including unreplicated ones,
     *     which have no Raft log
     */
    List<String> storedGroupNames(boolean memoryOnly) {
        List<String> names = new ArrayList<>();
        for (StoredGroup stored : storedGroups()) {
            if (!memoryOnly || !stored.storage().isFileBacked()) {
                names.add(stored.group());
            }
        }
        if (memoryOnly) {
            disk.groupsWithMemoryStorage().stream()
                    .filter(group -> storage(group) == null)
                    .forEach(names::add);
        }
        return names;
    }
}
