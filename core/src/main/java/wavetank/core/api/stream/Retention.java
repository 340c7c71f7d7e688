package wavetank.core.api.stream;

/** The retention policy, which determines when a stream deletes messages. */
public enum Retention {
    LIMITS,
    INTEREST,
    WORK_QUEUE
}
