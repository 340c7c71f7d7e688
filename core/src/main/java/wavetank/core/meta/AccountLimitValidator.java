package wavetank.core.meta;

import java.util.Collection;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;

/**
 * Checks a stream against its account's stream count and storage limits (NATS {@code checkAccountLimits}). Tiered
 * limits are not simulated.
 */
final class AccountLimitValidator {
    private AccountLimitValidator() {}

    /** Returns an error if the stream's {@code max_bytes} is missing but required, or too large; otherwise null. */
    static @Nullable ApiError sizeError(StreamConfig config, AccountLimits limits) {
        if (limits.maxBytesRequired() && config.maxBytes() <= 0) {
            return ApiErrors.STREAM_MAX_BYTES_REQUIRED;
        }
        boolean isFileStorage = config.storage() == Storage.FILE;
        long maxStreamBytes = isFileStorage ? limits.storageMaxStreamBytes() : limits.memoryMaxStreamBytes();
        return maxStreamBytes > 0 && config.maxBytes() > maxStreamBytes
                ? ApiErrors.STREAM_MAX_STREAM_BYTES_EXCEEDED
                : null;
    }

    /**
     * Returns an error if the stream does not fit the account's limits, otherwise null.
     *
     * @param streams the account's streams, which may include this stream's current version; evaluated only if there
     *     are limits
     */
    static @Nullable ApiError capacityError(
            StreamConfig config, AccountLimits limits, Supplier<Collection<StreamAssignment>> streams) {
        long limit = limits.maxBytes(config.storage());
        int otherStreams = 0;
        long reserved = 0;
        if (limits.maxStreams() > 0 || limit >= 0) {
            for (StreamAssignment stream : streams.get()) {
                if (!stream.name().equals(config.name())) {
                    otherStreams++;
                    reserved += stream.config().storage() == config.storage() ? reservedBytes(stream.config()) : 0;
                }
            }
        }
        if (limits.maxStreams() > 0 && otherStreams >= limits.maxStreams()) {
            return ApiErrors.MAXIMUM_STREAMS_LIMIT;
        }
        if (limits.maxConsumers() > 0 && config.maxConsumers() > limits.maxConsumers()) {
            return ApiErrors.MAXIMUM_CONSUMERS_LIMIT;
        }
        long required = Math.max(1, reservedBytes(config));
        return limit >= 0 && reserved + required > limit ? resourcesExceededError(config.storage()) : null;
    }

    /**
     * Returns an error if {@code max_bytes} grows by more than {@code available} bytes, otherwise null. NATS checks the
     * meta leader's free space, even if that server has no replica of the stream.
     */
    static @Nullable ApiError growthError(StreamConfig oldConfig, StreamConfig config, long available) {
        long growth = Math.max(0, config.maxBytes()) - Math.max(0, oldConfig.maxBytes());
        return growth > 0 && growth > available ? resourcesExceededError(config.storage()) : null;
    }

    private static ApiError resourcesExceededError(Storage storage) {
        return storage == Storage.FILE ? ApiErrors.STORAGE_RESOURCES_EXCEEDED : ApiErrors.MEMORY_RESOURCES_EXCEEDED;
    }

    private static long reservedBytes(StreamConfig config) {
        return Math.max(0, config.maxBytes()) * config.numReplicas();
    }
}
