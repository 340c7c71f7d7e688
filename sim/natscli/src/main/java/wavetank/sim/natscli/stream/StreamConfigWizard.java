package wavetank.sim.natscli.stream;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.ConsumerLimits;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.sim.natscli.args.FiskDurations;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.common.MetadataFlags;
import wavetank.sim.natscli.common.NumberPrompts;
import wavetank.sim.natscli.common.SubjectLists;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.prompt.Prompter;

/**
 * Builds a new stream's configuration from flags, {@code --defaults} and prompts. The prompts appear in the same order
 * as in natscli's {@code prepareConfig} function. {@link CliStyle#CLASSIC} uses the prompts of natscli 0.0.22; all
 * other styles use those of v0.4.0.
 */
final class StreamConfigWizard {
    private static final long DEFAULT_DUPLICATE_WINDOW_NANOS = 120_000_000_000L;
    private static final long DEFAULT_MAX_BYTES_IF_REQUIRED = 256L << 20;
    private static final String UNLIMITED = "-1";

    private final CliSession session;
    private final ParsedArgs args;
    private final boolean acceptDefaults;
    private final boolean maxBytesRequired;
    private final StreamConfigBuilder config = StreamConfig.builder();

    private StreamConfigWizard(CliSession session, boolean maxBytesRequired) {
        this.session = session;
        this.args = session.args();
        this.acceptDefaults = args.isTrue("defaults");
        this.maxBytesRequired = maxBytesRequired;
    }

    /**
     * Builds the configuration, prompting for values that no flag sets.
     *
     * @param maxBytesRequired whether the account requires {@code --max-bytes}
     */
    static StreamConfig buildConfig(CliSession session, StreamSizeFlags limits, boolean maxBytesRequired)
            throws CommandException {
        StreamConfigWizard wizard = new StreamConfigWizard(session, maxBytesRequired);
        try {
            if (session.style() == CliStyle.CLASSIC) {
                wizard.promptAllClassic(limits);
            } else {
                wizard.promptAll(limits);
            }
        } catch (CommandException e) {
            throw e.isFatal() ? e : e.withContext("invalid input");
        }
        wizard.applyFlags();
        return wizard.config.build();
    }

    private void promptAll(StreamSizeFlags limits) throws CommandException {
        promptNameAndSubjects("Subjects");
        promptStorage("Storage");
        promptReplicas("Replication");
        promptRetention();
        promptDiscard();
        config.maxMsgs(promptLimit("max-msgs", "Stream Messages Limit", PromptHelp.MAX_MSGS));
        promptPerSubjectLimit();
        config.maxBytes(promptMaxBytes(limits.maxBytes(), "Total Stream Size", PromptHelp.MAX_BYTES));
        config.maxAgeNanos(promptMaxAge("Message TTL"));
        config.maxMsgSize(promptMaxMessageSize(limits.maxMsgSize(), "Max Message Size"));
        promptDuplicateWindow(goDuration(defaultDuplicateWindowNanos()));
        promptPermissions();
    }

    private void promptAllClassic(StreamSizeFlags limits) throws CommandException {
        promptNameAndSubjects("Subjects to consume");
        promptStorage("Storage backend");
        promptRetention();
        promptDiscard();
        config.maxMsgs(promptLimit("max-msgs", "Stream Messages Limit", PromptHelp.MAX_MSGS));
        config.maxMsgsPerSubject(args.number("max-msgs-per-subject") == 0 ? -1 : args.number("max-msgs-per-subject"));
        config.maxBytes(promptMaxBytes(limits.maxBytes(), "Message size limit", PromptHelp.MAX_BYTES));
        config.maxAgeNanos(promptMaxAge("Maximum message age limit"));
        config.maxMsgSize(promptMaxMessageSize(limits.maxMsgSize(), "Maximum individual message size"));
        promptDuplicateWindow("2m");
        promptReplicas("Replicas");
        config.allowRollup(args.isTrue("allow-rollup"));
        config.denyDelete(args.isTrue("deny-delete"));
        config.denyPurge(args.isTrue("deny-purge"));
    }

