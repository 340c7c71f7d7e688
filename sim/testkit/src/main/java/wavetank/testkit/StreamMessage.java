package wavetank.testkit;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;

/** An immutable copy of a message in a stream. Two messages are equal if their sequences, subjects, headers and data are. */
public final class StreamMessage {
    private final long sequence;
    private final String subject;
    private final Headers headers;
    private final Payload payload;

    StreamMessage(long sequence, String subject, Headers headers, Payload payload) {
        this.sequence = sequence;
        this.subject = subject;
        this.headers = headers;
        this.payload = payload;
    }

    /** {@return the message's sequence in its stream, as in {@link PublishAck#sequence()}} */
    public long sequence() {
        return sequence;
    }

    /** {@return the subject under which the message is stored} */
    public String subject() {
        return subject;
    }

    /** {@return the headers} {@code headers().get(name)} returns an empty string for a missing header. */
    public Headers headers() {
        return headers;
    }

    /** {@return a copy of the payload} */
    public byte[] data() {
        return payload.toBytes();
    }

    /** {@return the payload decoded as UTF-8} */
    public String text() {
        return payload.text();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StreamMessage that
                && sequence == that.sequence
                && subject.equals(that.subject)
                && headers.equals(that.headers)
                && payload.equals(that.payload);
    }

    @Override
    public int hashCode() {
        return Objects.hash(sequence, subject, headers, payload.size());
    }

    /** Returns the sequence, subject and size, such as {@code #1 orders.new (16 B)}. */
    @Override
    public String toString() {
        return "#" + sequence + " " + subject + " (" + payload + ")";
    }
}
