package wavetank.core.api.monitor;

/** Statistics of a subscription list and its match cache. */
public record SublistStats(
        int subscriptions,
        int cached,
        long inserts,
        long removes,
        long matches,
        double cacheHitRate,
        int maxFanout,
        double avgFanout) {}
