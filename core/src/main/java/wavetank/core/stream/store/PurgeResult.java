package wavetank.core.stream.store;

import org.jspecify.annotations.Nullable;

/**
 * The result of a purge. Consumers treat a single purged message like an individual delete and recount after a larger
 * purge (NATS {@code storeUpdates}).
 *
 * @param singleMessage the purged message if there was exactly one, otherwise null
 */
public record PurgeResult(long count, @Nullable StoredMessage singleMessage) {
    public static final PurgeResult EMPTY = new PurgeResult(0, null);
}
