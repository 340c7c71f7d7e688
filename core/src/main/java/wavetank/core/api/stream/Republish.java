package wavetank.core.api.stream;

/**
 * The republish configuration of a stream: stored messages that match {@code src} are also published on {@code dest}.
 */
public record Republish(String src, String dest, boolean headersOnly) {}
