package wavetank.core.source;

/** The way to other servers, and to oneself; what cannot be delivered is lost. */
public interface SourceChannel {
    void send(int server, SourceMessage message);

    void sendToAll(SourceMessage message);

    /** Whether the account's stream of that name is told to be missing: only a server without a cluster says so. */
    boolean isStreamMissing(String stream);
}
