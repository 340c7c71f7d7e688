package wavetank.sim.importer;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.scenario.topology.ServerConfig;

/**
 * A real cluster at the time of its last capture.
 *
 * @param time {@link wavetank.core.api.common.ApiTime#ZERO} when no server said it
 * @param accounts those with most streams first
 * @param streams as old as they are, the oldest first
 * @param latencies as far as anybody measured them
 */
record CapturedCluster(
        Instant time,
        List<Server> servers,
        Optional<String> metaLeader,
        List<Account> accounts,
        List<Stream> streams,
        List<LinkLatency> latencies) {
    /** Where a server's tags, limits and options are from. */
    enum ConfigOrigin {
        REPORTED,
        PEERS,
        /** Neighbours in a cluster that is a guess itself. */
        GUESSED_PEERS,
        DEFAULTS
    }

    /**
     * What a server has.
     *
     * @param stored bytes of its streams in files
     * @param reserved bytes that its streams may have in files
     * @param haAssets RAFT nodes
     */
    record Usage(long stored, long reserved, int haAssets) {
        static final Usage NONE = new Usage(0, 0, 0);
    }

    /**
     * A server.
     *
     * @param maxMemory bytes
     * @param maxFile bytes
     * @param isDown whether the others had not heard of it for some time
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
        Server withConfig(ServerConfig other) {
            return new Server(name, cluster, version, tags, maxMemory, maxFile, usage, other, origin, isDown);
        }
    }

    record Account(String name, AccountLimits limits) {}

    /**
     * A stream.
     *
     * @param servers those of its group, by name
     * @param publishRate how busy its publishers are; absent when nobody knows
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

    /** {@code measured}: between two captures, not over the stream's life. */
    record PublishRate(double perSecond, boolean measured) {}

    /**
     * A consumer.
     *
     * @param active whether somebody has taken messages from it
     * @param unprocessed messages that it has still to deliver, or that have not been acknowledged; absent when its leader has not told
     */
    record Consumer(ConsumerConfig config, Optional<String> leader, boolean active, Optional<Long> unprocessed) {}

    /** {@code micros}: one way. */
    record LinkLatency(String from, String to, boolean betweenClusters, long micros) {}

    List<String> clusters() {
        return servers.stream().map(Server::cluster).distinct().sorted().toList();
    }
}
