package wavetank.sim.natscli.pubsub;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.common.BodyFormatter;
import wavetank.sim.natscli.format.Humanize;

/** Implementation of {@code request}: sends requests and prints the responses. */
final class RequestAction {
    private static final long NANOS_PER_MICRO = 1_000;

    /** The count that the real CLI uses for "unlimited". */
    private static final int UNLIMITED = 32_767;

    private final CliSession session;
    private final ParsedArgs args;
    private final BodyFormatter bodyFormatter;

    private RequestAction(CliSession session) {
        this.session = session;
        this.args = session.args();
        this.bodyFormatter = new BodyFormatter(session);
    }

    static int run(CliSession session) throws CommandException {
        session.connection();
        PayloadSource payloads = new PayloadSource(session);
        payloads.logIfReadingStdin();
        RequestAction action = new RequestAction(session);
        for (Optional<String> body = payloads.next(); body.isPresent(); body = payloads.next()) {
            action.send(body.get());
        }
        return 0;
    }

    private void send(String body) throws CommandException {
        long count = args.number("count") < 1 ? UNLIMITED : args.number("count");
        for (int i = 1; i <= count; i++) {
            if (!send(body, i)) {
                session.log("No responders are available");
                return;
            }
        }
    }

    /**
     * Sends one request and prints its responses. Returns false if there are no responders. A timeout prints nothing
     * and returns true.
     */
    private boolean send(String text, int messageNumber) throws CommandException {
        String subject = MessageTemplates.expandOrKeep(session, "subject", args.argument("subject"), messageNumber);
        Payload body = Payload.of(MessageTemplates.expandOrKeep(session, "body", text, messageNumber));
        if (!args.isTrue("raw")) {
            session.log("Sending request on " + GoText.quote(subject));
        }
        Headers headers = PublishAction.parseHeaders(session, args.strings("header"), messageNumber);
        int expectedResponses = args.isTrue("wait-for-empty") ? UNLIMITED : (int) args.number("replies");
        if (expectedResponses != 1) {
            return sendAndGather(subject, headers, body, expectedResponses);
        }
        CliConnection.RequestResult result =
                session.connection().request(subject, headers, body, session.timeoutMicros());
        if (result instanceof CliConnection.RequestResult.Success success) {
            printResponse(success.message());
        }
        return !(result instanceof CliConnection.RequestResult.NoResponders);
    }

    /**
     * Sends one request and prints several responses. Returns false if there are no responders.
     *
     * @param expected maximum number of responses, or 0 to collect until the timeout; if positive, an empty
     *     response also ends the output
     */
    private boolean sendAndGather(String subject, Headers headers, Payload body, int expected) throws CommandException {
        Instant start = session.now();
        long replyTimeoutMicros = expected == 0 ? 0 : args.durationNanos("reply-timeout") / NANOS_PER_MICRO;
        CliConnection.ResponseLimits limits =
                new CliConnection.ResponseLimits(expected, session.timeoutMicros(), replyTimeoutMicros);
        List<CliConnection.Message> replies = session.connection().requestMany(subject, headers, body, limits);
        for (CliConnection.Message reply : replies) {
            printResponse(reply);
            if (expected > 0 && reply.payload().size() == 0) {
                return true;
            }
        }
        boolean timedOut = session.connection().microsSince(start) >= session.timeoutMicros();
        return !replies.isEmpty() || timedOut;
    }

    private void printResponse(CliConnection.Message reply) throws CommandException {
        if (!args.isTrue("raw")) {
            session.log("Received with rtt " + Humanize.goDuration(reply.elapsedMicros() * NANOS_PER_MICRO));
            logHeaders(reply.headers());
        }
        session.print(bodyFormatter.formatBlock(reply.payload(), reply.subject(), ""));
    }

    private void logHeaders(Headers headers) throws CommandException {
        if (headers.isEmpty()) {
            return;
        }
        for (Headers.Header field : headers.fields().stream()
                .sorted(Comparator.comparing(Headers.Header::name))
                .toList()) {
            session.log(field.name() + ": " + field.value());
        }
        session.log("");
    }
}
