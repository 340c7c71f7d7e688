package wavetank.core.api.consumer;

/** What a consumer expects to be acknowledged. */
public enum AckPolicy {
    NONE,
    ALL,
    EXPLICIT,
    FLOW_CONTROL;

    /** Whether an acknowledgment counts for all messages before it too. */
    public boolean isCumulative() {
        return this == ALL || this == FLOW_CONTROL;
    }
}
