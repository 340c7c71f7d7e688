package wavetank.core.api.consumer;

/** The position in the stream at which a new consumer starts. */
public enum DeliverPolicy {
    ALL,
    LAST,
    NEW,
    BY_START_SEQUENCE,
    BY_START_TIME,
    LAST_PER_SUBJECT
}
