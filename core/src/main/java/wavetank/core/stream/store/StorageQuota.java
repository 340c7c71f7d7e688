package wavetank.core.stream.store;

/** What JetStream may store on a server in one kind of storage, and what it does. */
public final class StorageQuota {
    private final long limit;
    private final Runnable onLimitCrossed;
    private long usedBytes;

    /** {@code onLimitCrossed}: hears when it is exceeded, and when it is so no longer. */
    public StorageQuota(long limit, Runnable onLimitCrossed) {
        this.limit = limit;
        this.onLimitCrossed = onLimitCrossed;
    }

    void add(long bytes) {
        boolean wasExceeded = isExceeded();
        usedBytes += bytes;
        if (wasExceeded != isExceeded()) {
            onLimitCrossed.run();
        }
    }

    /** Whether it would not be exceeded with so many bytes more. */
    public boolean hasCapacityFor(long bytes) {
        return usedBytes + bytes <= limit;
    }

    public boolean isExceeded() {
        return usedBytes > limit;
    }
}
