package wavetank.core.api.consumer;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.ClusterInfo;

/**
 * The consumer state reported by {@code CONSUMER.INFO}.
 *
 * @param config {@link ConsumerConfig#NONE} if the response omits it
 * @param ts wall-clock time of the responding server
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
    /** The pin id of the pinned client and the time at which it was pinned. */
    public record Pinned(String client, Instant since) {
        public static final Pinned NONE = new Pinned("", ApiTime.ZERO);

        /** Placeholder for a response that lists priority groups but not their pinned clients. */
        public static final Pinned UNREPORTED = new Pinned("", Instant.EPOCH);
    }

    public ConsumerInfo withConfig(ConsumerConfig newConfig) {
        return withClusterAndConfig(cluster, newConfig);
    }

    public ConsumerInfo withClusterAndConfig(@Nullable ClusterInfo newCluster, ConsumerConfig newConfig) {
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
