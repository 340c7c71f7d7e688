package wavetank.core.meta;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.StreamConfig;

/**
 * Extra checks for requests with {@code "pedantic": true}. They reject values that the server would otherwise silently
 * replace with a default or derive from another setting.
 */
final class PedanticValidator {
    /** Collector that keeps only the first error. */
    private static final class FirstError {
        @Nullable
        ApiError first;

        void accept(ApiError error) {
            first = first == null ? error : first;
        }

        void requireAtLeast(long minimum, long value, String name) {
            if (value < minimum) {
                String requirement = minimum == 0 ? " must not be negative" : " must be set to " + minimum;
                accept(ApiErrors.pedantic(name + requirement));
            }
        }
    }

    private PedanticValidator() {}

    static @Nullable ApiError limitsError(StreamConfig config) {
        FirstError errors = new FirstError();
        errors.requireAtLeast(-1, config.maxMsgs(), "max_msgs");
        errors.requireAtLeast(-1, config.maxMsgsPerSubject(), "max_msgs_per_subject");
        errors.requireAtLeast(-1, config.maxBytes(), "max_bytes");
        errors.requireAtLeast(-1, config.maxMsgSize(), "max_msg_size");
        errors.requireAtLeast(-1, config.maxConsumers(), "max_consumers");
        return errors.first;
    }

    static @Nullable ApiError duplicateWindowError(StreamConfig config) {
        boolean isUnset = config.duplicateWindowNanos() == 0
                && config.mirror() == null
                && config.sources().isEmpty();
        return isUnset
                        && config.maxAgeNanos() > 0
                        && config.maxAgeNanos() < StreamConfigValidator.DEFAULT_DUPLICATE_WINDOW_NANOS
                ? ApiErrors.pedantic("duplicate window cannot be bigger than max age")
                : null;
    }

    /**
     * Returns an error if a stream with subject delete markers does not allow message TTLs and rollups, otherwise null.
     */
    static @Nullable ApiError deleteMarkerError(StreamConfig config) {
        if (!config.allowMsgTtl()) {
            return ApiErrors.streamInvalidConfig("subject delete marker cannot be set if message TTLs are disabled");
        }
        return config.allowRollup()
                ? null
                : ApiErrors.streamInvalidConfig("subject delete marker cannot be set if roll-ups are disabled");
    }

    /** Returns an error if a stream that allows scheduled messages does not allow rollups, otherwise null. */
    static @Nullable ApiError scheduleError(StreamConfig config) {
        return config.allowRollup()
                ? null
                : ApiErrors.streamInvalidConfig("message scheduling cannot be set if roll-ups are disabled");
    }

    static @Nullable ApiError republishError(StreamConfig config) {
        Republish republish = config.republish();
        if (republish == null) {
            return null;
        }
        if (republish.src().isEmpty()) {
            return ApiErrors.pedantic("republish source can not be empty");
        }
        return StreamConfigValidator.isImplicitRepublish(republish, config)
                ? ApiErrors.pedantic("implicit republish based on subject transform")
                : null;
    }

    /** Checks a mirror's direct get setting against that of its upstream stream. */
    static @Nullable ApiError mirrorError(StreamConfig config, StreamConfig upstream) {
        return config.mirrorDirect() == upstream.allowDirect()
                ? null
                : ApiErrors.pedantic("origin stream has direct get set, mirror has it disabled");
    }

    static @Nullable ApiError consumerError(ConsumerConfig config, StreamConfig stream) {
        FirstError errors = new FirstError();
        errors.requireAtLeast(-1, config.maxDeliver(), "max_deliver");
        errors.requireAtLeast(0, config.maxWaiting(), "max_waiting");
        errors.requireAtLeast(-1, config.maxAckPending(), "max_ack_pending");
        errors.requireAtLeast(0, config.maxRequestBatch(), "max_batch");
        errors.requireAtLeast(0, config.maxRequestExpiresNanos(), "max_expires");
        errors.requireAtLeast(0, config.maxRequestMaxBytes(), "max_bytes");
        errors.requireAtLeast(0, config.idleHeartbeatNanos(), "idle_heartbeat");
        errors.requireAtLeast(0, config.inactiveThresholdNanos(), "inactive_threshold");
        errors.requireAtLeast(0, config.priorityTimeoutNanos(), "priority_timeout");
        if (!config.backoffNanos().isEmpty() && config.backoffNanos().get(0) != config.ackWaitNanos()) {
            errors.accept(ApiErrors.pedantic("first backoff value has to equal batch AckWait"));
        }
        if (config.maxAckPending() == 0 && stream.consumerLimits().maxAckPending() > 0) {
            errors.accept(mustBeSet("max_ack_pending"));
        }
        if (config.inactiveThresholdNanos() == 0 && stream.consumerLimits().inactiveThresholdNanos() > 0) {
            errors.accept(mustBeSet("inactive_threshold"));
        }
        return errors.first;
    }

    private static ApiError mustBeSet(String name) {
        return ApiErrors.pedantic(name + " must be set if it's configured in stream limits");
    }
}
