package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.List;

/** ROUTEZ response. */
public record RouteList(String serverId, String serverName, Instant now, List<Route> routes) implements MonitorData {
    /**
     * One connection of a route pool.
     *
     * @param rttNanos round-trip time, or −1 if not measured
     * @param account the account to which the route is dedicated; empty if it is shared
     */
    public record Route(
            long rid,
            String remoteId,
            String remoteName,
            boolean solicited,
            boolean configured,
            String ip,
            int port,
            Instant start,
            Instant lastActivity,
            long rttNanos,
            long uptimeNanos,
            long idleNanos,
            int pending,
            long inMsgs,
            long outMsgs,
            long inBytes,
            long outBytes,
            int subscriptions,
            List<String> subscriptionList,
            List<ConnectionList.Subscription> details,
            String account,
            String compression) {
        /** Returns the traffic received on this connection. */
        public DataStats in() {
            return new DataStats(inMsgs, inBytes);
        }

        /** Returns the traffic sent on this connection. */
        public DataStats out() {
            return new DataStats(outMsgs, outBytes);
        }
    }
}
