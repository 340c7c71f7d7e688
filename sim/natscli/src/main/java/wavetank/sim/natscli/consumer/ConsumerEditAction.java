package wavetank.sim.natscli.consumer;

import java.util.List;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.ConfigEditDiff;
import wavetank.sim.natscli.common.ConfigEditDiff.Field;
import wavetank.sim.natscli.common.ConfigEditor;
import wavetank.sim.natscli.common.ConfigFiles;
import wavetank.sim.natscli.common.Confirmations;
import wavetank.sim.natscli.common.MetadataFlags;
import wavetank.sim.natscli.format.Humanize;

/**
 * Implementation of {@code consumer edit}: builds the new configuration, prints the diff, prompts for confirmation and
 * sends the update.
 */
final class ConsumerEditAction {
    /** The editable fields, named as in the NATS Go struct. */
    private static final List<Field<ConsumerConfig>> FIELDS = List.of(
            new Field<>("AckWait", c -> Humanize.goDuration(c.ackWaitNanos())),
            new Field<>("DeliverSubject", c -> GoText.quote(c.deliverSubject())),
            new Field<>("Description", c -> GoText.quote(c.description())),
            new Field<>("FilterSubject", c -> GoText.quote(c.filterSubject())),
            new Field<>("FilterSubjects", ConsumerConfig::filterSubjects),
            new Field<>("MaxAckPending", ConsumerConfig::maxAckPending),
            new Field<>("MaxDeliver", ConsumerConfig::maxDeliver),
            new Field<>(
                    "BackOff",
                    c -> c.backoffNanos().stream().map(Humanize::goDuration).toList()),
            new Field<>("MaxRequestBatch", ConsumerConfig::maxRequestBatch),
            new Field<>("MaxRequestExpires", c -> Humanize.goDuration(c.maxRequestExpiresNanos())),
            new Field<>("MaxRequestMaxBytes", ConsumerConfig::maxRequestMaxBytes),
            new Field<>("SampleFrequency", c -> GoText.quote(c.sampleFrequency())),
            new Field<>("HeadersOnly", ConsumerConfig::headersOnly),
            new Field<>("InactiveThreshold", c -> Humanize.goDuration(c.inactiveThresholdNanos())),
            new Field<>("Replicas", ConsumerConfig::numReplicas),
            new Field<>("Metadata", ConsumerConfig::metadata));

    private ConsumerEditAction() {}

    static int run(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        ConsumerInfo info = selectConsumer(session, api);
        if (info.config().durableName().isEmpty()) {
            throw CommandException.of("only durable consumers can be edited");
        }
        ConsumerConfigBuilder builder = info.config().toBuilder()
                .metadata(MetadataFlags.withoutReservedKeys(info.config().metadata()));
        ConsumerConfig oldConfig = builder.build();
        ConsumerConfig newConfig;
        try {
            newConfig = buildNewConfig(session, oldConfig);
        } catch (CommandException e) {
            throw e.isFatal() ? e : e.withContext("could not create new configuration for Consumer " + info.name());
        }
        if (!newConfig.backoffNanos().isEmpty() && newConfig.ackWaitNanos() != oldConfig.ackWaitNanos()) {
            throw CommandException.of("consumers with backoff policies do not support editing Ack Wait");
        }
        List<String> differences = ConfigEditDiff.between(FIELDS, oldConfig, newConfig);
        if (differences.isEmpty()) {
            session.print(args.isTrue("dry-run") ? "" : "No difference in configuration\n");
            return 0;
        }
        session.print("Differences (-old +new):\n" + String.join("\n", differences) + "\n");
        if (args.isTrue("dry-run")) {
            return 1;
        }
        String name = info.streamName() + " > " + info.name();
        if (!args.isTrue("force") && !Confirmations.confirm(session, "Really edit Consumer " + name)) {
            return 0;
        }
        ConsumerInfoActions.printInfo(session, api.createConsumer(info.streamName(), newConfig), false);
        return 0;
    }

    /** Selects the consumer that the command names and returns its current information. */
    static ConsumerInfo selectConsumer(CliSession session, JsmClient api) throws CommandException {
        ParsedArgs args = session.args();
        AssetSelector.SelectedConsumer selected = new AssetSelector(session, api, args.isTrue("force"))
                .selectConsumer(args.argument("stream"), args.argument("consumer"));
        return selected.info().isPresent()
                ? selected.info().get()
                : api.consumerInfo(selected.stream(), selected.name());
    }

    private static ConsumerConfig buildNewConfig(CliSession session, ConsumerConfig oldConfig) throws CommandException {
        ParsedArgs args = session.args();
        if (args.isTrue("interactive")) {
            return ConfigEditor.edit(session, oldConfig);
        }
        if (!args.string("config").isEmpty()) {
            return ConfigFiles.readConsumerConfig(session);
        }
        ConsumerConfigBuilder config = oldConfig.toBuilder();
        applySharedFlags(config, args);
        config.numReplicas(intOrDefault(args, "replicas", config.numReplicas()));
        List<String> filters = args.strings("filter");
        if (!filters.isEmpty()) {
            config.filterSubject(filters.size() == 1 ? filters.get(0) : "");
            config.filterSubjects(filters.size() == 1 ? List.of() : filters);
        }
        if (args.isExplicit("metadata")) {
            config.metadata(MetadataFlags.parse(args.strings("metadata")));
        }
        return config.build();
    }

    /** Applies the explicitly set flags that {@code consumer edit} and {@code consumer copy} share. */
    static void applySharedFlags(ConsumerConfigBuilder config, ParsedArgs args) throws CommandException {
        config.description(args.isExplicit("description") ? args.string("description") : config.description());
        config.deliverSubject(args.isExplicit("target") ? args.string("target") : config.deliverSubject());
        config.headersOnly(args.isExplicit("headers-only") ? args.isTrue("headers-only") : config.headersOnly());
        config.sampleFrequency(
                args.isExplicit("sample") ? ConsumerConfigWizard.sampleFrequency(args) : config.sampleFrequency());
        config.maxDeliver(intOrDefault(args, "max-deliver", config.maxDeliver()));
        config.maxAckPending(intOrDefault(args, "max-pending", config.maxAckPending()));
        config.maxRequestBatch(intOrDefault(args, "max-pull-batch", config.maxRequestBatch()));
        config.maxRequestMaxBytes(intOrDefault(args, "max-pull-bytes", config.maxRequestMaxBytes()));
        config.ackWaitNanos(durationOrDefault(args, "wait", config.ackWaitNanos()));
        config.maxRequestExpiresNanos(durationOrDefault(args, "max-pull-expire", config.maxRequestExpiresNanos()));
        config.inactiveThresholdNanos(durationOrDefault(args, "inactive-threshold", config.inactiveThresholdNanos()));
        config.backoffNanos(args.isExplicit("backoff") ? BackoffFlags.parse(args) : config.backoffNanos());
    }

    private static int intOrDefault(ParsedArgs args, String flag, int defaultValue) {
        return args.isExplicit(flag) ? (int) args.number(flag) : defaultValue;
    }

    private static long durationOrDefault(ParsedArgs args, String flag, long defaultNanos) {
        return args.isExplicit(flag) ? args.durationNanos(flag) : defaultNanos;
    }
}
