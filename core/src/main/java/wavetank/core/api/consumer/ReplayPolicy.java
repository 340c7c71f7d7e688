package wavetank.core.api.consumer;

/** How fast a consumer gets old messages. */
public enum ReplayPolicy {
    INSTANT,
    ORIGINAL
}
