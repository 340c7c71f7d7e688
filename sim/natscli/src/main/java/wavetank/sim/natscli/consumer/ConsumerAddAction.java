package wavetank.sim.natscli.consumer;

import java.io.IOException;
import java.time.Instant;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.ConfigFiles;
import wavetank.sim.natscli.common.MetadataFlags;

/** Implementation of {@code consumer add}. */
final class ConsumerAddAction {
    private static final int GENERATED_NAME_LENGTH = 8;

    private ConsumerAddAction() {}

    static int run(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector selector = new AssetSelector(session, api, false);
        String stream = args.argument("stream");
        if (selector.findConsumer(stream, args.argument("consumer")).isEmpty()) {
            stream = selector.selectStreamForConsumer(stream).name();
        }
        ConsumerConfig config =
                args.string("config").isEmpty() ? ConsumerConfigWizard.buildConfig(session) : readConfigFile(session);
        if (args.isTrue("validate")) {
            session.print(ConfigFiles.toJson(config) + "\n\n");
            session.printLine("Configuration is a valid Consumer");
            return 0;
        }
        if (!args.string("output").isEmpty()) {
            return saveConfig(session, config);
        }
        requireApiLevel(api, config);
        ConsumerInfo created;
        try {
            created = api.createConsumer(stream, withName(session, config));
        } catch (CommandException e) {
            throw e.withContext("Consumer creation failed");
        }
        ConsumerInfoActions.printInfo(session, created, false);
        return 0;
    }

    private static ConsumerConfig readConfigFile(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        ConsumerConfigBuilder config = ConfigFiles.readConsumerConfig(session).toBuilder();
        if (!config.durableName().isEmpty() && !args.argument("consumer").isEmpty()) {
            config.durableName(args.argument("consumer"));
        }
        if (!config.deliverSubject().isEmpty() && !args.string("target").isEmpty()) {
            config.deliverSubject(args.string("target"));
        }
        config.metadata(MetadataFlags.withoutReservedKeys(config.metadata()));
        return config.build();
    }

    private static int saveConfig(CliSession session, ConsumerConfig config) throws CommandException {
        String file = session.args().string("output");
        try {
            session.files().write(file, ConfigFiles.toJson(config));
        } catch (IOException e) {
            throw CommandException.of("open " + file + ": " + e.getMessage());
        }
        return 0;
    }

    private static void requireApiLevel(JsmClient api, ConsumerConfig config) throws CommandException {
        if (config.pauseUntil() != null && api.accountInfo().api().level() < 1) {
            throw CommandException.of("pausing consumers requires NATS Server 2.11");
        }
        if (config.priorityGroups().isEmpty()) {
            return;
        }
        boolean pinned = config.priorityPolicy().equals("pinned_client");
        if (api.accountInfo().api().level() < (pinned ? 2 : 1)) {
            throw CommandException.of(
                    pinned
                            ? "Prioritized Consumer Groups requires NATS Server 2.12"
                            : "Consumer Groups requires NATS Server 2.11");
        }
    }

    /**
     * Returns a copy whose name is the durable name, if there is one. An unnamed consumer gets a name derived from the
     * clock, which keeps runs deterministic.
     */
    private static ConsumerConfig withName(CliSession session, ConsumerConfig config) throws CommandException {
        ConsumerConfigBuilder builder = config.toBuilder();
        if (!config.durableName().isEmpty()) {
            builder.name(config.durableName());
        }
        if (builder.name().isEmpty()) {
            builder.name(generateName(session));
        }
        return builder.build();
    }

    private static String generateName(CliSession session) throws CommandException {
        Instant now = session.now();
        String digits = Long.toString(now.getEpochSecond() * 1_000_000 + now.getNano() / 1_000, Character.MAX_RADIX);
        return digits.substring(Math.max(0, digits.length() - GENERATED_NAME_LENGTH));
    }
}
