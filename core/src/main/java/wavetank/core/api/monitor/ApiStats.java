package wavetank.core.api.monitor;

/**
 * Counts of the JetStream API requests handled by a server or for an account. {@code level} is the API level (4 for
 * NATS 2.14).
 */
public record ApiStats(int level, long total, long errors, long inflight) {}
