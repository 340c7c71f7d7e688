package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** CONNZ response. {@code limit} is the effective page size. */
public record ConnectionList(
        String serverId, Instant now, int connections, int total, int offset, int limit, List<Entry> entries)
        implements MonitorData {
    /**
     * A client connection or, in GATEWAYZ, a gateway connection.
     *
     * @param cid connection id, unique per server
     * @param type {@code nats}, or empty for a gateway
     * @param stop null while the connection is open
     * @param rttNanos round-trip time, or −1 if not measured
     * @param user empty unless requested, as are {@code account} and {@code nameTag}
     * @param details null unless requested
     */
    public record Entry(
            long cid,
            String kind,
            String type,
            String ip,
            int port,
            Instant start,
            Instant lastActivity,
            @Nullable Instant stop,
            String reason,
            long rttNanos,
            long uptimeNanos,
            long idleNanos,
            int pendingBytes,
            long inMsgs,
            long outMsgs,
            long inBytes,
            long outBytes,
            int subscriptions,
            String name,
            String lang,
            String version,
            String user,
            String account,
            List<String> subscriptionList,
            List<Subscription> details,
            String nameTag) {
        /** Returns the traffic received on this connection. */
        public DataStats in() {
            return new DataStats(inMsgs, inBytes);
        }

        /** Returns the traffic sent on this connection. */
        public DataStats out() {
            return new DataStats(outMsgs, outBytes);
        }
    }

    /**
     * One subscription. A {@code max} of 0 means no auto-unsubscribe limit. {@code account} is set only in SUBSZ
     * responses and for closed connections.
     */
    public record Subscription(
            String account,
            String accountTag,
            String subject,
            String queue,
            String sid,
            long msgs,
            long max,
            long cid) {}
}
