package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.List;

/** SUBSZ response. The subscriptions are listed only if requested. */
public record SubscriptionList(
        String serverId,
        Instant now,
        SublistStats stats,
        int total,
        int offset,
        int limit,
        List<ConnectionList.Subscription> subscriptions)
        implements MonitorData {}
