package wavetank.core.meta;

import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.kernel.Micros;

/** Applies defaults to a consumer configuration (NATS {@code setConsumerConfigDefaults}). */
final class ConsumerDefaults {
    private static final long SECOND_NANOS = Micros.SECOND * Micros.NANOS_PER_MICRO;
    private static final long ACK_WAIT = 30 * SECOND_NANOS;
    private static final long INACTIVE_THRESHOLD = 5 * SECOND_NANOS;
    private static final long PINNED_TTL = 120 * SECOND_NANOS;
    private static final int MAX_ACK_PENDING = 1_000;
    private static final int MAX_WAITING = 512;

    private ConsumerDefaults() {}

    /**
     * Returns the configuration with defaults applied.
     *
     * @param isDurable whether the consumer is durable; for an update, whether it was durable before
     * @param pedantic if true, the settings that the flow-control ack policy implies are not added; see
     *     {@link PedanticValidator}
     */
    static ConsumerConfig apply(
            ConsumerConfig config, boolean isDurable, boolean pedantic, StreamConfig stream, AccountLimits limits) {
        ConsumerConfigBuilder builder = config.toBuilder();
        if (builder.name().isEmpty()) {
            builder.name(builder.durableName());
        }
        if (builder.maxDeliver() == 0 || builder.maxDeliver() < -1) {
            builder.maxDeliver(-1);
        }
        builder.maxWaiting(Math.max(0, builder.maxWaiting()));
        builder.maxRequestBatch(Math.max(0, builder.maxRequestBatch()));
        builder.maxRequestExpiresNanos(Math.max(0, builder.maxRequestExpiresNanos()));
        builder.maxRequestMaxBytes(Math.max(0, builder.maxRequestMaxBytes()));
        builder.idleHeartbeatNanos(Math.max(0, builder.idleHeartbeatNanos()));
        builder.inactiveThresholdNanos(Math.max(0, builder.inactiveThresholdNanos()));
        builder.priorityTimeoutNanos(Math.max(0, builder.priorityTimeoutNanos()));
        if (builder.deliverSubject().isEmpty() && builder.maxWaiting() == 0) {
            builder.maxWaiting(MAX_WAITING);
        }
        applyAckDefaults(builder, stream, limits);
        if (builder.ackPolicy() == AckPolicy.FLOW_CONTROL && !pedantic) {
            builder.flowControl(true);
            builder.idleHeartbeatNanos(SECOND_NANOS);
        }
        if (builder.inactiveThresholdNanos() == 0) {
            builder.inactiveThresholdNanos(stream.consumerLimits().inactiveThresholdNanos());
        }
        if (builder.inactiveThresholdNanos() == 0 && !isDurable) {
            builder.inactiveThresholdNanos(INACTIVE_THRESHOLD);
        }
        if (builder.priorityPolicy().equals("pinned_client") && builder.priorityTimeoutNanos() == 0) {
            builder.priorityTimeoutNanos(PINNED_TTL);
        }
        return withRequiredApiLevel(builder.build());
    }

    /** Records the required API level in the metadata (NATS {@code setStaticConsumerMetadata}). */
    static ConsumerConfig withRequiredApiLevel(ConsumerConfig config) {
        SortedMap<String, String> metadata = new TreeMap<>(config.metadata());
        metadata.remove("_nats.ver");
        metadata.remove("_nats.level");
        metadata.put(StreamConfigValidator.REQUIRED_API_LEVEL_KEY, Integer.toString(requiredApiLevel(config)));
        return config.toBuilder().metadata(metadata).build();
    }

    private static void applyAckDefaults(ConsumerConfigBuilder builder, StreamConfig stream, AccountLimits limits) {
        boolean needsAck = builder.ackPolicy() == AckPolicy.EXPLICIT || builder.ackPolicy() == AckPolicy.ALL;
        if (builder.ackWaitNanos() == 0 && needsAck) {
            builder.ackWaitNanos(ACK_WAIT);
        }
        if (!builder.backoffNanos().isEmpty()) {
            builder.ackWaitNanos(builder.backoffNanos().get(0));
        }
        builder.maxAckPending(Math.max(-1, builder.maxAckPending()));
        if (builder.maxAckPending() == 0) {
            builder.maxAckPending(stream.consumerLimits().maxAckPending());
        }
        if (builder.maxAckPending() == 0 && builder.ackPolicy() != AckPolicy.NONE) {
            boolean accountLimitIsLower = limits.maxAckPending() > 0 && limits.maxAckPending() < MAX_ACK_PENDING;
            builder.maxAckPending(accountLimitIsLower ? limits.maxAckPending() : MAX_ACK_PENDING);
        }
    }

    /** Returns the lowest API level that supports the configuration. */
    private static int requiredApiLevel(ConsumerConfig config) {
        if (config.ackPolicy() == AckPolicy.FLOW_CONTROL) {
            return 4;
        }
        boolean hasPauseDeadline = config.pauseUntil() != null && !ApiTime.isZero(config.pauseUntil());
        return hasPauseDeadline || !config.priorityGroups().isEmpty() ? 1 : 0;
    }
}
