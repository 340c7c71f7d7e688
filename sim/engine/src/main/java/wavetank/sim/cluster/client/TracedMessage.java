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

/**
 * A message whose headers request tracing.
 *
 * @param reply the inbox for a stream's PubAck
 */
record TracedMessage(String account, RoutedMessage message, Headers headers, Inbox reply) {
    private static final String DESTINATION_HEADER = "Nats-Trace-Dest";
    private static final String HOP_HEADER = "Nats-Trace-Hop";
    private static final String TRACE_ONLY_HEADER = "Nats-Trace-Only";
    private static final Set<String> TRUE_VALUES = Set.of("1", "true", "on");

    /** Set by servers before 2.11. A message with this header is not traced. */
    private static final String ORIGIN_ACCOUNT_HEADER = "Nats-Trace-Origin-Account";

    /** The value that replaces the trace destination to turn tracing off. It is not a valid subject. */
    private static final String DISABLED = "trace disabled";

    static boolean isTraceRequested(Headers headers) {
        String destination = headers.get(DESTINATION_HEADER);
        return !destination.isEmpty() && !destination.equals(DISABLED);
    }

    String subject() {
        return message.subject();
    }

    /** Returns the subject for the trace events. */
    String destination() {
        return headers.get(DESTINATION_HEADER);
    }

    /** Returns whether the message is traced without being delivered. */
    boolean isTraceOnly() {
        return TRUE_VALUES.contains(headers.get(TRACE_ONLY_HEADER).toLowerCase(Locale.ROOT));
    }

    boolean isTraceable() {
        return Subjects.isLiteral(destination()) && !hasLegacyOriginHeader();
    }

    private boolean hasLegacyOriginHeader() {
        return !headers.get(ORIGIN_ACCOUNT_HEADER).isEmpty();
    }

    /** Returns the message as it is delivered when it cannot be traced. */
    TracedMessage untraced() {
        return hasLegacyOriginHeader() ? withHeader(DESTINATION_HEADER, DISABLED) : this;
    }

    /** Returns the hop id, such as {@code 2.1}; empty at the publisher's server. */
    String hop() {
        return headers.get(HOP_HEADER);
    }

    TracedMessage withHop(String hop) {
        return withHeader(HOP_HEADER, hop);
    }

    /** Returns a copy with the header set. As in NATS {@code client.setHeader}, the header moves to the end. */
    private TracedMessage withHeader(String name, String value) {
        Headers changed = headers.without(name).with(name, value);
        byte[] block = HeaderBlock.write(changed);
        return new TracedMessage(
                account, RoutedMessage.ofEncoded(subject(), message.reply(), block, message.body()), changed, reply);
    }

    /** Returns the message as a stream receives it. Tracing is disabled in the stored copy. */
    PublishRequest toPublishRequest(PublishTrace trace) {
        Headers storedHeaders = isTraceOnly() ? headers : headers.withReplaced(DESTINATION_HEADER, DISABLED);
        return new PublishRequest(subject(), storedHeaders, Payload.of(message.body()), reply, trace);
    }

    /** Returns the message as it is routed without tracing. */
    ClientMessage toClientMessage(SimClient sender) {
        return new ClientMessage(sender, subject(), headers, Payload.of(message.body()), reply, message);
    }
}
