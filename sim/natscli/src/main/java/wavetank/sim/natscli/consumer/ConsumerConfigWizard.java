package wavetank.sim.natscli.consumer;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.consumer.ReplayPolicy;
import wavetank.sim.gocompat.GoStrconv;
import wavetank.sim.natscli.args.FiskDurations;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.common.MetadataFlags;
import wavetank.sim.natscli.common.NumberPrompts;
import wavetank.sim.natscli.common.SubjectLists;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.prompt.Prompter;

/**
 * Builds a new consumer's configuration from flags, {@code --defaults} and prompts, in the same order as natscli
 * {@code prepareConfig}. The {@code classic} style uses the prompts of natscli 0.0.22; all other styles use those of
 * v0.4.0, except that {@link CliStyle#CLASSIC_UTF8} keeps the older wording of three prompts.
 */
final class ConsumerConfigWizard {
    private static final String UNSET_GROUP = "_unset_";
    private static final DateTimeFormatter DATE_TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private final CliSession session;
    private final ParsedArgs args;
    private final boolean acceptDefaults;
    private final boolean classicStyle;
    private final boolean legacyWording;
    private final ConsumerConfigBuilder config = ConsumerConfig.builder();
    private int maxDeliver;
    private int maxAckPending;
    private String heartbeat;

    private ConsumerConfigWizard(CliSession session) {
        this.session = session;
        this.args = session.args();
        this.acceptDefaults = args.isTrue("defaults");
        this.classicStyle = session.style() == CliStyle.CLASSIC;
        this.legacyWording = classicStyle || session.style() == CliStyle.CLASSIC_UTF8;
        this.maxDeliver = (int) args.number("max-deliver");
        this.maxAckPending = (int)
                (args.isExplicit("max-outstanding") ? args.number("max-outstanding") : args.number("max-pending"));
        this.heartbeat = args.string("heartbeat");
    }

    static ConsumerConfig buildConfig(CliSession session) throws CommandException {
        ConsumerConfigWizard wizard = new ConsumerConfigWizard(session);
        wizard.promptAll();
        wizard.applyFlags();
        return wizard.config.build();
    }

    private void promptAll() throws CommandException {
        config.description(args.string("description"));
        promptName();
        promptTarget();
        applyDefaults();
        promptDeliverGroup();
        promptStartPolicy();
        promptPolicies();
        promptFilter();
        promptDeliveryLimits();
        if (isPush()) {
            promptPushOptions();
        }
        promptHeadersOnly();
        promptBackoff();
    }

    private boolean isPush() {
        return !config.deliverSubject().isEmpty();
    }

    private void promptName() throws CommandException {
        String name = args.argument("consumer");
        boolean ephemeral = args.isTrue("ephemeral");
        if (name.isEmpty() && !ephemeral) {
            name = prompt(
                    "could not request durable name", new Prompter.Input("Consumer name", PromptHelp.NAME, "", true));
        }
        if (ephemeral) {
            config.name(name);
        } else {
            config.durableName(name);
        }
        if (config.durableName().chars().anyMatch(c -> ".*>".indexOf(c) >= 0)) {
            throw CommandException.fatal("durable name can not contain '.', '*', '>'");
        }
    }

    private void promptTarget() throws CommandException {
        config.deliverSubject(args.string("target"));
        if (!args.isTrue("pull") && config.deliverSubject().isEmpty()) {
            config.deliverSubject(prompt(
                    "could not request delivery target",
                    new Prompter.Input("Delivery target (empty for Pull Consumers)", PromptHelp.TARGET, "", false)));
        }
    }

    private void applyDefaults() {
        if (!acceptDefaults) {
            return;
        }
        maxDeliver = maxDeliver == 0 ? -1 : maxDeliver;
        maxAckPending = Math.max(maxAckPending, 0);
        heartbeat = heartbeat.isEmpty() ? "-1" : heartbeat;
    }

    private void promptDeliverGroup() throws CommandException {
        String group = args.string("deliver-group");
        if (group.equals(UNSET_GROUP)) {
            boolean shouldPrompt = isPush() && !acceptDefaults && !classicStyle;
            group = shouldPrompt
                    ? prompt(
                            "could not request delivery group",
                            new Prompter.Input("Delivery Queue Group", PromptHelp.GROUP, "", false))
                    : "";
        }
        config.deliverGroup(group);
    }

