package wavetank.core.stream;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;

/**
 * A message published to a stream.
 *
 * @param reply the destination of the acknowledgment
 * @param trace the message trace, or null if the message is not traced
 */
public record PublishRequest(
        String subject, Headers headers, Payload payload, Inbox reply, @Nullable PublishTrace trace) {
    /** Header of a sourced message. Its value lists the origin stream, sequence, filter, transform and subject. */
    public static final String STREAM_SOURCE_HEADER = "Nats-Stream-Source";

    public PublishRequest(String subject, Headers headers, Payload payload, Inbox reply) {
        this(subject, headers, payload, reply, null);
    }

    /** Returns whether the message is only traced and must not be stored. */
    boolean isTraceOnly() {
        return trace != null && trace.isTraceOnly();
    }

    /** Returns the approximate wire size in bytes. */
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
