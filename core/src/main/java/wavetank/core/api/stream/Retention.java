package wavetank.core.api.stream;

/** When a stream lets go of a message. */
public enum Retention {
    LIMITS,
    INTEREST,
    WORK_QUEUE
}
