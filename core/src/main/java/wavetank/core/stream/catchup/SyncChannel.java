package wavetank.core.stream.catchup;

/** The transport for catch-up messages between the replicas of a stream. */
public interface SyncChannel {
    /** Sends a message to the peer's replica of this stream. The message is dropped if that replica is unreachable. */
    void send(int peer, StreamSync message);
}
