package wavetank.sim.natscli.pubsub;

import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;

/** Command definitions (names, flags and help) of {@code nats publish} and {@code nats request}. */
public final class PublishCommands {
    private PublishCommands() {}

    private static final String TEMPLATES_HELP =
            """
            Body and Header values of the messages may use Go templates to
            create unique messages.

               nats COMMAND test --count 10 "Message {{Count}} @ {{Time}}"

            Multiple messages with random strings between 10 and 100 long:

               nats COMMAND test --count 10 "Message {{Count}}: {{ Random 10 100 }}"

            Available template functions are:

               Count            the message number
               TimeStamp        RFC3339 format current time
               Unix             seconds since 1970 in UTC
               UnixNano         nano seconds since 1970 in UTC
               Time             the current time
               ID               an unique ID
               Random(min, max) random string at least min long, at most max
            """;

    public static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("publish", "Generic data publish utility")
                .aliases("pub")
                .longHelp(TEMPLATES_HELP.replace("COMMAND", "pub"))
                .arguments(
                        PositionalArgument.string("subject", "Subject to publish to")
                                .asRequired(),
                        PositionalArgument.string("body", "Message body"))
                .flags(
                        CliFlag.string("reply", "Sets a custom reply to subject")
                                .withPlaceholder("SUBJECT"),
                        header().withPlaceholder("K:V"),
                        CliFlag.bool("atomic", "Atomic batch publish to JetStream (implies --jetstream)"),
                        count(),
                        forceStdin(),
                        CliFlag.bool("jetstream", "Publish messages to JetStream")
                                .withShortName('J'),
                        CliFlag.bool("quiet", "Show just the output received").withShortName('q'),
                        CliFlag.of(
                                        ValueType.DURATION,
                                        "schedule-after",
                                        "Schedule the message after a certain duration (implies --jetstream)")
                                .withPlaceholder("DURATION"),
                        CliFlag.string(
                                        "schedule-at",
                                        "Schedule the message at a certain RFC3339 time (implies --jetstream)")
                                .withPlaceholder("TIME"),
                        CliFlag.string("schedule-cron", "Cron definition for a scheduled message (implies --jetstream)")
                                .withPlaceholder("CRON"),
                        CliFlag.string(
                                        "schedule-dest",
                                        "Subject the message will publish to when the schedule fires (implies --jetstream)")
                                .withPlaceholder("SUBJECT"),
                        CliFlag.of(
                                        ValueType.DURATION,
                                        "schedule-every",
                                        "Schedules the message every interval (implies --jetstream)")
                                .withPlaceholder("DURATION"),
                        CliFlag.string(
                                        "schedule-source",
                                        "Reads a specific subject when scheduling (implies --jetstream)")
                                .withPlaceholder("SUBJECT"),
                        CliFlag.of(
                                        ValueType.DURATION,
                                        "schedule-ttl",
                                        "How long generated messages should live in the stream")
                                .withPlaceholder("DURATION"),
                        sendOn(),
                        CliFlag.of(
                                ValueType.DURATION,
                                "sleep",
                                "When publishing multiple messages, sleep between publishes"),
                        templates())
                .action(PublishAction::run);
    }

    public static CliCommand<CliAction> request() {
        return CliCommand.<CliAction>named("request", "Generic request-reply request utility")
                .aliases("req")
                .longHelp(TEMPLATES_HELP.replace("COMMAND", "request"))
                .arguments(
                        PositionalArgument.string("subject", "Subject to subscribe to")
                                .asRequired(),
                        PositionalArgument.string("body", "Message body"))
                .flags(
                        CliFlag.bool("raw", "Show just the output received").withShortName('r'),
                        header(),
                        count(),
                        CliFlag.of(
                                        ValueType.INT,
                                        "replies",
                                        "Wait for multiple replies from services. 0 waits until timeout")
                                .withDefault("1"),
                        CliFlag.of(
                                        ValueType.DURATION,
                                        "reply-timeout",
                                        "Maximum time between replies when waiting for more than one")
                                .withDefault("300ms"),
                        CliFlag.bool("wait-for-empty", "Wait for multiple replies until a empty message is received"),
                        CliFlag.string(
                                "translate",
                                "Translate the message data by running it through the given command before output"),
                        forceStdin(),
                        sendOn(),
                        templates())
                .action(RequestAction::run);
    }

    // ---- shared flags

    private static CliFlag header() {
        return CliFlag.string("header", "Adds headers to the message using K:V format")
                .withShortName('H')
                .asRepeatable();
    }

    private static CliFlag count() {
        return CliFlag.of(ValueType.INT, "count", "Publish multiple messages").withDefault("1");
    }

    private static CliFlag forceStdin() {
        return CliFlag.bool("force-stdin", "Force reading from stdin");
    }

    private static CliFlag sendOn() {
        return CliFlag.choice("send-on", "When to send data from stdin: 'eof' (default) or 'newline'", "newline", "eof")
                .withDefault("eof");
    }

    private static CliFlag templates() {
        return CliFlag.negatable(
                        "templates", "Enables template functions in the body and subject (does not affect headers)")
                .withDefault("true");
    }
}
