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
 * Who stores how much and has answered how often: this server by looking, the others by what they said last (NATS {@code $JSC.ARU…}). A change is told at
 * most every 250 ms, and everything to a server that has just come (NATS repeats it every 1.5 s, {@code usageTick}).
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

    /** What is stored or has been answered here has changed, or somebody is there who has not heard of it. */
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

    /** Of accounts that are not known to have stored anything the others hear nothing (NATS {@code sendClusterUsageUpdate}). */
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

    /** Bytes stored here, of all accounts. */
    public long localBytes(Storage storage) {
        return streamManager.bytes(storage).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Bytes of an account on all servers. */
    public long accountBytes(String account, Storage storage) {
        long sum = streamManager.bytes(storage).getOrDefault(account, 0L);
        for (SystemMessage.AccountUsage usage : remoteUsage.values()) {
            sum += (storage == Storage.FILE ? usage.storage() : usage.memory()).getOrDefault(account, 0L);
        }
        return sum;
    }

    /** Calls of an account that all servers have answered; {@code level}: of the API, as its report shows it. */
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
