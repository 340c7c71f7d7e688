package wavetank.sim.natscli.pubsub;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import wavetank.core.api.common.Payload;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.json.natscli.EventMessage;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.OrderedPullConsumer;
import wavetank.sim.natscli.format.Humanize;

/** Implementation of {@code events}: prints advisories and system events as they arrive. */
public final class EventsAction {
    private static final String DEFAULT_EVENT_PREFIX = "$JS.EVENT";
    private static final String SCHEMA_BASE_URL = "https://raw.githubusercontent.com/nats-io/jsm.go/master/schemas/";
    private static final String INDENT = " ".repeat(10);

    /** A subject to subscribe to, and its display name. */
    private record EventSource(String name, String subject) {}

    private final CliSession session;
    private final ParsedArgs args;
    private final Pattern filter;

    private EventsAction(CliSession session, Pattern filter) {
        this.session = session;
        this.args = session.args();
        this.filter = filter;
    }

    public static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("events", "Show Advisories and Events")
                .aliases("event", "e")
                .flags(
                        CliFlag.bool("all", "Show all events").withShortName('a'),
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'),
                        CliFlag.bool("cloudevent", "Produce CloudEvents v1 output"),
                        CliFlag.bool("short", "Short event format"),
                        CliFlag.string("filter", "Filter across the entire event using regular expressions")
                                .withDefault("."),
                        CliFlag.bool("js-metric", "Shows JetStream metric events (false)"),
                        CliFlag.bool("js-advisory", "Shows advisory events (false)"),
                        CliFlag.negatable("srv-advisory", "Shows NATS Server advisories (true)")
                                .withDefault("true"),
                        CliFlag.string("subjects", "Show Advisories and Metrics received on specific subjects")
                                .asRepeatable()
                                .withPlaceholder("SUBJECTS"),
                        CliFlag.string("stream", "Reads events from a Stream only"),
                        CliFlag.of(
                                        ValueType.DURATION,
                                        "since",
                                        "When reading a Stream reads from a certain duration ago")
                                .withPlaceholder("DURATION"))
                .action(EventsAction::run);
    }

    static int run(CliSession session) throws CommandException {
        session.jetStream();
        EventsAction events =
                new EventsAction(session, compileFilter(session.args().string("filter")));
        if (!session.args().string("stream").isEmpty()) {
            events.readFromStream(session.args().string("stream"));
            return 0;
        }
        for (EventSource source : events.sources()) {
            events.subscribe(source);
        }
        session.runUntilInterrupted();
        return 0;
    }

    private static Pattern compileFilter(String pattern) throws CommandException {
        try {
            return Pattern.compile(pattern.toUpperCase(Locale.ROOT));
        } catch (PatternSyntaxException e) {
            String reason = e.getDescription().equals("Unclosed group") ? "missing closing )" : e.getDescription();
            throw CommandException.fatal(
                    "invalid body regular expression: error parsing regexp: " + reason + ": `" + e.getPattern() + "`");
        }
    }

    private boolean hasExplicitSources() {
        return args.isTrue("all")
                || args.isTrue("js-advisory")
                || args.isTrue("js-metric")
                || !args.strings("subjects").isEmpty();
    }

    /** Prints all events stored in a stream. As in the real CLI, {@code --since} affects only the introductory line. */
    private void readFromStream(String stream) throws CommandException {
        if (hasExplicitSources()) {
            throw CommandException.of("cannot specify both Stream and specific advisories or extra subjects");
        }
        long sinceNanos = args.durationNanos("since");
        if (!isJson()) {
            String start = Humanize.localTime(session.now().minusNanos(sinceNanos), session.zone());
            session.printLine("Listening for Events in stream " + stream + (sinceNanos > 0 ? " since " + start : ""));
        }
        OrderedPullConsumer consumer = new OrderedPullConsumer(
                session, session.jetStream(), stream, message -> onEvent(message.subject(), message.payload()));
        consumer.start();
        session.connection().await(consumer::isCaughtUp, session.timeoutMicros());
        session.runUntilInterrupted(consumer::restart);
    }

    private List<EventSource> sources() throws CommandException {
        boolean all = args.isTrue("all");
        List<String> subjects = args.strings("subjects");
        if (!hasExplicitSources() && !args.isTrue("srv-advisory")) {
            throw CommandException.of("no events were chosen");
        }
        List<EventSource> sources = new ArrayList<>();
        if (all || args.isTrue("js-advisory")) {
            sources.add(new EventSource("Advisories", withEventPrefix(".ADVISORY.>")));
        }
        if (all || args.isTrue("js-metric")) {
            sources.add(new EventSource("Metrics", withEventPrefix(".METRIC.>")));
        }
        if (all || args.isTrue("srv-advisory")) {
            sources.add(new EventSource("Client Connection events", "$SYS.ACCOUNT.*.CONNECT"));
            sources.add(new EventSource("Client Disconnection events", "$SYS.ACCOUNT.*.DISCONNECT"));
            sources.add(new EventSource("Authentication Errors events", "$SYS.SERVER.*.CLIENT.AUTH.ERR"));
        }
        subjects.forEach(subject -> sources.add(new EventSource("advisories", subject)));
        return sources;
    }

    private String withEventPrefix(String subject) {
        String prefix = args.string("js-event-prefix");
        return (prefix.isEmpty() ? DEFAULT_EVENT_PREFIX : prefix) + subject;
    }

    private void subscribe(EventSource source) throws CommandException {
        if (!isJson()) {
            session.printLine("Listening for " + source.name() + " on " + source.subject());
        }
        session.connection().subscribe(source.subject(), "", message -> onEvent(message.subject(), message.payload()));
    }

    private boolean isJson() {
        return args.isTrue("json") || args.isTrue("cloudevent");
    }

    private void onEvent(String subject, Payload payload) {
        String text = payload.text();
        if (!filter.matcher(text.toUpperCase(Locale.ROOT)).find()) {
            return;
        }
        if (args.isTrue("json") && !args.isTrue("cloudevent")) {
            session.printLine(text);
            return;
        }
        Optional<String> rendered;
        try {
            EventMessage event = EventMessage.read(payload);
            rendered = args.isTrue("cloudevent")
                    ? toCloudEvent(event, text)
                    : args.isTrue("short") ? EventFormatter.formatShort(event) : EventFormatter.formatLong(event);
        } catch (JsonException e) {
            rendered = Optional.empty();
        }
        session.printLine(rendered.orElse("Event error: unknown event schema on subject " + subject + "\n\n" + INDENT
                + text.replace("\n", "\n" + INDENT)));
    }

    /**
     * Wraps an event in a CloudEvents 1.0 envelope whose attributes are derived from the schema name, such as
     * {@code io.nats.jetstream.advisory.v1.nak}. Drops the replica fields that the real CLI does not decode.
     */
    private static Optional<String> toCloudEvent(EventMessage event, String text) {
        String[] typeSegments = event.type().split("\\.");
        if (typeSegments.length < 6) {
            return Optional.empty();
        }
        String schema = String.join("/", List.of(typeSegments).subList(2, typeSegments.length));
        String data = text.replaceAll(",\"offline\":true(,\"active\":)", "$1")
                .replaceAll("(,\"active\":\\d+)(,\"lag\":\\d+)?(,\"peer\":\"\\w+\")", "$1");
        return Optional.of(GoText.indent("{\"type\":\"" + event.type() + "\",\"time\":\"" + event.string("timestamp")
                + "\",\"id\":\""
                + event.id()
                + "\",\"source\":\"urn:nats:" + typeSegments[2] + "\",\"dataschema\":\"" + SCHEMA_BASE_URL + schema
                + ".json\",\"specversion\":\"1.0\",\"subject\":\"" + typeSegments[3] + "\",\"data\":" + data + "}"));
    }
}
