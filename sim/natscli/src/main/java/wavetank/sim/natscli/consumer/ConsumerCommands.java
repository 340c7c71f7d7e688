package wavetank.sim.natscli.consumer;

import java.util.List;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.common.UnsimulatedCommands;

/** Command definitions (names, flags and help) of {@code nats consumer}. */
public final class ConsumerCommands {
    /** Flags of {@code consumer add} that {@code consumer edit} also accepts. */
    private static final List<String> EDITABLE_FLAGS = List.of(
            "backoff",
            "backoff-steps",
            "backoff-min",
            "backoff-max",
            "description",
            "filter",
            "headers-only",
            "max-deliver",
            "max-pending",
            "max-pull-batch",
            "max-pull-expire",
            "max-pull-bytes",
            "sample",
            "target",
            "wait",
            "inactive-threshold",
            "replicas",
            "metadata");

    /** Flags of {@code consumer add} that {@code consumer copy} does not accept. */
    private static final List<String> ADD_ONLY_FLAGS = List.of("config", "validate", "output", "defaults");

    private ConsumerCommands() {}

    public static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("consumer", "JetStream consumer management")
                .aliases("con", "obs", "c")
                .flags(CliFlag.bool("all", "Operate on all streams including system ones")
                        .withShortName('a'))
                .lazySubcommands(ConsumerCommands::commands);
    }

    private static List<CliCommand<CliAction>> commands() {
        return List.of(
                add(),
                edit(),
                ls(),
                find(),
                info(),
                state(),
                rm(),
                reset(),
                copy(),
                next(),
                UnsimulatedCommands.command("sub", "Retrieves messages from consumers")
                        .hide(),
                UnsimulatedCommands.command("graph", "View a graph of consumer activity"),
                pause(),
                unpin(),
                resume(),
                report(),
                cluster());
    }

    private static CliCommand<CliAction> add() {
        return CliCommand.<CliAction>named("add", "Creates a new consumer")
                .aliases("create", "new")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.string("consumer", "Consumer name"))
                .flags(configFlags())
                .action(ConsumerAddAction::run);
    }

    private static CliCommand<CliAction> ls() {
        return CliCommand.<CliAction>named("ls", "List known consumers")
                .aliases("list")
                .arguments(PositionalArgument.string("stream", "Stream name"))
                .flags(
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'),
                        CliFlag.bool("names", "Show just the consumer names").withShortName('n'),
                        CliFlag.bool("no-select", "Do not select consumers from a list"))
                .action(ConsumerInfoActions::ls);
    }

    private static CliCommand<CliAction> info() {
        return CliCommand.<CliAction>named("info", "Consumer information")
                .aliases("nfo")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.string("consumer", "Consumer name"))
                .flags(
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'),
                        CliFlag.bool("no-select", "Do not select consumers from a list"))
                .action(ConsumerInfoActions::info);
    }

    private static CliCommand<CliAction> state() {
        return CliCommand.<CliAction>named("state", "Consumer state")
                .arguments(
                        PositionalArgument.string("stream", "Stream to retrieve state information for"),
                        PositionalArgument.string("consumer", "Consumer name"))
                .flags(
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'),
                        CliFlag.bool("no-select", "Do not select streams from a list"))
                .action(ConsumerInfoActions::state);
    }

    private static CliCommand<CliAction> rm() {
        return CliCommand.<CliAction>named("rm", "Removes a consumer")
                .aliases("delete", "del")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.string("consumer", "Consumer name"))
                .flags(CliFlag.bool("force", "Force removal without prompting").withShortName('f'))
                .action(ConsumerDeleteAction::rm);
    }

    private static CliCommand<CliAction> next() {
        return CliCommand.<CliAction>named("next", "Retrieves messages from Pull consumers without interactive prompts")
                .arguments(
                        PositionalArgument.string("stream", "Stream name").asRequired(),
                        PositionalArgument.string("consumer", "Consumer name").asRequired())
                .flags(
                        CliFlag.negatable("ack", "Acknowledge received message").withDefault("true"),
                        CliFlag.bool("nak", "Perform a Negative Acknowledgement on the message"),
                        CliFlag.bool("term", "Terms the message"),
                        CliFlag.bool("raw", "Show only the message").withShortName('r'),
                        CliFlag.of(ValueType.DURATION, "wait", "Wait up to this period to acknowledge messages"),
                        CliFlag.of(ValueType.INT, "count", "Number of messages to try to fetch from the pull consumer")
                                .withDefault("1"))
                .action(ConsumerNextAction::run);
    }

    private static CliCommand<CliAction> report() {
        return CliCommand.<CliAction>named("report", "Reports on consumer statistics")
                .arguments(PositionalArgument.string("stream", "Stream name"))
                .flags(
                        CliFlag.bool("raw", "Show un-formatted numbers").withShortName('r'),
                        CliFlag.bool("leaders", "Show details about the leaders")
                                .withShortName('l'))
                .action(ConsumerInfoActions::report);
    }

    private static CliCommand<CliAction> cluster() {
        return CliCommand.<CliAction>named("cluster", "Manages a clustered consumer")
                .aliases("c")
                .subcommand(clusterStepDown())
                .subcommand(clusterBalance());
    }

    private static CliCommand<CliAction> clusterBalance() {
        return CliCommand.<CliAction>named("balance", "Balance consumer leaders")
                .arguments(PositionalArgument.string("stream", "Stream to act on"))
                .flags(filterFlags("Balance"))
                .flags(CliFlag.string("expression", "Balance matching consumers using an expression language"))
                .action(ConsumerBalanceAction::run);
    }

    private static CliCommand<CliAction> find() {
        return CliCommand.<CliAction>named("find", "Finds consumers matching certain criteria")
                .aliases("query")
                .arguments(PositionalArgument.string("stream", "Stream name"))
                .flags(filterFlags("Display"))
                .flags(
                        CliFlag.string("expression", "Match consumers using an expression language"),
                        CliFlag.of(
                                ValueType.INT,
                                "api-level",
                                "Match consumers that support at least the given api level"))
                .action(ConsumerQuery::find);
    }

    /**
     * Returns the flags that filter consumers.
     *
     * @param verb first word of each help text
     */
    private static List<CliFlag> filterFlags(String verb) {
        String pinnedFlagVerb = verb.equals("Display") ? "Finds" : verb;
        return List.of(
                CliFlag.bool("pull", verb + " only pull based consumers"),
                CliFlag.bool("push", verb + " only push based consumers"),
                CliFlag.bool("bound", verb + " push-bound or pull consumers with waiting pulls"),
                CliFlag.of(ValueType.INT, "waiting", verb + " consumers with fewer waiting pulls"),
                CliFlag.of(ValueType.INT, "ack-pending", verb + " consumers with fewer pending acks"),
                CliFlag.of(ValueType.UINT64, "pending", verb + " consumers with fewer unprocessed messages"),
                CliFlag.string("idle", verb + " consumers with no new deliveries for a period"),
                CliFlag.string("created", verb + " consumers created longer ago than duration")
                        .withPlaceholder("DURATION"),
                CliFlag.of(ValueType.INT, "replicas", verb + " consumers with fewer or equal replicas than the value"),
                CliFlag.string("leader", verb + " only clustered streams with a specific leader")
                        .withPlaceholder("SERVER"),
                CliFlag.bool(
                        "pinned", pinnedFlagVerb + " Pinned Client priority group consumers that are fully pinned"),
                CliFlag.negatable("invert", "Invert the check - before becomes after, with becomes without"));
    }

    private static CliCommand<CliAction> edit() {
        return CliCommand.<CliAction>named("edit", "Edits the configuration of a consumer")
                .aliases("update")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.string("consumer", "Consumer name"))
                .flags(
                        CliFlag.of(ValueType.FILE, "config", "JSON file to read configuration from"),
                        CliFlag.bool("force", "Force removal without prompting").withShortName('f'),
                        CliFlag.negatable("interactive", "Edit the configuring using your editor")
                                .withShortName('i'),
                        CliFlag.bool("dry-run", "Only shows differences, do not edit the stream"))
                .flags(configFlags().stream()
                        .filter(flag -> EDITABLE_FLAGS.contains(flag.name()))
                        .toList())
                .action(ConsumerEditAction::run);
    }

    private static CliCommand<CliAction> pause() {
        return CliCommand.<CliAction>named("pause", "Pause a consumer until a later time")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.string("consumer", "Consumer name"),
                        PositionalArgument.string("until", "Pause until a specific time (eg 2026-01-01 00:00:00)")
                                .withPlaceholder("TIME"))
                .flags(CliFlag.bool("force", "Force pause without prompting").withShortName('f'))
                .action(ConsumerPauseActions::pause);
    }

    private static CliCommand<CliAction> resume() {
        return CliCommand.<CliAction>named("resume", "Resume a paused consumer")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.string("consumer", "Consumer name"))
                .flags(CliFlag.bool("force", "Force resume without prompting").withShortName('f'))
                .action(ConsumerPauseActions::resume);
    }

    private static CliCommand<CliAction> reset() {
        return CliCommand.<CliAction>named("reset", "Resets the consumer to a previous state")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.string("consumer", "Consumer name"))
                .flags(
                        CliFlag.of(ValueType.UINT64, "sequence", "Sequence to reset to"),
                        CliFlag.bool("force", "Force reset without prompting").withShortName('f'))
                .action(ConsumerResetActions::reset);
    }

    private static CliCommand<CliAction> copy() {
        return CliCommand.<CliAction>named("copy", "Creates a new consumer based on the configuration of another")
                .aliases("cp")
                .arguments(
                        PositionalArgument.string("stream", "Stream name").asRequired(),
                        PositionalArgument.string("source", "Source consumer name")
                                .asRequired(),
                        PositionalArgument.string("destination", "Destination consumer name")
                                .asRequired())
                .flags(configFlags().stream()
                        .filter(flag -> !ADD_ONLY_FLAGS.contains(flag.name()))
                        .toList())
                .action(ConsumerCopyAction::run);
    }

    private static CliCommand<CliAction> unpin() {
        return CliCommand.<CliAction>named("unpin", "Unpin the current Pinned Client from a Priority Group")
                .arguments(
                        PositionalArgument.string("stream", "Stream name"),
                        PositionalArgument.string("consumer", "Consumer name"),
                        PositionalArgument.string("group", "The group to unpin"))
                .flags(CliFlag.bool("force", "Force unpin without prompting").withShortName('f'))
                .action(ConsumerResetActions::unpin);
    }

    private static CliCommand<CliAction> clusterStepDown() {
        return CliCommand.<CliAction>named(
                        "step-down", "Force a new leader election by standing down the current leader")
                .aliases("elect", "down", "d")
                .arguments(
                        PositionalArgument.string("stream", "Stream to act on"),
                        PositionalArgument.string("consumer", "Consumer to act on"))
                .flags(
                        CliFlag.string("preferred", "Prefer placing the leader on a specific host"),
                        CliFlag.bool("force", "Force leader step down ignoring current leader")
                                .withShortName('f'))
                .action(ConsumerStepDownAction::stepDown);
    }

    private static List<CliFlag> configFlags() {
        return List.of(
                CliFlag.of(ValueType.FILE, "config", "JSON file to read configuration from"),
                CliFlag.bool("validate", "Only validates the configuration against the official Schema"),
                CliFlag.string("output", "Save configuration instead of creating")
                        .withPlaceholder("FILE"),
                CliFlag.choice(
                        "ack",
                        "Acknowledgment policy (none, all, explicit, flow_control)",
                        "none",
                        "all",
                        "explicit",
                        "flow_control"),
                CliFlag.of(ValueType.UINT64, "bps", "Restrict message delivery to a certain bit per second")
                        .withDefault("0"),
                CliFlag.choice(
                                "backoff",
                                "Creates a consumer backoff policy using a specific pre-written algorithm (none, linear)",
                                "linear",
                                "none")
                        .withPlaceholder("MODE"),
                CliFlag.of(ValueType.UINT64, "backoff-steps", "Number of steps to use when creating the backoff policy")
                        .withDefault("10"),
                CliFlag.of(ValueType.DURATION, "backoff-min", "The shortest backoff period that will be generated")
                        .withDefault("1m"),
                CliFlag.of(ValueType.DURATION, "backoff-max", "The longest backoff period that will be generated")
                        .withDefault("20m"),
                CliFlag.string("deliver", "Start policy (all, new, last, subject, 1h, msg sequence)")
                        .withPlaceholder("POLICY"),
                CliFlag.string("deliver-group", "Delivers push messages only to subscriptions matching this group")
                        .withPlaceholder("GROUP")
                        .withDefault("_unset_"),
                CliFlag.string("description", "Sets a contextual description for the consumer"),
                CliFlag.bool("ephemeral", "Create an ephemeral consumer"),
                CliFlag.string("filter", "Filter Stream by subjects")
                        .withPlaceholder("SUBJECTS")
                        .asRepeatable(),
                CliFlag.bool("flow-control", "Enable Push consumer flow control"),
                CliFlag.string("heartbeat", "Enable idle Push consumer heartbeats (-1 disable)"),
                CliFlag.negatable("headers-only", "Deliver only headers and no bodies"),
                CliFlag.of(ValueType.INT, "max-deliver", "Maximum amount of times a message will be delivered")
                        .withPlaceholder("TRIES"),
                CliFlag.of(
                                ValueType.INT,
                                "max-outstanding",
                                "Maximum pending Acks before consumers stop delivering messages")
                        .withDefault("-1")
                        .asHidden(),
                CliFlag.of(ValueType.INT, "max-pending", "Maximum pending Acks before consumers are paused")
                        .withDefault("-1"),
                CliFlag.of(ValueType.INT, "max-waiting", "Maximum number of outstanding pulls allowed")
                        .withPlaceholder("PULLS"),
                CliFlag.of(ValueType.INT, "max-pull-batch", "Maximum size batch size for a pull request to accept")
                        .withPlaceholder("BATCH_SIZE"),
                CliFlag.of(
                                ValueType.DURATION,
                                "max-pull-expire",
                                "Maximum expire duration for a pull request to accept")
                        .withPlaceholder("EXPIRES"),
                CliFlag.of(ValueType.INT, "max-pull-bytes", "Maximum max bytes for a pull request to accept")
                        .withPlaceholder("BYTES"),
                CliFlag.bool("pull", "Deliver messages in 'pull' mode"),
                CliFlag.choice("replay", "Replay Policy (instant, original)", "instant", "original")
                        .withPlaceholder("POLICY"),
                CliFlag.of(ValueType.INT, "sample", "Percentage of requests to sample for monitoring purposes")
                        .withDefault("-1"),
                CliFlag.string("target", "Push based delivery target subject").withPlaceholder("SUBJECT"),
                CliFlag.of(ValueType.DURATION, "wait", "Acknowledgment waiting time")
                        .withDefault("-1s"),
                CliFlag.of(
                                ValueType.DURATION,
                                "inactive-threshold",
                                "How long to allow an ephemeral consumer to be idle before removing it")
                        .withPlaceholder("THRESHOLD"),
                CliFlag.bool(
                        "memory",
                        "Force the consumer state to be stored in memory rather than inherit from the stream"),
                CliFlag.of(
                        ValueType.INT, "replicas", "Sets a custom replica count rather than inherit from the stream"),
                CliFlag.of(ValueType.KEY_VALUE, "metadata", "Adds metadata to the consumer")
                        .withPlaceholder("META"),
                CliFlag.string(
                        "pause",
                        "Pause the consumer for a duration after start or until a specific timestamp (eg 2026-01-01 00:00:00)"),
                CliFlag.string("pinned-groups", "Create a Pinned Client consumer based on these groups")
                        .withPlaceholder("GROUPS")
                        .asRepeatable(),
                CliFlag.of(
                                ValueType.DURATION,
                                "pinned-ttl",
                                "The time to allow for a client to pull before losing the pinned status")
                        .withPlaceholder("TTL"),
                CliFlag.string("overflow-groups", "Create a Overflow consumer based on these groups")
                        .withPlaceholder("GROUPS")
                        .asRepeatable(),
                CliFlag.string("prioritized-groups", "Create a Prioritized consumer based on these groups")
                        .withPlaceholder("GROUPS")
                        .asRepeatable(),
                CliFlag.bool("defaults", "Accept default values for all prompts"));
    }
}
