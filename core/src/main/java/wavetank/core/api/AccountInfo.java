package wavetank.core.api;

import wavetank.core.api.monitor.ApiStats;

/**
 * Account usage and limits, as reported by {@code $JS.API.INFO}. Usage is in bytes, summed over all replicas in the
 * cluster.
 *
 * @param reservedStorage sum of the byte limits of the account's file streams, each counted once regardless of its
 *     replica count; unlimited streams are excluded
 */
public record AccountInfo(
        long memory,
        long storage,
        long reservedMemory,
        long reservedStorage,
        int streams,
        int consumers,
        AccountLimits limits,
        String domain,
        ApiStats api) {}
