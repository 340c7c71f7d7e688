package wavetank.core.api;

import wavetank.core.api.monitor.ApiStats;

/**
 * What {@code $JS.API.INFO} tells about an account: use over the whole cluster, every replica counted.
 *
 * @param reservedStorage bytes that its streams in files may grow to, those without a limit apart; replicas do not count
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
