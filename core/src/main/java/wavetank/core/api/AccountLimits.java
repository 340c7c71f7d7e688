package wavetank.core.api;

import io.soabase.recordbuilder.core.RecordBuilder;
import wavetank.core.api.stream.Storage;

/** JetStream limits of an account, in bytes and counts; −1 means unlimited. */
@RecordBuilder
public record AccountLimits(
        long maxMemory,
        long maxStorage,
        int maxStreams,
        int maxConsumers,
        int maxAckPending,
        long memoryMaxStreamBytes,
        long storageMaxStreamBytes,
        boolean maxBytesRequired) {
    public static final AccountLimits UNLIMITED = new AccountLimits(-1, -1, -1, -1, -1, -1, -1, false);

    /** Returns the byte limit for the given storage type, or −1 if unlimited. */
    public long maxBytes(Storage storage) {
        return storage == Storage.FILE ? maxStorage : maxMemory;
    }

    /** Returns a builder initialized from these limits. */
    public AccountLimitsBuilder toBuilder() {
        return AccountLimitsBuilder.builder(this);
    }
}
