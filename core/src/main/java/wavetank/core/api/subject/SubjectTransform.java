package wavetank.core.api.subject;

/** A subject transform from {@code src} to {@code dest}. With an empty {@code dest} it only filters. */
public record SubjectTransform(String src, String dest) {}