    private void promptStartPolicy() throws CommandException {
        String policy = args.string("deliver");
        if (policy.isEmpty()) {
            String question = classicStyle
                    ? "Start policy (all, new, last, 1h, msg sequence)"
                    : "Start policy (all, new, last, subject, 1h, msg sequence)";
            policy = acceptDefaults
                    ? "all"
                    : prompt(
                            "could not request start policy",
                            new Prompter.Input(question, PromptHelp.START, "all", true));
        }
        DeliverPolicyFlag.apply(session, config, policy);
    }

    private void promptPolicies() throws CommandException {
        String ack = args.string("ack");
        if (ack.isEmpty()) {
            String defaultValue = isPush() && !args.isTrue("pull") ? "none" : "explicit";
            String question = legacyWording ? "Acknowledgement policy" : "Acknowledgment policy";
            ack = acceptDefaults
                    ? defaultValue
                    : prompt(
                            "could not ask acknowledgement policy",
                            new Prompter.Select(
                                    question, List.of("explicit", "all", "none"), defaultValue, PromptHelp.ACK));
        }
        config.ackPolicy(parseAckPolicy(ack));
        String replay = args.string("replay");
        if (replay.isEmpty()) {
            replay = acceptDefaults
                    ? "instant"
                    : prompt(
                            "could not ask replay policy",
                            new Prompter.Select(
                                    "Replay policy", List.of("instant", "original"), "instant", PromptHelp.REPLAY));
        }
        config.replayPolicy(parseReplayPolicy(replay));
        if (config.ackPolicy() == AckPolicy.NONE) {
            config.maxDeliver(-1);
        }
        config.ackWaitNanos(Math.max(args.durationNanos("wait"), 0));
        config.sampleFrequency(sampleFrequency(args));
    }

    static AckPolicy parseAckPolicy(String name) {
        return switch (name) {
            case "none" -> AckPolicy.NONE;
            case "all" -> AckPolicy.ALL;
            case "flow_control" -> AckPolicy.FLOW_CONTROL;
            default -> AckPolicy.EXPLICIT;
        };
    }

    static ReplayPolicy parseReplayPolicy(String name) {
        return name.equals("original") ? ReplayPolicy.ORIGINAL : ReplayPolicy.INSTANT;
    }

    /** Returns the {@code --sample} percentage as a string, or empty if sampling is off. */
    static String sampleFrequency(ParsedArgs args) throws CommandException {
        long sample = args.number("sample");
        if (sample > 100) {
            throw CommandException.fatal("sample percent is not between 0 and 100");
        }
        return sample > 0 ? Long.toString(sample) : "";
    }

    private void promptFilter() throws CommandException {
        List<String> filters = args.strings("filter");
        if (filters.isEmpty() && !acceptDefaults) {
            String question = legacyWording
                    ? "Filter Stream by subject (blank for all)"
                    : "Filter Stream by subjects (blank for all)";
            filters = SubjectLists.split(prompt(
                    "could not ask for filtering subject", new Prompter.Input(question, PromptHelp.FILTER, "", false)));
        }
        if (filters.size() == 1) {
            config.filterSubject(filters.get(0));
        } else if (filters.size() > 1) {
            config.filterSubjects(filters);
        } else if (config.deliverPolicy() == DeliverPolicy.LAST_PER_SUBJECT) {
            config.filterSubject(">");
        }
    }

    private void promptDeliveryLimits() throws CommandException {
        if (config.ackPolicy() == AckPolicy.NONE) {
            return;
        }
        if (maxDeliver == 0) {
            maxDeliver = parseInt(prompt(
                    "could not ask for maximum allowed deliveries",
                    new Prompter.Input("Maximum Allowed Deliveries", PromptHelp.DELIVERIES, "-1", false)));
        }
        if (maxAckPending == -1) {
            String question = legacyWording ? "Maximum Acknowledgements Pending" : "Maximum Acknowledgments Pending";
            maxAckPending = parseInt(prompt(
                    "could not ask for maximum outstanding acknowledgements",
                    new Prompter.Input(question, PromptHelp.PENDING, "0", false)));
        }
    }

