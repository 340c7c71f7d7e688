package wavetank.core.server.env;

import java.util.HashMap;
import java.util.Map;
import wavetank.core.api.monitor.ApiStats;

/** Counts of the API responses that a server has sent, in total and per account. */
public final class ApiCounters {
    private static final class Count {
        long total;
        long errors;
    }

    private final int level;
    private final Runnable onChange;
    private final Count server = new Count();
    private final Map<String, Count> accounts = new HashMap<>();

    /** Creates counters that run {@code onChange} after each recorded response. */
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

    /** Returns the counts of one account, with the server's API level. */
    public ApiStats accountStats(String account) {
        Count accountCount = accounts.getOrDefault(account, new Count());
        return new ApiStats(level, accountCount.total, accountCount.errors, 0);
    }
}
