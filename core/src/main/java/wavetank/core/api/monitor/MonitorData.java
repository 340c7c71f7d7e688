package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/** The data part of a monitoring response, which is the same over NATS and HTTP. */
public sealed interface MonitorData
        permits HealthStatus,
                RaftGroups,
                ServerVariables,
                ConnectionList,
                RouteList,
                GatewayList,
                AccountReport,
                AccountReport.Detail,
                SubscriptionList,
                MonitorData.Identity,
                MonitorData.LeafNodes,
                MonitorData.AccountStats,
                MonitorData.JetStreamAccount,
                MonitorData.Queues,
                MonitorData.NoData {
    /** IDZ response. */
    record Identity(String name, String host, String id) implements MonitorData {}

    /** LEAFZ response. Leaf nodes are not simulated, so the list is always empty. */
    record LeafNodes(String serverId, Instant now) implements MonitorData {}

    /** ACCSTATZ response. */
    record AccountStats(String serverId, Instant now, List<AccountStat> accounts) implements MonitorData {}

    /** IPQUEUESZ response: the pending and in-progress counts of each internal queue. */
    record Queues(SortedMap<String, Queue> queues) implements MonitorData {}

    record Queue(int pending, int inProgress) {}

    /** JSZ response for a single account. */
    record JetStreamAccount(AccountDetail detail) implements MonitorData {}

    /**
     * A response with server info but no {@code data} field, such as the response to a {@code KICK} request, which
     * disconnects a client.
     */
    record NoData() implements MonitorData {}

    /**
     * Traffic in one direction: the total and the portions carried by gateways, routes and leaf nodes. The remainder is
     * client traffic.
     */
    record Traffic(DataStats all, DataStats gateways, DataStats routes, DataStats leafNodes) {
        public static final Traffic NONE = new Traffic(DataStats.NONE, DataStats.NONE, DataStats.NONE, DataStats.NONE);
    }

    /** Connection statistics of one account (NATS {@code AccountStat}). */
    record AccountStat(
            String account,
            String name,
            int connections,
            int leafNodes,
            int totalConnections,
            int subscriptions,
            Traffic sent,
            Traffic received,
            long slowConsumers) {}
}
