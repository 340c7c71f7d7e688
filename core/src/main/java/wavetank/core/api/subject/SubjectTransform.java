package wavetank.core.api.subject;

/** A mapping of subjects; {@code dest} empty: a filter only. */
public record SubjectTransform(String src, String dest) {}
