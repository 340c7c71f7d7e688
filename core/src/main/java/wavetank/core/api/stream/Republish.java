package wavetank.core.api.stream;

/** Where stored messages are published again. */
public record Republish(String src, String dest, boolean headersOnly) {}
