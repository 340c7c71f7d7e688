package wavetank.core.stream;

/** A message trace that receives the stream's decision about a published message (NATS {@code msgTrace}). */
public interface PublishTrace {
    /** Returns whether the message is only traced and must not be stored. */
    boolean isTraceOnly();

    /**
     * Reports the final outcome for the message.
     *
     * @param subject the subject under which it is stored; empty if it was rejected before reaching the store
     * @param isRetained false if an interest stream has no consumer for it
     * @param error the reason for rejection, or empty
     */
    void onResult(String stream, String subject, boolean isRetained, String error);
}
