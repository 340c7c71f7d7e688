package wavetank.sim.wire;

import wavetank.sim.json.ConnectOptions;

/** A complete protocol operation sent by a client. */
public sealed interface ClientOperation {
    record Connect(ConnectOptions options) implements ClientOperation {}

    record Ping() implements ClientOperation {}

    record Pong() implements ClientOperation {}

    /**
     * {@code PUB} or {@code HPUB}.
     *
     * @param reply the reply subject, or empty
     * @param headers the raw header block; empty for {@code PUB}
     */
    @SuppressWarnings("ArrayRecordComponent") // instances are never compared
    record Publish(String subject, String reply, byte[] headers, byte[] body) implements ClientOperation {}

    /** {@code SUB}. {@code queue} is empty unless this is a queue subscription. */
    record Subscribe(String subject, String queue, String sid) implements ClientOperation {}

    /**
     * {@code UNSUB}. {@code max} is the total number of messages after which the subscription ends; 0 ends it
     * immediately.
     */
    record Unsubscribe(String sid, long max) implements ClientOperation {}

    /**
     * A protocol violation. The parser ignores all later input.
     *
     * @param error the {@code -ERR} message, or empty if the server closes the connection without one
     */
    record Malformed(String error) implements ClientOperation {}
}
