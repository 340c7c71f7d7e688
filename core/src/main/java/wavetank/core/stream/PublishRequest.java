package wavetank.core.stream;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;

/**
 * A message on its way into a stream.
 *
 * @param reply who waits for the acknowledgment
 * @param trace who follows it, or null
 */
public record PublishRequest(
        String subject, Headers headers, Payload payload, Inbox reply, @Nullable PublishTrace trace) {
    /** Header of a message that was taken over from another stream: that stream, the sequence, filter, transformation and subject there. */
    public static final String STREAM_SOURCE_HEADER = "Nats-Stream-Source";

    public PublishRequest(String subject, Headers headers, Payload payload, Inbox reply) {
        this(subject, headers, payload, reply, null);
    }

    /** Whether the stream shall only say what it would do with it. */
    boolean isTraceOnly() {
        return trace != null && trace.isTraceOnly();
    }

    /** Bytes on the wire, about. */
    public int size() {
        return subject.length() + headers.size() + payload.size();
    }

    PublishRequest withSubject(String newSubject) {
        return newSubject.equals(subject) ? this : new PublishRequest(newSubject, headers, payload, reply, trace);
    }

    PublishRequest withContent(Headers newHeaders, Payload newPayload) {
        return new PublishRequest(subject, newHeaders, newPayload, reply, trace);
    }
}
