package wavetank.core.api.consumer;

/** The acknowledgment policy of a consumer. */
public enum AckPolicy {
    NONE,
    ALL,
    EXPLICIT,
    FLOW_CONTROL;

    /** Returns whether acknowledging a message also acknowledges all earlier messages. */
    public boolean isCumulative() {
        return this == ALL || this == FLOW_CONTROL;
    }
}
