package wavetank.sim.cluster.client;

import java.util.Locale;
import java.util.Set;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.subject.Subjects;
import wavetank.core.stream.PublishRequest;
import wavetank.core.stream.PublishTrace;
import wavetank.sim.wire.HeaderBlock;

/** A message whose headers ask where it goes. {@code reply}: who waits for its stream's acknowledgment. */
record TracedMessage(String account, RoutedMessage message, Headers headers, Inbox reply) {
    private static final String DESTINATION = "Nats-Trace-Dest";
    private static final String HOP = "Nats-Trace-Hop";
    private static final String ONLY = "Nats-Trace-Only";
    private static final Set<String> TRUE_VALUES = Set.of("1", "true", "on");

    /** Servers before 2.11 wrote it; what has it is not followed. */
    private static final String ORIGIN_ACCOUNT = "Nats-Trace-Origin-Account";

    /** What stands in place of the destination where nothing is told any more; no subject. */
    private static final String DISABLED = "trace disabled";

    static boolean isTraceRequested(Headers headers) {
        String destination = headers.get(DESTINATION);
        return !destination.isEmpty() && !destination.equals(DISABLED);
    }

    String subject() {
        return message.subject();
    }

    /** Where it shall be told. */
    String destination() {
        return headers.get(DESTINATION);
    }

    /** Whether nobody shall get the message itself. */
    boolean isTraceOnly() {
        return TRUE_VALUES.contains(headers.get(ONLY).toLowerCase(Locale.ROOT));
    }

    boolean isTraceable() {
        return Subjects.isLiteral(destination()) && !hasLegacyOriginHeader();
    }

    private boolean hasLegacyOriginHeader() {
        return !headers.get(ORIGIN_ACCOUNT).isEmpty();
    }

    /** As those get it who do not follow it. */
    TracedMessage untraced() {
        return hasLegacyOriginHeader() ? withHeader(DESTINATION, DISABLED) : this;
    }

    /** The number of the way that it came, such as {@code 2.1}; empty at the server of its client. */
    String hop() {
        return headers.get(HOP);
    }

    TracedMessage withHop(String hop) {
        return withHeader(HOP, hop);
    }

    /** NATS {@code client.setHeader}: it comes last. */
    private TracedMessage withHeader(String name, String value) {
        Headers changed = headers.without(name).with(name, value);
        byte[] block = HeaderBlock.write(changed);
        return new TracedMessage(
                account, RoutedMessage.of(subject(), message.reply(), block, message.body()), changed, reply);
    }

    /** As a stream gets it: those who read it there do not go on with the trace. */
    PublishRequest toPublish(PublishTrace trace) {
        Headers storedHeaders = isTraceOnly() ? headers : headers.withReplaced(DESTINATION, DISABLED);
        return new PublishRequest(subject(), storedHeaders, Payload.of(message.body()), reply, trace);
    }
}
