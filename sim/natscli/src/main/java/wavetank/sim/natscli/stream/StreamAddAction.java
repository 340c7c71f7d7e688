package wavetank.sim.natscli.stream;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.AssetNames;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.ConfigFiles;
import wavetank.sim.natscli.common.MetadataFlags;

/**
 * Implementation of {@code stream add}: builds the configuration from flags and prompts, validates it and creates the
 * stream.
 */
final class StreamAddAction {
    private StreamAddAction() {}

    static int run(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        StreamSizeFlags limits = StreamSizeFlags.parse(args);
        JsmClient api = session.jetStream("could not create Stream");
        boolean maxBytesRequired = isMaxBytesRequired(api);
        StreamConfig config = args.string("config").isEmpty()
                ? StreamConfigWizard.buildConfig(session, limits, maxBytesRequired)
                : readConfigFile(session);
        if (args.isTrue("validate")) {
            return printAndValidate(session, config);
        }
        if (!args.string("output").isEmpty()) {
            return saveConfig(session, config);
        }
        requireApiLevel(api, config);
        StreamInfo created;
        try {
            AssetNames.checkStream(config.name());
            checkSchema(session, config);
            created = api.createStream(config);
        } catch (CommandException e) {
            throw e.withContext("could not create Stream");
        }
        if (!StreamInfoActions.omitsCreatedLine(session)) {
            session.print("Stream " + config.name() + " was created\n\n");
        }
        StreamInfoActions.printInfo(session, created, false);
        return 0;
    }

    /** Returns whether the account requires a size limit on every stream; false if the request fails. */
    private static boolean isMaxBytesRequired(JsmClient api) {
        try {
            return api.accountInfo().limits().maxBytesRequired();
        } catch (CommandException ignored) {
            return false;
        }
    }

    private static void checkSchema(CliSession session, StreamConfig config) throws CommandException {
        List<String> errors = session.isValidationEnabled() ? StreamSchemaValidator.validate(config) : List.of();
        if (!errors.isEmpty()) {
            throw CommandException.of("configuration validation failed: " + String.join(", ", errors));
        }
    }

    static void requireApiLevel(JsmClient api, StreamConfig config) throws CommandException {
        if (config.allowAtomic() && api.accountInfo().api().level() < 2) {
            throw CommandException.of("Atomic Batch Publishing requires NATS Server 2.12");
        }
        if (config.allowMsgCounter() && api.accountInfo().api().level() < 2) {
            throw CommandException.of("Distributed Counters requires NATS Server 2.12");
        }
    }

    private static int printAndValidate(CliSession session, StreamConfig config) throws CommandException {
        session.print(ConfigFiles.toJson(config) + "\n\n");
        requireValid(session, config);
        session.printLine("Configuration is a valid Stream matching io.nats.jetstream.api.v1.stream_configuration");
        return 0;
    }

    private static int saveConfig(CliSession session, StreamConfig config) throws CommandException {
        requireValid(session, config);
        String json = ConfigFiles.toJson(config);
        try {
            session.files().write(session.args().string("output"), json);
        } catch (IOException e) {
            throw CommandException.of("open " + session.args().string("output") + ": " + e.getMessage());
        }
        return 0;
    }

    private static void requireValid(CliSession session, StreamConfig config) throws CommandException {
        List<String> errors = new ArrayList<>();
        if (session.isValidationEnabled()) {
            boolean capturesAllSubjects = !config.noAck() && config.subjects().contains(">");
            errors.addAll(
                    capturesAllSubjects
                            ? List.of("subjects cannot be '>' when acknowledgement is enabled")
                            : StreamSchemaValidator.validate(config));
        }
        if (!errors.isEmpty()) {
            throw CommandException.fatal("Validation Failed: " + String.join("\n\t", errors));
        }
    }

    /**
     * Reads the {@code --config} file and applies the overriding arguments and flags (natscli {@code prepareConfig}).
     */
    private static StreamConfig readConfigFile(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        StreamConfigBuilder config;
        try {
            config = ConfigFiles.readStreamConfig(session).toBuilder();
        } catch (CommandException e) {
            throw e.withContext("invalid input");
        }
        config.metadata(MetadataFlags.withoutReservedKeys(config.metadata()));
        if (!args.strings("subjects").isEmpty()) {
            config.subjects(args.strings("subjects"));
        }
        Placement placement = config.placement() == null ? Placement.NONE : config.placement();
        String cluster = args.string("cluster").isEmpty() ? placement.cluster() : args.string("cluster");
        var tags = StreamConfigWizard.placementTags(args).isEmpty()
                ? placement.tags()
                : StreamConfigWizard.placementTags(args);
        config.placement(cluster.isEmpty() && tags.isEmpty() ? null : new Placement(cluster, tags, ""));
        if (!args.string("description").isEmpty()) {
            config.description(args.string("description"));
        }
        if (args.number("replicas") > 0) {
            config.numReplicas((int) args.number("replicas"));
        }
        return config.build();
    }
}
