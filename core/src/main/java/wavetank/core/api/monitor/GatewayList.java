package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/** GATEWAYZ response: the outbound connection to each remote cluster and the inbound connections from its servers. */
public record GatewayList(
        String serverId,
        Instant now,
        String name,
        String host,
        int port,
        SortedMap<String, Remote> outbound,
        SortedMap<String, List<Remote>> inbound)
        implements MonitorData {
    public record Remote(boolean configured, ConnectionList.Entry connection, List<Account> accounts) {}

    /** An account's interest state on the remote side. */
    public record Account(
            String name,
            String interestMode,
            int noInterestCount,
            int interestOnlyThreshold,
            int subscriptions,
            int queueSubscriptions) {}
}
