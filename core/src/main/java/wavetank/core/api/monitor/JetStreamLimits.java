package wavetank.core.api.monitor;

/** JetStream limits from a server's configuration; 0 means not set. */
public record JetStreamLimits(int maxRequestBatch, int maxAckPending, int maxHaAssets, long maxDuplicateWindowNanos) {
    public static final JetStreamLimits NONE = new JetStreamLimits(0, 0, 0, 0);
}
