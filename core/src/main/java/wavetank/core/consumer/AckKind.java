package wavetank.core.consumer;

/** The type of an acknowledgment that a client sends for a delivered message. */
public enum AckKind {
    ACK,
    /** Acknowledges the message and pulls more ({@code +NXT}). */
    NEXT,
    /** Requests redelivery ({@code -NAK}). */
    NAK,
    /** Restarts the ack wait timer ({@code +WPI}). */
    PROGRESS,
    /** Stops redelivery ({@code +TERM}). */
    TERM,
    /** An unrecognized body. It has no effect, but receipt is confirmed if the client set a reply subject. */
    UNKNOWN
}
