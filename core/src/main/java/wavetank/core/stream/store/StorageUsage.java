package wavetank.core.stream.store;

/** How much several stores hold together. Each says so itself when it changes: nobody has to add them up. */
public final class StorageUsage {
    private final StorageQuota quota;
    private long totalBytes;

    /** {@code quota}: of which all this is a part. */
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
