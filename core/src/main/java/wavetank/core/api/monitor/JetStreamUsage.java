package wavetank.core.api.monitor;

/**
 * JetStream resource usage in bytes and counts (NATS {@code JetStreamStats}). A reserved size of −1 means unlimited and
 * is printed as an unsigned number.
 */
public record JetStreamUsage(
        long memory,
        long storage,
        long reservedMemory,
        long reservedStorage,
        int accounts,
        int haAssets,
        ApiStats api) {}
