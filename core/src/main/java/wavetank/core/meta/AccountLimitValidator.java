package wavetank.core.meta;

import java.util.Collection;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;

/** What an account may have of streams, and reserve for them (NATS {@code checkAccountLimits}; section 19 of the spec). No tiers. */
final class AccountLimitValidator {
    private AccountLimitValidator() {}

    /** Why no stream of the account may be of that size, or null. */
    static @Nullable ApiError sizeError(StreamConfig config, AccountLimits limits) {
        if (limits.maxBytesRequired() && config.maxBytes() <= 0) {
            return ApiErrors.STREAM_MAX_BYTES_REQUIRED;
        }
        boolean file = config.storage() == Storage.FILE;
        long maxStreamBytes = file ? limits.storageMaxStreamBytes() : limits.memoryMaxStreamBytes();
        return maxStreamBytes > 0 && config.maxBytes() > maxStreamBytes
                ? ApiErrors.STREAM_MAX_STREAM_BYTES_EXCEEDED
                : null;
    }

    /** Why the account has no room for a stream beside {@code streams} others, of which one may be its present form; or null. Without limits nobody looks. */
    static @Nullable ApiError capacityError(
            StreamConfig config, AccountLimits limits, Supplier<Collection<StreamAssignment>> streams) {
        long limit = limits.max(config.storage());
        int others = 0;
        long reserved = 0;
        if (limits.maxStreams() > 0 || limit >= 0) {
            for (StreamAssignment stream : streams.get()) {
                if (!stream.name().equals(config.name())) {
                    others++;
                    reserved += stream.config().storage() == config.storage() ? reserved(stream.config()) : 0;
                }
            }
        }
        if (limits.maxStreams() > 0 && others >= limits.maxStreams()) {
            return ApiErrors.MAXIMUM_STREAMS_LIMIT;
        }
        if (limits.maxConsumers() > 0 && config.maxConsumers() > limits.maxConsumers()) {
            return ApiErrors.MAXIMUM_CONSUMERS_LIMIT;
        }
        long required = Math.max(1, reserved(config));
        return limit >= 0 && reserved + required > limit ? exceeded(config.storage()) : null;
    }

    /** Why a stream may not grow, or null: whoever decides has no room for what it is to have more, whether it holds the stream or not. */
    static @Nullable ApiError growthError(StreamConfig old, StreamConfig config, long available) {
        long growth = Math.max(0, config.maxBytes()) - Math.max(0, old.maxBytes());
        return growth > 0 && growth > available ? exceeded(config.storage()) : null;
    }

    private static ApiError exceeded(Storage storage) {
        return storage == Storage.FILE ? ApiErrors.STORAGE_RESOURCES_EXCEEDED : ApiErrors.MEMORY_RESOURCES_EXCEEDED;
    }

    private static long reserved(StreamConfig config) {
        return Math.max(0, config.maxBytes()) * config.numReplicas();
    }
}
