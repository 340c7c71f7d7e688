package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * VARZ response: the configuration and counters of one server.
 *
 * @param jetStreamConfig null if JetStream is disabled, as are {@code jetStreamStats}, {@code meta} and
 *     {@code jetStreamLimits}
 */
public record ServerVariables(
        String serverId,
        String serverName,
        String version,
        int proto,
        String gitCommit,
        String go,
        String host,
        int port,
        boolean authRequired,
        List<String> connectUrls,
        Limits limits,
        Http http,
        Cluster cluster,
        Gateway gateway,
        @Nullable JetStreamConfig jetStreamConfig,
        @Nullable JetStreamUsage jetStreamStats,
        @Nullable MetaClusterInfo meta,
        @Nullable JetStreamLimits jetStreamLimits,
        Instant start,
        Instant now,
        long uptimeNanos,
        ProcessStats process,
        Counters counters,
        Instant configLoadTime,
        String configDigest,
        List<String> tags,
        String systemAccount)
        implements MonitorData {
    /** Connection limits. {@code authTimeout} and {@code tlsTimeout} are in seconds, and sizes are in bytes. */
    public record Limits(
            int maxConnections,
            long pingIntervalNanos,
            int pingMax,
            double authTimeout,
            int maxControlLine,
            int maxPayload,
            long maxPending,
            double tlsTimeout,
            long writeDeadlineNanos) {}

    /** The HTTP monitoring port. {@code requests} holds the request count per path. */
    public record Http(String host, int port, SortedMap<String, Long> requests) {}

    /** Route configuration, with timeouts in seconds. {@code name} is empty if the server is not clustered. */
    public record Cluster(
            String name,
            String host,
            int port,
            double authTimeout,
            List<String> urls,
            double tlsTimeout,
            int poolSize) {
        public static final Cluster NONE = new Cluster("", "", 0, 0, List.of(), 0, 0);
    }

    /** Gateway configuration. {@code name} is empty if there are no gateways. */
    public record Gateway(
            String name, String host, int port, double authTimeout, double tlsTimeout, List<RemoteGateway> gateways) {
        public static final Gateway NONE = new Gateway("", "", 0, 0, 0, List.of());
    }

    public record RemoteGateway(String name, double tlsTimeout, List<String> urls) {}

    /** Process statistics: memory in bytes and CPU usage in percent. */
    public record ProcessStats(long mem, int cores, int maxProcs, double cpu) {}

    /**
     * Connection and traffic counters. {@code in} and {@code out} cover all connections; {@code inClients} and
     * {@code outClients} cover clients only.
     */
    public record Counters(
            int connections,
            long totalConnections,
            int routes,
            int remotes,
            DataStats in,
            DataStats inClients,
            DataStats out,
            DataStats outClients,
            long slowConsumers,
            int subscriptions) {}
}
