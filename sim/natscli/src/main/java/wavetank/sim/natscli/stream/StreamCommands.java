package wavetank.sim.natscli.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.common.UnsimulatedCommands;

/** Command definitions (names, flags and help) of {@code nats stream}. */
public final class StreamCommands {
    private static final String FIND_HELP =
            """
            Expression format:

            Using the --expression flag arbitrary complex matching can be done across any state field(s) from the stream information.

            Use this when trying to match on fields we don't specifically support or to perform complex boolean matches.

            We use the expr language to perform matching, see https://expr.medv.io/docs/Language-Definition for detail about the \
            expression language.  Expressions you enter must return a boolean value.

            The following items are available to query, all using the same values seen in JSON from Stream info:

              - config - Stream configuration
              - state - Stream state
              - info - Stream information aka state.state

            Additionally there is Info (with a capital I) that is the golang structure and with keys matching the struct keys in the server.

            Finding streams with more than 10 messages:

               nats s find --expression 'state.messages < 10'
               nats s find --expression 'Info.State.Msgs < 10'

            Finding streams in multiple clusters:

               nats s find --expression 'info.cluster.name in ["lon", "sfo"]'

            Finding streams with certain subjects configured:

               nats s find --expression '"js.in.orders_1" in config.subjects'
            """;

    private StreamCommands() {}

    /**
     * Defines {@code nats stream}. The caller supplies the {@code backup} and {@code restore} subcommands, which avoids
     * a dependency cycle between their package and this one.
     *
     * @param backup the {@code backup} subcommand
     * @param restore the {@code restore} subcommand
     */
    public static CliCommand<CliAction> command(
            Supplier<CliCommand<CliAction>> backup, Supplier<CliCommand<CliAction>> restore) {
        return CliCommand.<CliAction>named("stream", "JetStream stream management")
                .aliases("str", "st", "ms", "s")
                .flags(CliFlag.bool("all", "When listing or selecting streams show all streams including system ones")
                        .withShortName('a'))
                .lazySubcommands(() -> commands(backup.get(), restore.get()));
    }

    private static List<CliCommand<CliAction>> commands(CliCommand<CliAction> backup, CliCommand<CliAction> restore) {
        return List.of(
                add(),
                ls(),
                report(),
                find(),
                info(),
                state(),
                subjects(),
                edit(),
                rm(),
                purge(),
                copy(),
                rmm(),
                view(),
                get(),
                backup,
                restore,
                seal(),
                gaps(),
                UnsimulatedCommands.command("graph", "View a graph of stream activity"),
                cluster());
    }

    private static CliCommand<CliAction> add() {
        return CliCommand.<CliAction>named("add", "Create a new stream")
                .aliases("create", "new")
                .arguments(PositionalArgument.string("stream", "Stream name"))
                .flags(
                        CliFlag.of(ValueType.FILE, "config", "JSON file to read configuration from"),
                        CliFlag.bool("validate", "Only validates the configuration against the official Schema"),
                        CliFlag.string("output", "Save configuration instead of creating")
                                .withPlaceholder("FILE"))
                .flags(configFlags(false))
                .flags(CliFlag.bool("defaults", "Accept default values for all prompts"))
                .action(StreamAddAction::run);
    }

