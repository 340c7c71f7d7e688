package wavetank.core.api.consumer;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.ClusterInfo;

/**
 * Everything that {@code CONSUMER.INFO} tells.
 *
 * @param config {@link ConsumerConfig#NONE} where the answer leaves it out
 * @param ts the answering server's clock
 */
public record ConsumerInfo(
        String streamName,
        String name,
        Instant created,
        ConsumerConfig config,
        SequenceInfo delivered,
        SequenceInfo ackFloor,
        int numAckPending,
        int numRedelivered,
        int numWaiting,
        long numPending,
        @Nullable ClusterInfo cluster,
        boolean pushBound,
        boolean paused,
        long pauseRemainingNanos,
        Pinned pinned,
        Instant ts) {
    /** The client that has the consumer for itself, by the id that it was given. */
    public record Pinned(String client, Instant since) {
        public static final Pinned NONE = new Pinned("", ApiTime.ZERO);

        /** An answer has priority groups, but does not tell of their clients. */
        public static final Pinned UNREPORTED = new Pinned("", Instant.EPOCH);
    }

    public ConsumerInfo withConfig(ConsumerConfig newConfig) {
        return with(cluster, newConfig);
    }

    public ConsumerInfo with(@Nullable ClusterInfo newCluster, ConsumerConfig newConfig) {
        return new ConsumerInfo(
                streamName,
                name,
                created,
                newConfig,
                delivered,
                ackFloor,
                numAckPending,
                numRedelivered,
                numWaiting,
                numPending,
                newCluster,
                pushBound,
                paused,
                pauseRemainingNanos,
                pinned,
                ts);
    }
}
