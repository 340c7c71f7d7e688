package wavetank.core.server.env;

import java.util.HashMap;
import java.util.Map;
import wavetank.core.api.monitor.ApiStats;

/** Requests that a server has answered, in all and by account. */
public final class ApiCounters {
    private static final class Count {
        long total;
        long errors;
    }

    private final int level;
    private final Runnable onChange;
    private final Count server = new Count();
    private final Map<String, Count> accounts = new HashMap<>();

    /** {@code onChange}: runs after each call. */
    public ApiCounters(int level, Runnable onChange) {
        this.level = level;
        this.onChange = onChange;
    }

    public void record(String account, boolean failed) {
        Count accountCount = accounts.computeIfAbsent(account, a -> new Count());
        accountCount.total++;
        server.total++;
        if (failed) {
            accountCount.errors++;
            server.errors++;
        }
        onChange.run();
    }

    public ApiStats serverStats() {
        return new ApiStats(level, server.total, server.errors, 0);
    }

    /** An account's; the level of the API is that of the server. */
    public ApiStats accountStats(String account) {
        Count accountCount = accounts.getOrDefault(account, new Count());
        return new ApiStats(level, accountCount.total, accountCount.errors, 0);
    }
}