    private void promptNameAndSubjects(String question) throws CommandException {
        config.name(args.argument("stream"));
        if (config.name().isEmpty()) {
            config.name(session.prompt(new Prompter.Input("Stream Name", "", "", true)));
        }
        boolean hasMirrorOrSources =
                !args.string("mirror").isEmpty() || !args.strings("source").isEmpty();
        List<String> subjects = args.strings("subjects");
        if (!hasMirrorOrSources) {
            if (subjects.isEmpty()) {
                subjects =
                        SubjectLists.split(session.prompt(new Prompter.Input(question, PromptHelp.SUBJECTS, "", true)));
            }
            subjects = SubjectLists.splitAll(subjects);
        }
        if (!args.string("mirror").isEmpty() && !subjects.isEmpty()) {
            throw CommandException.fatal("mirrors cannot listen for messages on subjects");
        }
        config.subjects(subjects);
    }

    private void promptStorage(String question) throws CommandException {
        String choice = flagOrDefault("storage", "file");
        if (choice.isEmpty()) {
            choice = session.prompt(new Prompter.Select(question, List.of("file", "memory"), "", PromptHelp.STORAGE));
        }
        config.storage(choice.startsWith("m") ? Storage.MEMORY : Storage.FILE);
    }

    private void promptReplicas(String question) throws CommandException {
        long replicas = args.number("replicas");
        if (replicas == 0) {
            replicas = acceptDefaults ? 1 : NumberPrompts.promptNumber(session, question, "1", PromptHelp.REPLICAS);
        }
        if (replicas <= 0) {
            throw CommandException.fatal("replicas should be >= 1");
        }
        config.numReplicas((int) replicas);
    }

    private void promptRetention() throws CommandException {
        String choice = flagOrDefault("retention", "limits");
        if (choice.isEmpty()) {
            choice = session.prompt(new Prompter.Select(
                    "Retention Policy", List.of("Limits", "Interest", "Work Queue"), "Limits", PromptHelp.RETENTION));
        }
        config.retention(parseRetention(choice));
    }

    static Retention parseRetention(String choice) {
        return switch (choice.toLowerCase(Locale.ROOT)) {
            case "interest" -> Retention.INTEREST;
            case "work queue", "workq", "work" -> Retention.WORK_QUEUE;
            default -> Retention.LIMITS;
        };
    }

    private void promptDiscard() throws CommandException {
        String choice = flagOrDefault("discard", "old");
        if (choice.isEmpty()) {
            choice = session.prompt(
                    new Prompter.Select("Discard Policy", List.of("New", "Old"), "Old", PromptHelp.DISCARD));
        }
        config.discard(parseDiscard(choice));
    }

    static Discard parseDiscard(String choice) {
        return choice.toLowerCase(Locale.ROOT).equals("new") ? Discard.NEW : Discard.OLD;
    }

    private String flagOrDefault(String flag, String defaultValue) {
        String choice = args.string(flag);
        return choice.isEmpty() && acceptDefaults ? defaultValue : choice;
    }

    private long promptLimit(String flag, String question, String help) throws CommandException {
        long flagValue = args.number(flag);
        if (flagValue != 0) {
            return flagValue;
        }
        long entered = acceptDefaults ? -1 : NumberPrompts.promptNumber(session, question, UNLIMITED, help);
        return entered <= 0 ? -1 : entered;
    }

    /** Prompts for the per-subject limit, unless the stream is a mirror or has only sources. */
    private void promptPerSubjectLimit() throws CommandException {
        config.maxMsgsPerSubject(
                config.subjects().isEmpty()
                        ? args.number("max-msgs-per-subject")
                        : promptLimit(
                                "max-msgs-per-subject", "Per Subject Messages Limit", PromptHelp.MAX_PER_SUBJECT));
        if (config.subjects().isEmpty() && acceptDefaults && config.maxMsgsPerSubject() == 0) {
            config.maxMsgsPerSubject(-1);
        }
    }

    private long promptMaxBytes(long flagValue, String question, String help) throws CommandException {
        if (flagValue != 0) {
            return flagValue;
        }
        if (acceptDefaults) {
            return maxBytesRequired ? DEFAULT_MAX_BYTES_IF_REQUIRED : -1;
        }
        String requiredMessage = maxBytesRequired ? "MaxBytes is required per Account Settings" : "";
        long entered = NumberPrompts.promptBytes(
                session, question, maxBytesRequired ? "256MB" : UNLIMITED, help, requiredMessage);
        return entered <= 0 ? -1 : entered;
    }

