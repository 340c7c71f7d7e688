package wavetank.core.api.monitor;

/** The JetStream configuration of a server. Sizes are in bytes. {@code storeDir} is empty in STATSZ. */
public record JetStreamConfig(
        long maxMemory,
        long maxStorage,
        String storeDir,
        long syncIntervalNanos,
        boolean syncAlways,
        String domain,
        boolean compressOk,
        String uniqueTag,
        boolean strict) {}