    private static CliCommand<CliAction> ls() {
        return CliCommand.<CliAction>named("ls", "List all known streams")
                .aliases("list", "l")
                .flags(
                        CliFlag.string("subject", "Limit the list to streams with matching subjects"),
                        CliFlag.bool("names", "Show just the stream names").withShortName('n'),
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'))
                .action(StreamInfoActions::ls);
    }

    private static CliCommand<CliAction> report() {
        return CliCommand.<CliAction>named("report", "Reports on stream statistics")
                .flags(
                        CliFlag.string("subject", "Limit the report to streams with matching subjects"),
                        CliFlag.string("cluster", "Limit report to streams within a specific cluster"),
                        CliFlag.bool("consumers", "Sort by number of Consumers").withShortName('o'),
                        CliFlag.bool("messages", "Sort by number of Messages").withShortName('m'),
                        CliFlag.bool("name", "Sort by stream name").withShortName('n'),
                        CliFlag.bool("storage", "Sort by Storage type").withShortName('t'),
                        CliFlag.bool("raw", "Show un-formatted numbers").withShortName('r'),
                        CliFlag.string("dot", "Produce a GraphViz graph of replication topology"),
                        CliFlag.bool("leaders", "Show details about cluster leaders")
                                .withShortName('l'))
                .action(StreamInfoActions::report);
    }

    private static CliCommand<CliAction> info() {
        return CliCommand.<CliAction>named("info", "Stream information")
                .aliases("nfo", "i")
                .arguments(PositionalArgument.string("stream", "Stream to retrieve information for"))
                .flags(
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'),
                        CliFlag.bool("state", "Shows only the stream state"),
                        CliFlag.bool("no-select", "Do not select streams from a list"))
                .action(StreamInfoActions::info);
    }

    private static CliCommand<CliAction> state() {
        return CliCommand.<CliAction>named("state", "Stream state")
                .arguments(PositionalArgument.string("stream", "Stream to retrieve state information for"))
                .flags(
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'),
                        CliFlag.bool("no-select", "Do not select streams from a list"))
                .action(StreamInfoActions::state);
    }

    private static CliCommand<CliAction> edit() {
        return CliCommand.<CliAction>named("edit", "Edits an existing stream")
                .aliases("update")
                .arguments(PositionalArgument.string("stream", "Stream to retrieve edit"))
                .flags(
                        CliFlag.of(ValueType.FILE, "config", "JSON file to read configuration from"),
                        CliFlag.bool("force", "Force edit without prompting").withShortName('f'),
                        CliFlag.negatable("interactive", "Edit the configuring using your editor")
                                .withShortName('i'),
                        CliFlag.bool("dry-run", "Only shows differences, do not edit the stream"))
                .flags(configFlags(true))
                .action(StreamEditAction::run);
    }

    private static CliCommand<CliAction> rm() {
        return CliCommand.<CliAction>named("rm", "Removes a stream")
                .aliases("delete", "del")
                .arguments(PositionalArgument.string("stream", "Stream name"))
                .flags(CliFlag.bool("force", "Force removal without prompting").withShortName('f'))
                .action(StreamDeleteActions::rm);
    }

    private static CliCommand<CliAction> purge() {
        return CliCommand.<CliAction>named("purge", "Bulk removes messages from a stream")
                .arguments(PositionalArgument.string("stream", "Stream name"))
                .flags(
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'),
                        CliFlag.bool("force", "Force removal without prompting").withShortName('f'),
                        CliFlag.string("subject", "Limits the purge to a specific subject")
                                .withPlaceholder("SUBJECT"),
                        CliFlag.of(ValueType.UINT64, "seq", "Purge up to but not including a specific message sequence")
                                .withPlaceholder("SEQUENCE"),
                        CliFlag.of(ValueType.UINT64, "keep", "Keeps a certain number of messages after the purge")
                                .withPlaceholder("MESSAGES"))
                .action(StreamDeleteActions::purge);
    }

    private static CliCommand<CliAction> rmm() {
        return CliCommand.<CliAction>named("rmm", "Securely removes an individual message from a stream")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.string("id", "Message Sequence to remove"))
                .flags(CliFlag.bool("force", "Force removal without prompting").withShortName('f'))
                .action(StreamMessageActions::rmm);
    }