    private long promptMaxAge(String question) throws CommandException {
        String age = flagOrDefault("max-age", UNLIMITED);
        if (age.isEmpty()) {
            age = session.prompt(new Prompter.Input(question, PromptHelp.MAX_AGE, UNLIMITED, false));
        }
        return age.equals(UNLIMITED) ? 0 : parseDuration(age, "invalid maximum age limit format");
    }

    private int promptMaxMessageSize(long flagValue, String question) throws CommandException {
        long size = flagValue;
        if (size == 0) {
            size = acceptDefaults
                    ? -1
                    : NumberPrompts.promptBytes(session, question, UNLIMITED, PromptHelp.MAX_MSG_SIZE, "");
        }
        if (size > Integer.MAX_VALUE) {
            throw CommandException.fatal("max value size " + Humanize.commas(size) + " is too big maximum is "
                    + Humanize.commas(Integer.MAX_VALUE));
        }
        return size == 0 ? -1 : (int) size;
    }

    private long defaultDuplicateWindowNanos() {
        return config.maxAgeNanos() > 0 && config.maxAgeNanos() < DEFAULT_DUPLICATE_WINDOW_NANOS
                ? config.maxAgeNanos()
                : DEFAULT_DUPLICATE_WINDOW_NANOS;
    }

    private static String goDuration(long nanos) {
        return Humanize.goDuration(nanos);
    }

    private void promptDuplicateWindow(String defaultValue) throws CommandException {
        String window = args.string("dupe-window");
        if (window.isEmpty() && args.string("mirror").isEmpty()) {
            window = acceptDefaults
                    ? goDuration(defaultDuplicateWindowNanos())
                    : session.prompt(new Prompter.Input(
                            "Duplicate tracking time window", PromptHelp.DUPE_WINDOW, defaultValue, false));
        }
        config.duplicateWindowNanos(window.isEmpty() ? 0 : parseDuration(window, "invalid duplicate window format"));
    }

    private void promptPermissions() throws CommandException {
        config.allowRollup(args.isTrue("allow-rollup"));
        config.denyDelete(args.isTrue("deny-delete"));
        config.denyPurge(args.isTrue("deny-purge"));
        if (acceptDefaults) {
            return;
        }
        if (!args.isExplicit("allow-rollup")) {
            config.allowRollup(session.confirm("Allow message Roll-ups", false));
        }
        if (!args.isExplicit("deny-delete")) {
            config.denyDelete(!session.confirm("Allow message deletion", true));
        }
        if (!args.isExplicit("deny-purge")) {
            config.denyPurge(!session.confirm("Allow purging subjects or the entire stream", true));
        }
    }

    private static long parseDuration(String text, String errorPrefix) throws CommandException {
        try {
            return FiskDurations.parse(text);
        } catch (FiskDurations.InvalidDurationException e) {
            throw CommandException.fatal(errorPrefix + ": " + e.getMessage());
        }
    }

    /** Applies the flags that have no prompt, then prompts for mirror and source details. */
    private void applyFlags() throws CommandException {
        config.description(args.string("description"));
        config.compression(args.string("compression").equals("s2") ? "s2" : "");
        config.firstSeq(args.number("first-sequence"));
        config.noAck(!args.isTrue("ack"));
        config.maxConsumers((int) args.number("max-consumers"));
        config.allowDirect(args.isTrue("allow-direct"));
        config.allowMsgTtl(args.isTrue("allow-msg-ttl"));
        config.allowAtomic(args.isTrue("allow-batch"));
        config.allowBatched(args.isTrue("allow-fast"));
        config.allowMsgCounter(args.isTrue("allow-counter"));
        config.allowMsgSchedules(args.isTrue("allow-schedules"));
        config.subjectDeleteMarkerTtlNanos(args.durationNanos("subject-del-markers-ttl"));
        config.mirrorDirect(args.isTrue("allow-mirror-direct"));
        config.discardNewPerSubject(args.isTrue("discard-per-subject"));
        config.consumerLimits(new ConsumerLimits(
                args.durationNanos("limit-consumer-inactive"), (int) args.number("limit-consumer-max-pending")));
        config.metadata(MetadataFlags.parse(args.strings("metadata")));
        config.persistMode(args.string("persist-mode").equals("async") ? "async" : "");
        applyPlacementFlags();
        config.mirror(StreamSourceWizard.promptMirror(session));
        config.sources(StreamSourceWizard.promptSources(session));
        SubjectMappings mappings = SubjectMappings.parse(args);
        config.republish(mappings.republish());
        config.subjectTransform(mappings.transform());
    }

