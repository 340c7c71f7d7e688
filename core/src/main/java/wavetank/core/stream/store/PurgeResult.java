package wavetank.core.stream.store;

import org.jspecify.annotations.Nullable;

/**
 * What a purge has removed. Readers take a single message for one that goes by itself, and count anew after several (NATS {@code storeUpdates}).
 *
 * @param singleMessage the message, if it was the only one
 */
public record PurgeResult(long count, @Nullable StoredMessage singleMessage) {
    public static final PurgeResult EMPTY = new PurgeResult(0, null);
}
