package wavetank.core.api.stream;

/** Limits that a stream imposes on its consumers; 0 means no limit. */
public record ConsumerLimits(long inactiveThresholdNanos, int maxAckPending) {
    public static final ConsumerLimits NONE = new ConsumerLimits(0, 0);
}
