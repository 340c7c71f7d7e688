package wavetank.core.consumer;

/** What a client says about a delivered message. */
public enum AckKind {
    ACK,
    /** It is done, and the client asks for more. */
    NEXT,
    /** Deliver it again. */
    NAK,
    /** It takes longer. */
    PROGRESS,
    /** Never deliver it again. */
    TERM,
    /** Nothing that means anything; who wants to know is told that it has arrived. */
    UNKNOWN
}
