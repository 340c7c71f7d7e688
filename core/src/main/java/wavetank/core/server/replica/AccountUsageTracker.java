package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.MILLISECOND;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import wavetank.core.api.monitor.ApiStats;
import wavetank.core.api.stream.Storage;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerServices;
import wavetank.core.server.env.SystemMessage;

/**
 * Tracks each account's storage use and API calls across the cluster, from local values and the last report of each
 * other server (NATS {@code $JSC.ARU} subjects).
 *
 * <p>It broadcasts at most every 250 ms, after a change or a new connection. NATS instead repeats its report every 1.5
 * s ({@code usageTick}).
 */
public final class AccountUsageTracker {
    private static final long BROADCAST_DELAY = 250 * MILLISECOND;

    private final ServerServices server;
    private final ReplicaRegistry replicas;
    private final MetaProposer meta;
    private final SortedMap<Integer, SystemMessage.AccountUsage> remoteUsage = new TreeMap<>();
    private boolean broadcastScheduled;

    public AccountUsageTracker(ServerServices server, ReplicaRegistry replicas, MetaProposer meta) {
        this.server = server;
        this.replicas = replicas;
        this.meta = meta;
    }

    /** Schedules a broadcast of the local usage. */
    public void onChanged() {
        if (!broadcastScheduled) {
            broadcastScheduled = true;
            server.env().scheduler().schedule(BROADCAST_DELAY, this::broadcast);
        }
    }

    private void broadcast() {
        broadcastScheduled = false;
        SystemMessage.AccountUsage local = localUsage();
        if (!local.calls().isEmpty()) {
            server.runtime().broadcast(local);
        }
    }

    public void onRemoteUsage(int peer, SystemMessage.AccountUsage usage) {
        remoteUsage.put(peer, usage);
    }

    /**
     * Returns the local usage, omitting accounts that are not known to have stored anything (NATS
     * {@code sendClusterUsageUpdate}).
     */
    private SystemMessage.AccountUsage localUsage() {
        SortedMap<String, Long> memory = bytesByAccount(Storage.MEMORY);
        SortedMap<String, Long> storage = bytesByAccount(Storage.FILE);
        SortedSet<String> accounts = new TreeSet<>(memory.keySet());
        accounts.addAll(storage.keySet());
        remoteUsage.values().forEach(usage -> accounts.addAll(usage.calls().keySet()));
        SortedMap<String, ApiStats> calls = new TreeMap<>();
        accounts.forEach(account -> calls.put(account, server.responder().accountStats(account)));
        return new SystemMessage.AccountUsage(memory, storage, Collections.unmodifiableSortedMap(calls));
    }

    private SortedMap<String, Long> bytesByAccount(Storage storage) {
        return isCountedFromDisk(storage) ? server.disk().bytesByAccount() : replicas.bytesByAccount(storage);
    }

    /** Returns whether usage must be read from the disk, because the replicas that count it do not exist yet. */
    private boolean isCountedFromDisk(Storage storage) {
        return storage == Storage.FILE && isAwaitingAssignments();
    }

    private boolean isAwaitingAssignments() {
        return meta.isRecovering() && replicas.streams().isEmpty();
    }

    /**
     * Returns the totals of the streams on disk while a restarted server is still recovering their assignments and has
     * not yet created their replicas. Returns zeros afterwards (NATS {@code EnableJetStream}).
     */
    public ServerDisk.DiskSummary recoveringDiskSummary() {
        return isAwaitingAssignments() ? server.disk().summary() : ServerDisk.DiskSummary.EMPTY;
    }

    /** Returns whether storing {@code bytes} more would exceed the account's limit. */
    boolean exceedsLimit(String account, Storage storage, long bytes) {
        long limit = server.limits(account).maxBytes(storage);
        return limit >= 0 && accountBytes(account, storage) + bytes > limit;
    }

    /** Returns the bytes stored on this server by all accounts. */
    public long localBytes(Storage storage) {
        return isCountedFromDisk(storage) ? server.disk().summary().bytes() : replicas.totalBytes(storage);
    }

    /** Returns the bytes stored by an account on all servers. */
    public long accountBytes(String account, Storage storage) {
        long sum = bytesByAccount(storage).getOrDefault(account, 0L);
        for (SystemMessage.AccountUsage usage : remoteUsage.values()) {
            sum += (storage == Storage.FILE ? usage.storage() : usage.memory()).getOrDefault(account, 0L);
        }
        return sum;
    }

    /**
     * Returns an account's API call counts over all servers.
     *
     * @param level API level to report
     */
    public ApiStats apiStats(String account, int level) {
        ApiStats local = server.responder().accountStats(account);
        long total = local.total();
        long errors = local.errors();
        for (SystemMessage.AccountUsage usage : remoteUsage.values()) {
            ApiStats remote = usage.calls().get(account);
            total += remote == null ? 0 : remote.total();
            errors += remote == null ? 0 : remote.errors();
        }
        return new ApiStats(level, total, errors, 0);
    }
}