    private void promptPushOptions() throws CommandException {
        if (heartbeat.isEmpty()) {
            heartbeat = prompt(
                    "could not ask for idle heartbeat",
                    new Prompter.Input("Idle Heartbeat", PromptHelp.HEARTBEAT, "0s", false));
        }
        config.idleHeartbeatNanos(heartbeat.equals("-1") ? 0 : parseDuration(heartbeat, "invalid heartbeat duration"));
        boolean shouldPrompt = !args.isExplicit("flow-control") && !acceptDefaults;
        config.flowControl(
                shouldPrompt
                        ? confirm("could not ask flow control", "Enable Flow Control, ie --flow-control")
                        : args.isTrue("flow-control"));
    }

    private void promptHeadersOnly() throws CommandException {
        boolean shouldPrompt = !args.isExplicit("headers-only") && !acceptDefaults && !classicStyle;
        config.headersOnly(
                shouldPrompt
                        ? confirm("could not ask headers only", "Deliver headers only without bodies")
                        : args.isTrue("headers-only"));
    }

    private void promptBackoff() throws CommandException {
        String mode = args.string("backoff");
        long min = args.durationNanos("backoff-min");
        long max = args.durationNanos("backoff-max");
        long steps = args.number("backoff-steps");
        boolean shouldPrompt =
                config.ackPolicy() != AckPolicy.NONE && !acceptDefaults && mode.isEmpty() && !classicStyle;
        if (shouldPrompt && session.confirm("Add a Retry Backoff Policy", false)) {
            mode = session.prompt(
                    new Prompter.Select("Backoff policy", List.of("linear", "none"), "none", PromptHelp.BACKOFF));
            if (mode.equals("linear")) {
                min = parseDuration(
                        session.prompt(new Prompter.Input("Minimum retry time", PromptHelp.RANGE, "1m", false)), "");
                max = parseDuration(
                        session.prompt(new Prompter.Input("Maximum retry time", PromptHelp.RANGE, "10m", false)), "");
                steps = NumberPrompts.promptNumber(
                        session,
                        "Number of steps to generate in the policy",
                        "20",
                        "Number of steps to create between min and max");
            }
        }
        if (mode.equals("linear")) {
            config.backoffNanos(BackoffFlags.linear(min, max, steps));
            maxDeliver = maxDeliver == -1 ? config.backoffNanos().size() + 1 : maxDeliver;
        }
    }

    private void applyFlags() throws CommandException {
        config.maxAckPending(Math.max(maxAckPending, 0));
        config.inactiveThresholdNanos(args.durationNanos("inactive-threshold"));
        config.maxRequestBatch((int) Math.max(args.number("max-pull-batch"), 0));
        config.maxRequestExpiresNanos(Math.max(args.durationNanos("max-pull-expire"), 0));
        config.maxRequestMaxBytes((int) Math.max(args.number("max-pull-bytes"), 0));
        config.maxWaiting(isPush() ? 0 : (int) args.number("max-waiting"));
        if (maxDeliver != 0 && config.ackPolicy() != AckPolicy.NONE) {
            config.maxDeliver(maxDeliver);
        }
        if (args.number("bps") > 0 && !isPush()) {
            throw CommandException.of("rate limits are only possible on Push consumers");
        }
        if (!isPush() && !heartbeat.isEmpty() && !heartbeat.equals("-1")) {
            throw CommandException.of("pull subscribers does not support idle heartbeats");
        }
        config.rateLimitBps(args.number("bps"));
        config.numReplicas((int) args.number("replicas"));
        config.memStorage(args.isTrue("memory"));
        config.metadata(MetadataFlags.parse(args.strings("metadata")));
        String pause = args.string("pause");
        config.pauseUntil(pause.isEmpty() ? null : parsePauseDeadline(session, pause));
        applyPriorityFlags();
    }

    /** Parses a UTC timestamp, or a duration relative to now. */
    static Instant parsePauseDeadline(CliSession session, String until) throws CommandException {
        try {
            return LocalDateTime.parse(until, DATE_TIME).toInstant(ZoneOffset.UTC);
        } catch (DateTimeParseException e) {
            return session.now().plus(Duration.ofNanos(parsePauseDuration(until)));
        }
    }

    private static long parsePauseDuration(String text) throws CommandException {
        try {
            return FiskDurations.parse(text);
        } catch (FiskDurations.InvalidDurationException e) {
            throw CommandException.of("could not parse the pause time as either timestamp or duration");
        }
    }

