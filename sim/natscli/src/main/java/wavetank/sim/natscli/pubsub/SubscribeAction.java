package wavetank.sim.natscli.pubsub;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.client.NatsGoClient;

/** Command definition and flag validation of {@code subscribe}. {@link CliSubscription} receives the messages. */
public final class SubscribeAction {
    private static final String HELP =
            """
            Jetstream will be activated when related options like --stream, --durable, direct or --ack are supplied.

               E.g. nats sub <subject that is bound to a stream> --all

            Uses an ephemeral consumer without ack by default.

            For specific consumer options please pre-create a consumer using 'nats consumer add'.app.

               E.g. when explicit acknowledgement is required.

            Use nats stream view <stream> for inspecting messages.
            """;

    /** Flags that make the command read from a stream. */
    private static final List<String> STREAM_FLAGS =
            List.of("start-sequence", "durable", "all", "new", "last", "since", "last-per-subject", "stream", "direct");

    private SubscribeAction() {}

    public static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("subscribe", "Generic subscription client")
                .aliases("sub")
                .longHelp(HELP)
                .arguments(PositionalArgument.string("subjects", "Subjects to subscribe to")
                        .asVariadic())
                .flags(
                        CliFlag.string("queue", "Subscribe to a named queue group"),
                        CliFlag.string("durable", "Use a durable consumer (requires JetStream)"),
                        CliFlag.bool("raw", "Show the raw data received").withShortName('r'),
                        CliFlag.string(
                                "translate",
                                "Translate the message data by running it through the given command before output"),
                        CliFlag.negatable("ack", "Acknowledge JetStream message that have the correct metadata"),
                        CliFlag.bool("match-replies", "Match replies to requests"),
                        CliFlag.bool("inbox", "Subscribes to a generated inbox").withShortName('i'),
                        CliFlag.of(ValueType.UINT32, "count", "Quit after receiving this many messages"),
                        CliFlag.string(
                                        "dump",
                                        "Dump received messages to files, 1 file per message. Specify - for null"
                                                + " terminated STDOUT for use with xargs -0")
                                .withPlaceholder("DIRECTORY"),
                        CliFlag.bool("headers-only", "Do not render any data, shows only headers"),
                        CliFlag.bool("subjects-only", "Prints only the messages' subjects"))
                .flags(streamFlags())
                .flags(
                        CliFlag.string(
                                        "ignore-subject",
                                        "Subjects for which corresponding messages will be ignored and therefore not"
                                                + " shown in the output")
                                .withShortName('I')
                                .withPlaceholder("SUBJECT")
                                .asRepeatable(),
                        CliFlag.of(
                                ValueType.DURATION,
                                "wait",
                                "Unsubscribe after this amount of time without any traffic"),
                        CliFlag.bool(
                                "report-subjects",
                                "Subscribes to subject patterns and builds a de-duplicated report of active subjects"
                                        + " receiving data"),
                        CliFlag.bool(
                                "report-subscriptions",
                                "Subscribes to subject patterns and builds a de-duplicated report of active"
                                        + " subscriptions receiving data"),
                        CliFlag.of(
                                        ValueType.INT,
                                        "report-top",
                                        "Number of subjects to show when doing 'report-subjects'")
                                .withDefault("10"),
                        CliFlag.bool("timestamp", "Show timestamps in output").withShortName('t'),
                        CliFlag.bool("delta-time", "Show time since start in output")
                                .withShortName('d'),
                        CliFlag.bool("graph", "Graph the rate of messages received"),
                        CliFlag.bool(
                                "direct",
                                "Subscribe using batched direct gets instead of a durable consumer (requires"
                                        + " JetStream)"))
                .action(SubscribeAction::run);
    }

    private static CliFlag[] streamFlags() {
        return new CliFlag[] {
            CliFlag.of(ValueType.UINT64, "start-sequence", "Starts at a specific Stream sequence (requires JetStream)")
                    .withPlaceholder("SEQUENCE"),
            CliFlag.bool("all", "Delivers all messages found in the Stream (requires JetStream)"),
            CliFlag.bool("new", "Delivers only future messages (requires JetStream)"),
            CliFlag.bool("last", "Delivers the most recent and all future messages (requires JetStream)"),
            CliFlag.string("since", "Delivers messages received since a duration like 1d3h5m2s(requires JetStream)")
                    .withPlaceholder("DURATION"),
            CliFlag.bool(
                    "last-per-subject",
                    "Deliver the most recent messages for each subject in the Stream (requires JetStream)"),
            CliFlag.bool("terminate-at-end", "Stops consuming messages from JetStream once all messages were received")
                    .withShortName('T'),
            CliFlag.string("stream", "Subscribe to a specific stream (required JetStream)")
                    .withPlaceholder("STREAM")
        };
    }

    static int run(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        if (!args.hasArgument("subjects") && args.string("stream").isEmpty() && !args.isTrue("inbox")) {
            session.printLine("No subjects or --stream flag provided.");
            throw CommandException.usageError("required argument");
        }
        session.connection();
        SubscribeOptions options = parseOptions(session);
        CliSubscription subscription = new CliSubscription(session, options);
        if (options.stream().isEmpty() || args.isTrue("graph")) {
            subscription.subscribeToSubjects();
        } else {
            subscription.subscribeToStream();
        }
        return 0;
    }

    /**
     * The validated options.
     *
     * @param stream the stream to read; empty for a core NATS subscription
     * @param direct whether to use direct gets instead of a consumer
     */
    record SubscribeOptions(List<String> subjects, Optional<StreamInfo> stream, boolean direct) {
        /** Returns the subject filter for the stream, or an empty string. */
        String filter() {
            return subjects.isEmpty() ? "" : subjects.get(0);
        }
    }

    private static SubscribeOptions parseOptions(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        boolean readsStream = STREAM_FLAGS.stream().anyMatch(args::isExplicit);
        List<String> subjects =
                args.hasArgument("subjects") ? List.of(args.argument("subjects").split(" ")) : List.of();
        if (!subjects.isEmpty() && args.isExplicit("durable")) {
            throw CommandException.of("cannot specify both subjects and a durable consumer");
        }
        if (subjects.isEmpty() && args.isTrue("inbox")) {
            subjects = List.of(session.newInbox());
        } else if (subjects.size() > 1 && readsStream) {
            throw CommandException.of("streams subscribe support only 1 subject");
        }
        rejectConflictingFlags(args, readsStream);
        String directory = args.string("dump");
        if (!directory.isEmpty() && !directory.equals("-")) {
            try {
                session.files().createDirectories(directory);
            } catch (IOException e) {
                throw CommandException.of("mkdir " + directory + ": " + e.getMessage());
            }
        }
        return readsStream ? streamOptions(session, subjects) : new SubscribeOptions(subjects, Optional.empty(), false);
    }

    /** Fails if the flags conflict. */
    private static void rejectConflictingFlags(ParsedArgs args, boolean readsStream) throws CommandException {
        if (args.isTrue("terminate-at-end") && !readsStream) {
            throw CommandException.of("--terminate-at-end is only supported for JetStream subscriptions");
        }
        if (args.isTrue("inbox") && readsStream) {
            throw CommandException.of("generating inboxes is not compatible with JetStream subscriptions");
        }
        if (!args.string("queue").isEmpty() && readsStream) {
            throw CommandException.of("queue group subscriptions are not supported with JetStream");
        }
        if (args.string("dump").equals("-") && args.isTrue("inbox")) {
            throw CommandException.of(
                    "generating inboxes is not compatible with dumping to stdout using null terminated strings");
        }
        if (args.isTrue("report-subjects") && args.number("report-top") == 0) {
            throw CommandException.of("subject count must be at least one");
        }
        if (args.isTrue("timestamp") && args.isTrue("delta-time")) {
            throw CommandException.of("timestamp and delta-time flags are mutually exclusive");
        }
    }

    private static SubscribeOptions streamOptions(CliSession session, List<String> subjects) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = new JsmClient(session);
        NatsGoClient natsGo = new NatsGoClient(session, api);
        String name = args.string("stream");
        if (name.isEmpty()) {
            name = natsGo.findStreamBySubject(subjects.get(0))
                    .orElseThrow(() -> CommandException.of("no stream found with subject: " + subjects.get(0)));
        }
        StreamInfo stream = natsGo.streamInfo(name);
        boolean durable = !args.string("durable").isEmpty();
        if (args.isTrue("direct") && durable) {
            throw CommandException.of("cannot use direct get when a durable name is supplied");
        }
        boolean direct = !durable && (args.isTrue("direct") || stream.config().retention() != Retention.LIMITS);
        if (direct && !stream.config().allowDirect()) {
            throw CommandException.of("cannot enable direct gets: allow_direct is not set to true for stream " + name);
        }
        if (direct && api.accountInfo().api().level() < 1) {
            throw CommandException.of("subscribing using direct get requires NATS Server 2.11");
        }
        if (args.isTrue("match-replies")) {
            throw CommandException.of("cannot enable --match-replies for JetStream streams");
        }
        return new SubscribeOptions(subjects, Optional.of(stream), direct);
    }
}
