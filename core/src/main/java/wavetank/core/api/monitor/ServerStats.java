package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * STATSZ response: the statistics of one server.
 *
 * @param activeServers number of known servers, including this one
 */
public record ServerStats(
        Instant start,
        long mem,
        int cores,
        double cpu,
        int connections,
        long totalConnections,
        int activeAccounts,
        int subscriptions,
        DataStats sent,
        DataStats sentToClients,
        DataStats received,
        DataStats receivedFromClients,
        long slowConsumers,
        List<RouteStat> routes,
        List<GatewayStat> gateways,
        int activeServers,
        @Nullable JetStreamConfig jetStreamConfig,
        @Nullable JetStreamUsage jetStreamStats,
        @Nullable MetaClusterInfo meta,
        JetStreamLimits limits) {}
