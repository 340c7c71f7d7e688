package wavetank.core.stream.store;

/** A server's byte limit and current usage for one storage type. */
public final class StorageQuota {
    private final long limit;
    private final Runnable onLimitCrossed;
    private long usedBytes;

    /**
     * Creates a quota of {@code limit} bytes. {@code onLimitCrossed} runs whenever usage crosses the limit in either
     * direction.
     */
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

    /** Returns whether the given number of additional bytes fits within the limit. */
    public boolean hasCapacityFor(long bytes) {
        return usedBytes + bytes <= limit;
    }

    public boolean isExceeded() {
        return usedBytes > limit;
    }
}