    private void applyPlacementFlags() {
        String cluster = args.string("cluster");
        List<String> tags = placementTags(args);
        config.placement(cluster.isEmpty() && tags.isEmpty() ? null : new Placement(cluster, tags, ""));
    }

    /** Returns the values of {@code --tag}, or of its old name {@code --tags}. */
    static List<String> placementTags(ParsedArgs args) {
        return args.strings("tag").isEmpty() ? args.strings("tags") : args.strings("tag");
    }

    /** The republish and subject transform flags. Each needs both a source and a destination, or neither. */
    record SubjectMappings(@Nullable Republish republish, @Nullable SubjectTransform transform) {
        static SubjectMappings parse(ParsedArgs args) throws CommandException {
            String source = args.string("republish-source");
            String destination = args.string("republish-destination");
            boolean headersOnly = args.isTrue("republish-headers");
            String hint = headersOnly ? " when using --headers-only" : "";
            boolean hasRepublish = !source.isEmpty() && !destination.isEmpty();
            if (source.isEmpty() != destination.isEmpty() || (headersOnly && !hasRepublish)) {
                throw CommandException.fatal("must specify both --republish-source and --republish-destination" + hint);
            }
            String from = args.string("transform-source");
            String to = args.string("transform-destination");
            if (from.isEmpty() != to.isEmpty()) {
                throw CommandException.fatal("must specify both --transform-source and --transform-destination" + hint);
            }
            return new SubjectMappings(
                    hasRepublish ? new Republish(source, destination, headersOnly) : null,
                    from.isEmpty() ? null : new SubjectTransform(from, to));
        }
    }

    /** Help texts of the prompts, as in the real CLI. */
    private static final class PromptHelp {
        static final String SUBJECTS =
                "Streams consume messages from subjects, this is a space or comma separated list "
                        + "that can include wildcards. Settable using --subjects";
        static final String STORAGE = "Streams are stored on the server, this can be one of many backends and all are "
                + "usable in clustering mode. Settable using --storage";
        static final String REPLICAS =
                "When clustered, defines how many replicas of the data to store.  Settable using " + "--replicas";
        static final String RETENTION =
                "Messages are retained either based on limits like size and age (Limits), as long "
                        + "as there are Consumers (Interest) or until any worker processed them (Work Queue)";
        static final String DISCARD =
                "Once the Stream reaches its limits of size or messages, the New policy will prevent "
                        + "further messages from being added while Old will delete old messages.";
        static final String MAX_MSGS =
                "Defines the amount of messages to keep in the store for this Stream, when exceeded "
                        + "oldest messages are removed, -1 for unlimited. Settable using --max-msgs";
        static final String MAX_PER_SUBJECT = "Defines the amount of messages to keep in the store for this Stream per "
                + "unique subject, when exceeded oldest messages are removed, -1 for unlimited. Settable using "
                + "--max-msgs-per-subject";
        static final String MAX_BYTES =
                "Defines the combined size of all messages in a Stream, when exceeded messages are "
                        + "removed or new ones are rejected, -1 for unlimited. Settable using --max-bytes";
        static final String MAX_AGE =
                "Defines the oldest messages that can be stored in the Stream, any messages older "
                        + "than this period will be removed, -1 for unlimited. Supports units (s)econds, (m)inutes, (h)ours, "
                        + "(y)ears, (M)onths, (d)ays. Settable using --max-age";
        static final String MAX_MSG_SIZE = "Defines the maximum size any single message may be to be accepted by the "
                + "Stream. Settable using --max-msg-size";
        static final String DUPE_WINDOW =
                "Duplicate messages are identified by the Msg-Id headers and tracked within a "
                        + "window of this size. Supports units (s)econds, (m)inutes, (h)ours, (y)ears, (M)onths, (d)ays. Settable "
                        + "using --dupe-window";

        private PromptHelp() {}
    }
}
