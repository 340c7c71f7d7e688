package wavetank.sim.natscli.pubsub;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.json.ResponseReader;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.format.Humanize;

/**
 * Implementation of {@code publish}. With {@code --jetstream} it waits for the stream's acknowledgment of each message.
 */
public final class PublishAction {
    private static final long NANOS_PER_MICRO = 1_000;

    private final CliSession session;
    private final ParsedArgs args;
    private final PayloadSource bodies;
    private final boolean hasScheduleFlags;

    private PublishAction(CliSession session) {
        this.session = session;
        this.args = session.args();
        this.bodies = new PayloadSource(session);
        this.hasScheduleFlags = ScheduleFlags.isAnySet(args);
    }

    static int run(CliSession session) throws CommandException {
        session.connection();
        new PublishAction(session).run();
        return 0;
    }

    private void run() throws CommandException {
        bodies.logIfReadingStdin();
        if (hasScheduleFlags) {
            ScheduleFlags.validate(args);
        }
        if (args.isTrue("atomic")) {
            if (hasScheduleFlags) {
                throw CommandException.of("atomic batch publishing does not support schedules");
            }
            new AtomicBatchPublisher(session, bodies).run();
            return;
        }
        boolean jetStream = args.isTrue("jetstream") || hasScheduleFlags;
        for (Optional<String> body = bodies.next(); body.isPresent(); body = bodies.next()) {
            try {
                publish(body.get(), jetStream);
            } catch (CommandException e) {
                if (!jetStream || !bodies.readsStdinByLine()) {
                    throw e;
                }
                session.log("Could not publish message: " + e.message());
            }
        }
    }

    private void publish(String body, boolean jetStream) throws CommandException {
        long count = Math.max(1, args.number("count"));
        for (int i = 1; i <= count; i++) {
            String subject = MessageTemplates.expandOrKeep(session, "subject", args.argument("subject"), i);
            Payload payload = Payload.of(MessageTemplates.expandOrKeep(session, "body", body, i));
            Headers headers = parseHeaders(session, args.strings("header"), i);
            long sleepMicros = count > 1 ? args.durationNanos("sleep") / NANOS_PER_MICRO : 0;
            if (jetStream) {
                Instant start = session.now();
                logPublished(payload, subject);
                publishToStream(subject, headers, payload);
                sleepMicros -= session.connection().microsSince(start);
            } else {
                session.connection().publish(subject, args.string("reply"), headers, payload);
            }
            if (sleepMicros > 0) {
                session.connection().sleep(sleepMicros);
            }
            if (!jetStream) {
                logPublished(payload, subject);
            }
        }
    }

    private void logPublished(Payload body, String subject) throws CommandException {
        if (!args.isTrue("quiet")) {
            session.log("Published " + body.size() + " bytes to " + GoText.quote(subject));
        }
    }

    /** Parses {@code K:V} header flags and expands their templates for the given message number. */
    public static Headers parseHeaders(CliSession session, List<String> lines, int messageNumber)
            throws CommandException {
        Headers headers = Headers.NONE;
        for (String line : lines) {
            String[] parts = line.split(":", 2);
            if (parts.length != 2) {
                throw CommandException.of("invalid header " + GoText.quote(line));
            }
            try {
                headers = headers.with(
                        parts[0].strip(), MessageTemplates.expand(session, parts[1].strip(), messageNumber));
            } catch (CommandException e) {
                throw CommandException.of("failed to parse Header template for " + parts[0] + ": " + e.message());
            }
        }
        return headers;
    }

    private void publishToStream(String subject, Headers userHeaders, Payload body) throws CommandException {
        Headers headers = userHeaders;
        if (hasScheduleFlags) {
            for (Headers.Header header : ScheduleFlags.toHeaders(session).fields()) {
                headers = headers.with(header.name(), header.value());
            }
        }
        Payload response = requestAck(session, subject, headers, body);
        ApiResponse.PubAck ack = parseAck(response);
        if (session.isTraceEnabled()) {
            session.printLine("<<< " + response.text());
        }
        if (!args.isTrue("quiet")) {
            session.log("Stored in Stream: " + ack.stream() + " Sequence: " + Humanize.commas(ack.seq())
                    + (ack.domain().isEmpty() ? "" : " Domain: " + GoText.quote(ack.domain()))
                    + (ack.duplicate() ? " Duplicate: true" : ""));
        }
    }

    /** Publishes a message as a request and returns the stream's raw acknowledgment. */
    static Payload requestAck(CliSession session, String subject, Headers headers, Payload body)
            throws CommandException {
        CliConnection.RequestResult result =
                session.connection().request(subject, headers, body, session.timeoutMicros());
        if (result instanceof CliConnection.RequestResult.NoResponders) {
            throw CommandException.noResponders();
        }
        if (!(result instanceof CliConnection.RequestResult.Success success)) {
            throw CommandException.of("nats: timeout");
        }
        return success.message().payload();
    }

    static ApiResponse.PubAck parseAck(Payload payload) throws CommandException {
        try {
            ApiResponse response = ResponseReader.read(payload);
            if (response instanceof ApiResponse.PubFailed failed) {
                throw CommandException.of(failed.error());
            }
            if (response instanceof ApiResponse.PubAck ack) {
                return ack;
            }
        } catch (JsonException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
        throw CommandException.of("invalid publish acknowledgment");
    }
}