    private static CliCommand<CliAction> get() {
        return CliCommand.<CliAction>named("get", "Retrieves a specific message from a Stream")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.string("id", "Message Sequence to retrieve"))
                .flags(
                        CliFlag.string("last-for", "Retrieves the message for a specific subject")
                                .withShortName('S')
                                .withPlaceholder("SUBJECT"),
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'),
                        CliFlag.string(
                                "translate",
                                "Translate the message data by running it through the given command before output"))
                .action(StreamMessageActions::get);
    }

    private static CliCommand<CliAction> subjects() {
        return CliCommand.<CliAction>named("subjects", "Query subjects held in a stream")
                .aliases("subj")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.string("filter", "Limit the subjects to those matching a filter"))
                .flags(
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'),
                        CliFlag.choice(
                                        "sort",
                                        "Adjusts the sorting order (name, messages)",
                                        "name",
                                        "subjects",
                                        "messages",
                                        "count")
                                .withDefault("messages"),
                        CliFlag.bool("reverse", "Reverse sort servers").withShortName('R'),
                        CliFlag.negatable("names", "List only subject names"))
                .action(StreamSearchActions::subjects);
    }

    private static CliCommand<CliAction> gaps() {
        return CliCommand.<CliAction>named(
                        "gaps", "Detect gaps in the stream content that would be reported as deleted messages")
                .arguments(PositionalArgument.string("stream", "Stream to act on"))
                .flags(
                        CliFlag.bool("force", "Act without prompting").withShortName('f'),
                        CliFlag.negatable("progress", "Enable progress bar").withDefault("true"),
                        CliFlag.bool("json", "Show detected gaps in JSON format"))
                .action(StreamSearchActions::gaps);
    }

    private static CliCommand<CliAction> copy() {
        return CliCommand.<CliAction>named(
                        "copy", "Creates a new stream based on the configuration of another, does not copy data")
                .aliases("cp")
                .arguments(
                        PositionalArgument.string("source", "Source stream to copy")
                                .asRequired(),
                        PositionalArgument.string("destination", "New stream to create")
                                .asRequired())
                .flags(configFlags(false))
                .action(StreamCopyActions::copy);
    }

    private static CliCommand<CliAction> seal() {
        return CliCommand.<CliAction>named("seal", "Seals a stream preventing further updates")
                .arguments(PositionalArgument.string("stream", "The name of the stream to seal")
                        .asRequired())
                .flags(CliFlag.bool("force", "Force sealing without prompting").withShortName('f'))
                .action(StreamCopyActions::seal);
    }

    private static CliCommand<CliAction> view() {
        return CliCommand.<CliAction>named("view", "View messages in a stream")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.of(ValueType.INT, "size", "Page size <= 25"))
                .flags(
                        CliFlag.of(ValueType.INT, "id", "Start at a specific message Sequence"),
                        CliFlag.of(
                                ValueType.DURATION,
                                "since",
                                "Delivers messages received since a duration like 1d3h5m2s"),
                        CliFlag.bool("raw", "Show the raw data received"),
                        CliFlag.string(
                                "translate",
                                "Translate the message data by running it through the given command before output"),
                        CliFlag.string("subject", "Filter the stream using a subject"))
                .action(StreamPager::run);
    }

    private static CliCommand<CliAction> cluster() {
        return CliCommand.<CliAction>named("cluster", "Manages a clustered stream")
                .aliases("c")
                .subcommand(clusterStepDown())
                .subcommand(clusterBalance())
                .subcommand(clusterPeerRemove());
    }

    private static CliCommand<CliAction> clusterStepDown() {
        return CliCommand.<CliAction>named(
                        "step-down", "Force a new leader election by standing down the current leader")
                .aliases("stepdown", "sd", "elect", "down", "d")
                .arguments(PositionalArgument.string("stream", "Stream to act on"))
                .flags(
                        CliFlag.string("preferred", "Prefer placing the leader on a specific host"),
                        CliFlag.bool("force", "Force leader step down ignoring current leader")
                                .withShortName('f'))
                .action(StreamClusterActions::stepDown);
    }

    private static CliCommand<CliAction> clusterBalance() {
        return CliCommand.<CliAction>named("balance", "Balance stream leaders")
                .flags(filterFlags(
                        "Balance",
                        "Filters streams by those with interest matching a subject or wildcard and balances them"))
                .flags(
                        invertFlag(),
                        CliFlag.string("expression", "Balance matching streams using an expression language"))
                .action(StreamBalanceAction::run);
    }

    private static CliCommand<CliAction> find() {
        return CliCommand.<CliAction>named("find", "Finds streams matching certain criteria")
                .aliases("query")
                .longHelp(FIND_HELP)
                .flags(filterFlags("Display", "Filters streams by those with interest matching a subject or wildcard"))
                .flags(
                        CliFlag.bool("names", "Show just the stream names").withShortName('n'),
                        invertFlag(),
                        CliFlag.string("expression", "Match streams using an expression language"),
                        CliFlag.of(
                                ValueType.INT, "api-level", "Match streams that support at least the given api level"))
                .action(StreamSearchActions::find);
    }

    private static CliFlag invertFlag() {
        return CliFlag.negatable("invert", "Invert the check - before becomes after, with becomes without");
    }

    /**
     * Returns the flags that filter streams.
     *
     * @param verb first word of each help text
     * @param subjectHelp help text of {@code --subject}
     */
    private static List<CliFlag> filterFlags(String verb, String subjectHelp) {
        return List.of(
                CliFlag.string("server-name", verb + " streams present on a regular expression matched server"),
                CliFlag.string("cluster", verb + " streams present on a regular expression matched cluster"),
                CliFlag.bool("empty", verb + " streams with no messages"),
                CliFlag.string("idle", verb + " streams with no new messages or consumer deliveries for a period")
                        .withPlaceholder("DURATION"),
                CliFlag.string("created", verb + " streams created longer ago than duration")
                        .withPlaceholder("DURATION"),
                CliFlag.of(ValueType.INT, "consumers", verb + " streams with fewer consumers than threshold")
                        .withDefault("-1")
                        .withPlaceholder("THRESHOLD"),
                CliFlag.string("subject", subjectHelp),
                CliFlag.of(ValueType.INT, "replicas", verb + " streams with fewer or equal replicas than the value"),
                CliFlag.bool("sourced", verb + " that sources data from other streams"),
                CliFlag.bool("mirrored", verb + " that mirrors data from other streams"),
                CliFlag.string("leader", verb + " only clustered streams with a specific leader")
                        .withPlaceholder("SERVER"));
    }

    private static CliCommand<CliAction> clusterPeerRemove() {
        return CliCommand.<CliAction>named("peer-remove", "Removes a peer from the stream cluster")
                .aliases("pr")
                .arguments(
                        PositionalArgument.string("stream", "The stream to act on"),
                        PositionalArgument.string("peer", "The name of the peer to remove"))
                .flags(CliFlag.bool("force", "Force sealing without prompting").withShortName('f'))
                .action(StreamClusterActions::peerRemove);
    }

    /** Returns the stream configuration flags, some of which exist only for creating or only for editing. */
    private static List<CliFlag> configFlags(boolean edit) {
        List<CliFlag> flags = new ArrayList<>();
        flags.add(CliFlag.string("subjects", "Subjects that are consumed by the stream")
                .asRepeatable());
        flags.add(CliFlag.string("description", "Sets a contextual description for the stream"));
        if (!edit) {
            flags.add(CliFlag.choice("storage", "Storage backend to use (file, memory)", "file", "f", "memory", "m"));
        }
        flags.add(CliFlag.choice("compression", "Compression algorithm to use (file storage only)", "none", "s2"));
        flags.add(CliFlag.of(ValueType.INT64, "replicas", "When clustered, how many replicas of the data to create"));
        flags.add(CliFlag.string("tag", "Place the stream on servers that has specific tags (pass multiple times)")
                .asRepeatable());
        flags.add(CliFlag.string("tags", "Backward compatibility only, use --tag")
                .asRepeatable()
                .asHidden());
        flags.add(CliFlag.string("cluster", "Place the stream on a specific cluster"));
        flags.add(CliFlag.negatable("ack", "Acknowledge publishes").withDefault("true"));
        flags.add(CliFlag.choice(
                "retention",
                "Defines a retention policy (limits, interest, work)",
                "limits",
                "interest",
                "workq",
                "work"));
        flags.add(CliFlag.choice("discard", "Defines the discard policy (new, old)", "new", "old"));
        flags.add(CliFlag.negatable(
                "discard-per-subject", "Sets the 'new' discard policy and applies it to every subject in the stream"));
        if (!edit) {
            flags.add(CliFlag.of(ValueType.UINT64, "first-sequence", "Sets the starting sequence"));
        }
        flags.add(CliFlag.string("max-age", "Maximum age of messages to keep").withDefault(""));
        flags.add(CliFlag.string("max-bytes", "Maximum bytes to keep").withPlaceholder("BYTES"));
        flags.add(CliFlag.of(ValueType.INT, "max-consumers", "Maximum number of consumers to allow")
                .withDefault("-1"));
        flags.add(CliFlag.string("max-msg-size", "Maximum size any 1 message may be")
                .withPlaceholder("BYTES"));
        flags.add(CliFlag.of(ValueType.INT64, "max-msgs", "Maximum amount of messages to keep")
                .withDefault("0"));
        flags.add(CliFlag.of(ValueType.INT64, "max-msgs-per-subject", "Maximum amount of messages to keep per subject")
                .withDefault("0"));
        flags.add(CliFlag.string("dupe-window", "Duration of the duplicate message tracking window")
                .withDefault(""));
        flags.add(CliFlag.string("mirror", "Completely mirror another stream"));
        if (edit) {
            flags.add(CliFlag.bool("no-mirror", "Removes current mirror configuration"));
        }
        flags.add(CliFlag.string("source", "Source data from other streams, merging into this one")
                .withPlaceholder("STREAM")
                .asRepeatable());
        flags.add(CliFlag.negatable("allow-batch", "Allow atomic batch publishing"));
        flags.add(CliFlag.negatable("allow-fast", "Allow fast batch publishing"));
        flags.add(CliFlag.bool("allow-counter", "Configures the stream as a distributed counter"));
        flags.add(CliFlag.negatable(
                "allow-rollup", "Allows roll-ups to be done by publishing messages with special headers"));
        flags.add(CliFlag.negatable("deny-delete", "Deny messages from being deleted via the API"));
        flags.add(CliFlag.negatable("deny-purge", "Deny entire stream or subject purges via the API"));
        flags.add(CliFlag.negatable("allow-direct", "Allows fast, direct, access to stream data via the direct get API")
                .withDefault("true"));
        flags.add(CliFlag.negatable(
                "allow-mirror-direct", "Allows fast, direct, access to stream data via the direct get API on mirrors"));
        flags.add(CliFlag.bool("allow-msg-ttl", "Allows per-message TTL handling"));
        flags.add(CliFlag.negatable("allow-schedules", "Allows message schedules"));
        flags.add(CliFlag.of(
                        ValueType.DURATION,
                        "subject-del-markers-ttl",
                        "How long delete markers should persist in the stream")
                .withPlaceholder("DURATION"));
        flags.add(CliFlag.string("transform-source", "Stream subject transform source")
                .withPlaceholder("SOURCE"));
        flags.add(CliFlag.string("transform-destination", "Stream subject transform destination")
                .withPlaceholder("DEST"));
        if (edit) {
            flags.add(CliFlag.bool("no-transform", "Removes current subject transform configuration"));
        }
        flags.add(CliFlag.of(ValueType.KEY_VALUE, "metadata", "Adds metadata to the stream")
                .withPlaceholder("META"));
        flags.add(CliFlag.string("republish-source", "Republish messages to --republish-destination")
                .withPlaceholder("SOURCE"));
        flags.add(CliFlag.string("republish-destination", "Republish destination for messages in --republish-source")
                .withPlaceholder("DEST"));
        flags.add(CliFlag.bool("republish-headers", "Republish only message headers, no bodies"));
        if (!edit) {
            flags.add(CliFlag.of(
                            ValueType.DURATION,
                            "limit-consumer-inactive",
                            "The maximum Consumer inactive threshold the stream allows")
                    .withPlaceholder("THRESHOLD"));
            flags.add(CliFlag.of(
                            ValueType.INT,
                            "limit-consumer-max-pending",
                            "The maximum Consumer Ack Pending the stream Allows")
                    .withPlaceholder("PENDING"));
            flags.add(CliFlag.choice("persist-mode", "Configures the persistence mode", "default", "async"));
        }
        if (edit) {
            flags.add(CliFlag.bool("no-republish", "Removes current republish configuration"));
        }
        flags.add(CliFlag.bool("json", "Produce JSON output").withShortName('j'));
        return flags;
    }
}