    private void applyPriorityFlags() throws CommandException {
        List<String> pinned = args.strings("pinned-groups");
        List<String> overflow = args.strings("overflow-groups");
        List<String> prioritized = args.strings("prioritized-groups");
        if (!pinned.isEmpty() && !overflow.isEmpty()) {
            throw CommandException.of("setting both overflow and pinned groups are not supported");
        }
        if (!pinned.isEmpty()) {
            config.priorityPolicy("pinned_client");
            config.priorityGroups(pinned);
            config.priorityTimeoutNanos(args.durationNanos("pinned-ttl"));
        } else if (!overflow.isEmpty()) {
            config.priorityPolicy("overflow");
            config.priorityGroups(overflow);
        } else if (!prioritized.isEmpty()) {
            config.priorityPolicy("prioritized");
            config.priorityGroups(prioritized);
        }
    }

    // ---- prompts that add context to their errors

    private String prompt(String errorContext, Prompter.Input question) throws CommandException {
        try {
            return session.prompt(question);
        } catch (CommandException e) {
            throw e.withContext(errorContext);
        }
    }

    private String prompt(String errorContext, Prompter.Select question) throws CommandException {
        try {
            return session.prompt(question);
        } catch (CommandException e) {
            throw e.withContext(errorContext);
        }
    }

    private boolean confirm(String errorContext, String question) throws CommandException {
        try {
            return session.confirm(question, false);
        } catch (CommandException e) {
            throw e.withContext(errorContext);
        }
    }

    private static int parseInt(String text) throws CommandException {
        try {
            return new BigDecimal(GoStrconv.atoi(text)).intValueExact();
        } catch (GoStrconv.InvalidNumberException e) {
            throw CommandException.fatal(String.valueOf(e.getMessage()));
        }
    }

    private static long parseDuration(String text, String errorContext) throws CommandException {
        try {
            return FiskDurations.parse(text);
        } catch (FiskDurations.InvalidDurationException e) {
            throw errorContext.isEmpty()
                    ? CommandException.of(String.valueOf(e.getMessage()))
                    : CommandException.fatal(errorContext + ": " + e.getMessage());
        }
    }

    /** Help texts of the prompts, as in the real CLI. */
    private static final class PromptHelp {
        static final String NAME = "This will be used for the name to be used when referencing this Consumer later. "
                + "Settable using 'name' CLI argument";
        static final String TARGET =
                "Consumers can be in 'push' or 'pull' mode, in 'push' mode messages are dispatched in "
                        + "real time to a target NATS subject, this is that subject. Leaving this blank creates a 'pull' mode "
                        + "Consumer. Settable using --target and --pull";
        static final String GROUP =
                "When set push consumers will only deliver messages to subscriptions matching this " + "queue group";
        static final String START =
                "This controls how the Consumer starts out, does it make all messages available, only "
                        + "the latest, latest per subject, ones after a certain time or time sequence. Settable using --deliver";
        static final String ACK =
                "Messages that are not acknowledged will be redelivered at a later time. 'none' means no "
                        + "acknowledgement is needed only 1 delivery ever, 'all' means acknowledging message 10 will also "
                        + "acknowledge 0-9 and 'explicit' means each has to be acknowledged specifically. Settable using --ack";
        static final String REPLAY = "Messages can be replayed at the rate they arrived in or as fast as possible. "
                + "Settable using --replay";
        static final String FILTER =
                "Consumers can filter messages from the stream, this is a space or comma separated "
                        + "list that can include wildcards. Settable using --filter";
        static final String DELIVERIES =
                "When this is -1 unlimited attempts to deliver an un acknowledged message is made, "
                        + "when this is >0 it will be maximum amount of times a message is delivered after which it is ignored. "
                        + "Settable using --max-deliver.";
        static final String PENDING = "The maximum number of messages without acknowledgement that can be outstanding, "
                + "once this limit is reached message delivery will be suspended. Settable using --max-pending.";
        static final String HEARTBEAT =
                "When a Push consumer is idle for the given period an empty message with a Status "
                        + "header of 100 will be sent to the delivery subject, settable using --heartbeat";
        static final String BACKOFF = "Adds a Backoff policy for use with delivery retries. Linear grows at equal "
                + "intervals between min and max.";
        static final String RANGE = "Backoff policies range from min to max";

        private PromptHelp() {}
    }
}
