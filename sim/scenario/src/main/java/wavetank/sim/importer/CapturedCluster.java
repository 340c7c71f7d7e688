package wavetank.sim.importer;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.model.topology.ServerConfig;

/**
 * The state of a real cluster, reconstructed from the most recent monitoring data captured from it.
 *
 * @param time the capture time, or {@link wavetank.core.api.common.ApiTime#ZERO} if no server reported one
 * @param accounts the accounts, by descending number of streams
 * @param streams the streams, oldest first
 * @param latencies the latencies that servers measured
 */
record CapturedCluster(
        Instant time,
        List<Server> servers,
        Optional<String> metaLeader,
        List<Account> accounts,
        List<Stream> streams,
        List<LinkLatency> latencies) {
    /** The origin of a server's tags, limits and options. */
    enum ConfigOrigin {
        /** Reported by the server itself. */
        REPORTED,
        /** Copied from the other servers of its cluster. */
        PEERS,
        /**
         * Copied from the other servers of its presumed cluster; the capture does not show which cluster it belongs to.
         */
        GUESSED_PEERS,
        /** The simulator's defaults, because no server of its cluster was captured. */
        DEFAULTS
    }

    /**
     * The resource usage of a server.
     *
     * @param stored bytes stored in file streams
     * @param reserved bytes reserved for file streams
     * @param haAssets number of Raft nodes
     */
    record Usage(long stored, long reserved, int haAssets) {
        static final Usage NONE = new Usage(0, 0, 0);
    }

    /**
     * A server.
     *
     * @param maxMemory memory storage limit in bytes
     * @param maxFile file storage limit in bytes
     * @param isDown whether the meta leader reported it as offline or unresponsive
     */
    record Server(
            String name,
            String cluster,
            String version,
            List<String> tags,
            long maxMemory,
            long maxFile,
            Usage usage,
            ServerConfig config,
            ConfigOrigin origin,
            boolean isDown) {
        Server withConfig(ServerConfig newConfig) {
            return new Server(name, cluster, version, tags, maxMemory, maxFile, usage, newConfig, origin, isDown);
        }
    }

    record Account(String name, AccountLimits limits) {}

    /**
     * A stream.
     *
     * @param servers names of the servers in its Raft group
     * @param publishRate its publish rate, or empty if unknown
     */
    record Stream(
            String account,
            StreamConfig config,
            long messages,
            long bytes,
            List<String> servers,
            Optional<String> leader,
            List<Consumer> consumers,
            Optional<PublishRate> publishRate) {}

    /**
     * A rate in messages per second. {@code measured} is true if it was derived from two captures, and false if it is
     * the mean over the stream's lifetime.
     */
    record PublishRate(double perSecond, boolean measured) {}

    /**
     * A consumer.
     *
     * @param active whether it has delivered any message
     * @param unprocessed number of undelivered or unacknowledged messages; empty if its leader did not report
     */
    record Consumer(ConsumerConfig config, Optional<String> leader, boolean active, Optional<Long> unprocessed) {}

    /** The one-way latency in µs between two servers or two clusters. */
    record LinkLatency(String from, String to, boolean betweenClusters, long micros) {}

    List<String> clusters() {
        return servers.stream().map(Server::cluster).distinct().sorted().toList();
    }
}
