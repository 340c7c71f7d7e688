package wavetank.core.stream.store;

/**
 * The running total of the bytes in several stores. Each store reports its own changes, so reading the total takes
 * constant time.
 */
public final class StorageUsage {
    private final StorageQuota quota;
    private long totalBytes;

    /** Creates a total that also counts against the given quota. */
    public StorageUsage(StorageQuota quota) {
        this.quota = quota;
    }

    public long totalBytes() {
        return totalBytes;
    }

    void add(long bytes) {
        totalBytes += bytes;
        quota.add(bytes);
    }
}
