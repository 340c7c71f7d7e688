package wavetank.sim.natscli.stream;

import java.util.List;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.args.FiskDurations;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.ConfigEditDiff;
import wavetank.sim.natscli.common.ConfigEditor;
import wavetank.sim.natscli.common.ConfigFiles;
import wavetank.sim.natscli.common.Confirmations;
import wavetank.sim.natscli.common.MetadataFlags;
import wavetank.sim.natscli.common.SubjectLists;

/**
 * Implementation of {@code stream edit}: builds the new configuration, prints the diff, prompts for confirmation and
 * sends the update.
 */
final class StreamEditAction {
    private StreamEditAction() {}

    static int run(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        StreamSizeFlags limits = StreamSizeFlags.parse(args);
        JsmClient api = session.jetStream();
        AssetSelector.SelectedStream stream =
                new AssetSelector(session, api, args.isTrue("force")).selectStream(args.argument("stream"));
        String name = stream.name();
        StreamInfo info =
                StreamInfoActions.loadInfo(api, stream, "could not request Stream " + name + " configuration");
        StreamConfig old = withUserMetadataOnly(info.config());
        StreamConfig changed;
        try {
            changed = buildEditedConfig(session, old, limits);
        } catch (CommandException e) {
            throw e.isFatal() ? e : e.withContext("could not create new configuration for Stream " + name);
        }
        List<String> differences = ConfigEditDiff.between(old, changed);
        if (differences.isEmpty()) {
            if (!args.isTrue("dry-run")) {
                session.print("No difference in configuration" + (session.is2021Cli() ? "" : "\n"));
            }
            return 0;
        }
        session.print("Differences (-old +new):\n" + String.join("\n", differences) + "\n");
        if (args.isTrue("dry-run")) {
            return 1;
        }
        Confirmations.confirmIfKvStream(session, name);
        if (!args.isTrue("force") && !Confirmations.confirm(session, "Really edit Stream " + name)) {
            return 0;
        }
        StreamAddAction.requireApiLevel(api, changed);
        return update(session, api, changed);
    }

    private static int update(CliSession session, JsmClient api, StreamConfig changed) throws CommandException {
        String name = changed.name();
        StreamInfo after;
        try {
            api.updateStream(changed);
            after = api.streamInfo(name);
        } catch (CommandException e) {
            throw e.withContext("could not edit Stream " + name);
        }
        if (!session.args().isTrue("json")) {
            session.print("Stream " + name + " was updated\n\n");
        }
        StreamInfoActions.printInfo(session, after, false);
        return 0;
    }

    private static StreamConfig withUserMetadataOnly(StreamConfig config) {
        return config.toBuilder()
                .metadata(MetadataFlags.withoutReservedKeys(config.metadata()))
                .build();
    }

    /**
     * Returns the edited configuration: the result of the {@code --interactive} editor, the content of
     * {@code --config}, or else {@code old} with the flags applied (natscli {@code copyAndEditStream}).
     */
    static StreamConfig buildEditedConfig(CliSession session, StreamConfig old, StreamSizeFlags limits)
            throws CommandException {
        ParsedArgs args = session.args();
        if (args.isTrue("interactive")) {
            return ConfigEditor.edit(session, old);
        }
        if (!args.string("config").isEmpty()) {
            return ConfigFiles.readStreamConfig(session);
        }
        StreamConfigWizard.SubjectMappings mappings = StreamConfigWizard.SubjectMappings.parse(args);
        StreamConfigBuilder config = old.toBuilder();
        applyLimitFlags(config, args, limits);
        applyPlacementFlags(config, args);
        if (!args.strings("source").isEmpty() || !args.string("mirror").isEmpty()) {
            throw CommandException.of("cannot edit mirrors, or sources using the CLI, use --config instead");
        }
        applyOptionFlags(config, args);
        if (mappings.republish() != null && !args.isTrue("no-republish")) {
            config.republish(mappings.republish());
        }
        if (args.isTrue("no-transform")) {
            config.subjectTransform(null);
        } else if (mappings.transform() != null) {
            config.subjectTransform(mappings.transform());
        }
        if (args.isTrue("no-mirror")) {
            config.mirror(null);
        }
        return config.build();
    }

