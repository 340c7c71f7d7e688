package wavetank.core.stream;

/** Somebody follows a message and wants to know what its stream makes of it (NATS {@code msgTrace}). */
public interface PublishTrace {
    /** Whether the stream shall only say what it would do. */
    boolean isTraceOnly();

    /**
     * The stream has decided, and is done with the message.
     *
     * @param subject under which it is kept; empty when it was refused before that counted
     * @param isRetained whether any consumer wants it, where that matters
     * @param error why it is refused, or empty
     */
    void onResult(String stream, String subject, boolean isRetained, String error);
}
