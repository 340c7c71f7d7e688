package wavetank.core.api.stream;

/** A mirror from which a stream's messages can also be read. */
public record StreamAlternate(String name, String domain, String cluster) {}