    private static void applyLimitFlags(StreamConfigBuilder config, ParsedArgs args, StreamSizeFlags limits)
            throws CommandException {
        config.noAck(!args.isTrue("ack"));
        if (!args.string("discard").isEmpty()) {
            config.discard(StreamConfigWizard.parseDiscard(args.string("discard")));
        }
        if (!args.strings("subjects").isEmpty()) {
            config.subjects(SubjectLists.splitAll(args.strings("subjects")));
        }
        if (!args.string("retention").isEmpty()) {
            config.retention(StreamConfigWizard.parseRetention(args.string("retention")));
        }
        config.maxBytes(limits.maxBytes() == 0 ? config.maxBytes() : limits.maxBytes());
        config.maxMsgs(flagOrCurrent(args.number("max-msgs"), 0, config.maxMsgs()));
        config.maxMsgsPerSubject(flagOrCurrent(args.number("max-msgs-per-subject"), 0, config.maxMsgsPerSubject()));
        config.maxMsgSize(limits.maxMsgSize() == 0 ? config.maxMsgSize() : (int) limits.maxMsgSize());
        config.maxConsumers((int) flagOrCurrent(args.number("max-consumers"), -1, config.maxConsumers()));
        config.numReplicas((int) flagOrCurrent(args.number("replicas"), 0, config.numReplicas()));
        config.maxAgeNanos(
                durationOrCurrent(args.string("max-age"), "invalid maximum age limit format", config.maxAgeNanos()));
        config.duplicateWindowNanos(durationOrCurrent(
                args.string("dupe-window"), "invalid duplicate window", config.duplicateWindowNanos()));
    }

    private static long flagOrCurrent(long flagValue, long unsetValue, long old) {
        return flagValue == unsetValue ? old : flagValue;
    }

    private static long durationOrCurrent(String flagValue, String errorPrefix, long old) throws CommandException {
        if (flagValue.isEmpty()) {
            return old;
        }
        try {
            return FiskDurations.parse(flagValue);
        } catch (FiskDurations.InvalidDurationException e) {
            throw CommandException.of(errorPrefix + ": " + e.getMessage());
        }
    }

    /** Applies the placement flags. An empty cluster or tag removes that constraint. */
    private static void applyPlacementFlags(StreamConfigBuilder config, ParsedArgs args) {
        Placement old = config.placement() == null ? Placement.NONE : config.placement();
        String cluster = args.isExplicit("cluster") ? args.string("cluster") : old.cluster();
        List<String> tags = old.tags();
        if (args.isExplicit("tag") || args.isExplicit("tags")) {
            List<String> flagValue = StreamConfigWizard.placementTags(args);
            tags = flagValue.equals(List.of("")) ? List.of() : flagValue;
        }
        config.placement(cluster.isEmpty() && tags.isEmpty() ? null : new Placement(cluster, tags, ""));
    }

    private static void applyOptionFlags(StreamConfigBuilder config, ParsedArgs args) {
        if (!args.string("description").isEmpty()) {
            config.description(args.string("description"));
        }
        config.allowRollup(flagOrCurrent(args, "allow-rollup", config.allowRollup()));
        config.denyPurge(flagOrCurrent(args, "deny-purge", config.denyPurge()));
        config.denyDelete(flagOrCurrent(args, "deny-delete", config.denyDelete()));
        config.allowDirect(flagOrCurrent(args, "allow-direct", config.allowDirect()));
        config.mirrorDirect(flagOrCurrent(args, "allow-mirror-direct", config.mirrorDirect()));
        config.allowMsgSchedules(flagOrCurrent(args, "allow-schedules", config.allowMsgSchedules()));
        config.allowMsgTtl(config.allowMsgTtl() || args.isTrue("allow-msg-ttl"));
        config.allowAtomic(flagOrCurrent(args, "allow-batch", config.allowAtomic()));
        config.allowBatched(flagOrCurrent(args, "allow-fast", config.allowBatched()));
        config.allowMsgCounter(flagOrCurrent(args, "allow-counter", config.allowMsgCounter()));
        config.discardNewPerSubject(flagOrCurrent(args, "discard-per-subject", config.discardNewPerSubject()));
        if (args.isExplicit("metadata")) {
            config.metadata(MetadataFlags.parse(args.strings("metadata")));
        }
        if (args.isExplicit("compression")) {
            config.compression(args.string("compression"));
        }
        if (args.isExplicit("subject-del-markers-ttl")) {
            config.subjectDeleteMarkerTtlNanos(args.durationNanos("subject-del-markers-ttl"));
        }
    }

    private static boolean flagOrCurrent(ParsedArgs args, String flag, boolean old) {
        return args.isExplicit(flag) ? args.isTrue(flag) : old;
    }
}
