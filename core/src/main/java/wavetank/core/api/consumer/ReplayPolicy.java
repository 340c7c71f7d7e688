package wavetank.core.api.consumer;

/** The pace at which a consumer delivers existing messages. */
public enum ReplayPolicy {
    INSTANT,
    ORIGINAL
}
