package wavetank.sim.natscli.object;

import java.util.List;
import java.util.Optional;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.Discard;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.client.NatsGoClient;
import wavetank.sim.natscli.common.ByteSizeParser;
import wavetank.sim.natscli.common.Confirmations;
import wavetank.sim.natscli.common.MetadataFlags;
import wavetank.sim.natscli.kv.KvBucketActions;

/** Implementations of the {@code object} commands that act on whole buckets. */
final class ObjectBucketActions {
    private static final int LONG_BITS = 64;

    private ObjectBucketActions() {}

    static int add(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String name = args.argument("bucket");
        long maxBytes = maxBytes(args);
        session.connection();
        ObjectBucket.checkName(name);
        NatsGoClient natsGo = new NatsGoClient(session, new JsmClient(session));
        StreamConfigBuilder config = baseConfig(name)
                .maxBytes(maxBytes)
                .storage(args.string("storage").startsWith("m") ? Storage.MEMORY : Storage.FILE)
                .numReplicas((int) args.number("replicas"))
                .placement(Placement.NONE);
        applyFlags(config, args);
        Optional<ApiError> error = natsGo.createStream(config.build());
        if (error.isPresent()) {
            throw KvBucketActions.bucketCreationError(name, error.get());
        }
        return printBucketInfo(session, natsGo.streamInfo(ObjectBucket.streamName(name)));
    }

    static int edit(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        long maxBytes = maxBytes(args);
        ObjectBucket store = ObjectBucket.open(session, args.argument("bucket"));
        StreamConfig oldConfig = store.streamInfo().config();
        StreamConfigBuilder config = baseConfig(store.name())
                .description(oldConfig.description())
                .maxAgeNanos(oldConfig.maxAgeNanos())
                .storage(oldConfig.storage())
                .compression(oldConfig.compression())
                .metadata(oldConfig.metadata())
                .placement(oldConfig.placement())
                .maxBytes(args.isExplicit("max-bucket-size") ? maxBytes : oldConfig.maxBytes())
                .numReplicas(args.isExplicit("replicas") ? (int) args.number("replicas") : oldConfig.numReplicas());
        applyFlags(config, args);
        store.natsGo().updateStream(config.build());
        return printBucketInfo(session, store.streamInfo());
    }

    private static long maxBytes(ParsedArgs args) throws CommandException {
        return ByteSizeParser.parse(args.string("max-bucket-size"), LONG_BITS);
    }

    /** Returns the stream settings common to all object stores. The server supplies defaults for the rest. */
    private static StreamConfigBuilder baseConfig(String name) {
        StreamConfigBuilder config = StreamConfig.builder()
                .name(ObjectBucket.streamName(name))
                .subjects(ObjectBucket.subjects(name))
                .discard(Discard.NEW)
                .allowRollup(true)
                .allowDirect(true)
                .compression("none");
        return config;
    }

    /** Applies the explicitly set flags. */
    private static void applyFlags(StreamConfigBuilder config, ParsedArgs args) {
        if (args.isExplicit("description")) {
            config.description(args.string("description"));
        }
        if (args.isExplicit("ttl")) {
            config.maxAgeNanos(args.durationNanos("ttl"));
        }
        if (args.isExplicit("metadata")) {
            config.metadata(MetadataFlags.parse(args.strings("metadata")));
        }
        if (args.isExplicit("compress")) {
            config.compression(args.isTrue("compress") ? "s2" : "none");
        }
        if (!args.string("cluster").isEmpty() || !args.strings("tags").isEmpty()) {
            config.placement(new Placement(args.string("cluster"), args.strings("tags"), ""));
        }
    }

    static int ls(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        if (args.hasArgument("bucket")) {
            return ObjectActions.ls(session);
        }
        session.connection();
        List<StreamInfo> stores = new JsmClient(session)
                .listStreams("").streams().stream()
                        .filter(stream -> ObjectBucket.isBucket(stream.config().name()))
                        .toList();
        if (stores.isEmpty()) {
            session.printLine("No Object Store buckets found");
        } else if (args.isTrue("names")) {
            stores.forEach(stream ->
                    session.printLine(ObjectBucket.bucketNameOf(stream.config().name())));
        } else {
            session.print(ObjectReport.renderStores(stores, session.reportContext()));
        }
        return 0;
    }

    static int info(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String argument = args.argument("bucket");
        String name = argument.isEmpty()
                ? KvBucketActions.promptForBucket(
                        session, ObjectBucket::isBucket, ObjectBucket::bucketNameOf, "no Object buckets found\n")
                : argument;
        ObjectBucket store = ObjectBucket.open(session, name);
        return args.hasArgument("file")
                ? ObjectActions.info(session, store)
                : printBucketInfo(session, store.streamInfo());
    }

    static int del(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        if (args.hasArgument("file")) {
            return ObjectActions.del(session);
        }
        String name = args.argument("bucket");
        ObjectBucket store = ObjectBucket.open(session, name);
        if (!KvBucketActions.confirmUnlessForced(
                session, "Delete bucket " + name + " and all its files?", "Skipping delete")) {
            return 0;
        }
        store.natsGo().deleteStream(ObjectBucket.streamName(store.name()));
        return 0;
    }

    /** Seals a bucket, which makes it permanently read-only. */
    static int seal(CliSession session) throws CommandException {
        String name = session.args().argument("bucket");
        String question = "Really seal Bucket " + name + ", sealed buckets can not be unsealed or modified";
        if (!session.args().isTrue("force") && !Confirmations.confirm(session, question)) {
            return 0;
        }
        ObjectBucket store = ObjectBucket.open(session, name);
        StreamConfigBuilder config = store.streamInfo().config().toBuilder().sealed(true);
        store.natsGo().updateStream(config.build());
        session.printLine(name + " has been sealed");
        return printBucketInfo(session, store.streamInfo());
    }

    static int printBucketInfo(CliSession session, StreamInfo stream) {
        session.print(ObjectReport.renderStore(stream, session.reportContext()));
        return 0;
    }
}
