package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.MILLISECOND;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import wavetank.core.api.ServerContext;
import wavetank.core.api.monitor.ApiStats;
import wavetank.core.api.stream.Storage;
import wavetank.core.server.env.ApiCounters;
import wavetank.core.server.env.ServerRuntime;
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

    private final ServerContext env;
    private final ServerRuntime runtime;
    private final StreamManager streamManager;
    private final ApiCounters counters;
    private final SortedMap<Integer, SystemMessage.AccountUsage> remoteUsage = new TreeMap<>();
    private boolean broadcastScheduled;

    public AccountUsageTracker(
            ServerContext env, ServerRuntime runtime, StreamManager streamManager, ApiCounters counters) {
        this.env = env;
        this.runtime = runtime;
        this.streamManager = streamManager;
        this.counters = counters;
    }

    /** Schedules a broadcast of the local usage. */
    public void onChanged() {
        if (!broadcastScheduled) {
            broadcastScheduled = true;
            env.scheduler().schedule(BROADCAST_DELAY, this::broadcast);
        }
    }

    private void broadcast() {
        broadcastScheduled = false;
        SystemMessage.AccountUsage local = localUsage();
        if (!local.calls().isEmpty()) {
            runtime.broadcast(local);
        }
    }

    public void onRemoteUsage(int server, SystemMessage.AccountUsage usage) {
        remoteUsage.put(server, usage);
    }

    /**
     * Returns the local usage, omitting accounts that are not known to have stored anything (NATS
     * {@code sendClusterUsageUpdate}).
     */
    private SystemMessage.AccountUsage localUsage() {
        SortedMap<String, Long> memory = streamManager.bytes(Storage.MEMORY);
        SortedMap<String, Long> storage = streamManager.bytes(Storage.FILE);
        SortedSet<String> accounts = new TreeSet<>(memory.keySet());
        accounts.addAll(storage.keySet());
        remoteUsage.values().forEach(usage -> accounts.addAll(usage.calls().keySet()));
        SortedMap<String, ApiStats> calls = new TreeMap<>();
        accounts.forEach(account -> calls.put(account, counters.accountStats(account)));
        return new SystemMessage.AccountUsage(memory, storage, Collections.unmodifiableSortedMap(calls));
    }

    /** Returns the bytes stored on this server by all accounts. */
    public long localBytes(Storage storage) {
        return streamManager.bytes(storage).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Returns the bytes stored by an account on all servers. */
    public long accountBytes(String account, Storage storage) {
        long sum = streamManager.bytes(storage).getOrDefault(account, 0L);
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
        ApiStats local = counters.accountStats(account);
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
