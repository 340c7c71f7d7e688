package wavetank.testkit;

/**
 * The acknowledgment of a published message.
 *
 * @param stream the stream that stored the message
 * @param sequence the message's sequence in that stream, from 1
 * @param duplicate whether the stream already had a message with the same {@code Nats-Msg-Id} header; {@code sequence}
 *     is then the sequence of that message
 */
public record PublishAck(String stream, long sequence, boolean duplicate) {}
