package wavetank.core.source;

/**
 * The transport for mirror and source messages between servers, including the local one. Undeliverable messages are
 * dropped.
 */
public interface SourceChannel {
    void send(int server, SourceMessage message);

    void sendToAll(SourceMessage message);

    /** Returns whether the stream is known not to exist. Only a standalone server reports this. */
    boolean isStreamMissing(String stream);
}
