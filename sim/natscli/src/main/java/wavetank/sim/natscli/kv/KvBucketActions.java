package wavetank.sim.natscli.kv;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.client.NatsGoClient;

/** Implementations of the {@code kv} commands that act on whole buckets. */
public final class KvBucketActions {
    private static final int STREAM_NAME_IN_USE = 10058;
    private static final long MARKER_RETENTION_MINUTES = 30;

    private KvBucketActions() {}

    static int add(CliSession session) throws CommandException {
        String name = session.args().argument("bucket");
        KvBucketFlags flags = KvBucketFlags.parse(session.args());
        NatsGoClient natsGo = connectNatsGo(session);
        KvBucket.checkName(name);
        StreamConfig config = flags.toNewConfig(name);
        requestAccountInfo(natsGo, config);
        Optional<ApiError> error = natsGo.createStream(config);
        if (error.isPresent()) {
            if (error.get().errCode() == STREAM_NAME_IN_USE) {
                // Send the same stream info request as nats.go, which checks whether the existing stream differs only
                // in settings that older library versions defaulted differently. The response is not used here.
                natsGo.streamInfo(config.name());
            }
            throw bucketCreationError(name, error.get());
        }
        return printBucketInfo(session, natsGo.streamInfo(config.name()));
    }

    /** Converts a stream creation error as nats.go does. A name that is already in use has its own message. */
    public static CommandException bucketCreationError(String name, ApiError error) {
        if (error.errCode() != STREAM_NAME_IN_USE) {
            return CommandException.fromClientLibrary(error);
        }
        ApiError nameInUse = new ApiError(error.code(), error.errCode(), "stream name already in use");
        return CommandException.of("nats: bucket name already in use: " + name + "\n"
                + CommandException.fromClientLibrary(nameInUse).message());
    }

    /** Requests the account information as nats.go does: once, and a second time if the bucket uses per-key TTLs. */
    private static void requestAccountInfo(NatsGoClient natsGo, StreamConfig config) throws CommandException {
        natsGo.requestAccountInfo();
        if (KvBucketFlags.usesPerKeyTtl(config)) {
            natsGo.requestAccountInfo();
        }
    }

    static int edit(CliSession session) throws CommandException {
        KvBucketFlags flags = KvBucketFlags.parse(session.args());
        KvBucket bucket = KvBucket.open(session, session.args().argument("bucket"));
        NatsGoClient natsGo = bucket.natsGo();
        String stream = KvBucket.streamName(bucket.name());
        StreamConfig config = flags.toEditedConfig(natsGo.streamInfo(stream).config(), bucket.name());
        requestAccountInfo(natsGo, config);
        natsGo.updateStream(config);
        return printBucketInfo(session, natsGo.streamInfo(stream));
    }

    static int info(CliSession session) throws CommandException {
        String argument = session.args().argument("bucket");
        String name = argument.isEmpty()
                ? promptForBucket(session, KvBucket::isBucket, KvBucket::bucketNameOf, "no KV buckets found")
                : argument;
        KvBucket bucket = KvBucket.open(session, name);
        return printBucketInfo(session, bucket.natsGo().streamInfo(KvBucket.streamName(bucket.name())));
    }

    /**
     * Prompts the user to select a bucket.
     *
     * @param streamFilter selects the streams to offer
     * @param emptyMessage error message if no stream matches
     */
    public static String promptForBucket(
            CliSession session, Predicate<String> streamFilter, UnaryOperator<String> toBucketName, String emptyMessage)
            throws CommandException {
        session.connection();
        List<String> options = new JsmClient(session)
                .streamNames("").stream().filter(streamFilter).map(toBucketName).toList();
        if (options.isEmpty()) {
            throw CommandException.of(emptyMessage);
        }
        if (!session.isInteractive()) {
            throw CommandException.of("cannot prompt for user input without a terminal");
        }
        return session.choose("Select a Bucket", options);
    }

    private static int printBucketInfo(CliSession session, StreamInfo stream) {
        session.print(KvBucketReport.render(stream, session.reportContext()));
        return 0;
    }

    static int ls(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        if (args.hasArgument("bucket")) {
            return KvKeyActions.ls(session);
        }
        session.connection();
        List<StreamInfo> buckets = new JsmClient(session)
                .listStreams("").streams().stream()
                        .filter(stream -> KvBucket.isBucket(stream.config().name()))
                        .toList();
        if (args.isTrue("names")) {
            buckets.forEach(stream ->
                    session.printLine(KvBucket.bucketNameOf(stream.config().name())));
        } else if (buckets.isEmpty()) {
            session.printLine("No Key-Value buckets found");
        } else {
            session.print(KvTables.renderBuckets(buckets, session.reportContext()));
        }
        return 0;
    }

    static int del(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        if (args.hasArgument("key")) {
            return KvKeyActions.del(session);
        }
        String name = args.argument("bucket");
        if (!confirmUnlessForced(session, "Delete bucket " + name + "?", "Skipping delete")) {
            return 0;
        }
        NatsGoClient natsGo = connectNatsGo(session);
        KvBucket.checkName(name);
        if (!natsGo.deleteStream(KvBucket.streamName(name))) {
            throw CommandException.of("nats: bucket not found: " + name + "\n"
                    + CommandException.fromClientLibrary(NatsGoClient.STREAM_NOT_FOUND_ERROR)
                            .message());
        }
        return 0;
    }

    /**
     * Prompts for confirmation unless {@code --force} is set, and prints {@code declinedMessage} if the user declines.
     */
    public static boolean confirmUnlessForced(CliSession session, String question, String declinedMessage)
            throws CommandException {
        boolean confirmed = session.args().isTrue("force") || session.confirm(question, false);
        if (!confirmed) {
            session.printLine(declinedMessage);
        }
        return confirmed;
    }

    /** Purges the history of deleted keys, keeping delete markers from the last 30 minutes. */
    static int compact(CliSession session) throws CommandException {
        KvBucket bucket = KvBucket.open(session, session.args().argument("bucket"));
        String question =
                "Purge all historic values and audit trails for deleted keys in bucket " + bucket.name() + "?";
        if (!confirmUnlessForced(session, question, "Skipping delete")) {
            return 0;
        }
        for (KvEntry entry : bucket.readAll(bucket.watchOptions(">", DeliverPolicy.LAST_PER_SUBJECT))) {
            if (!entry.hasValue()) {
                boolean markerExpired =
                        entry.created().isBefore(session.now().minusSeconds(MARKER_RETENTION_MINUTES * 60));
                bucket.natsGo()
                        .purge(
                                KvBucket.streamName(bucket.name()),
                                bucket.subjectFilter(entry.key()),
                                markerExpired ? 0 : 1);
            }
        }
        return 0;
    }

    private static NatsGoClient connectNatsGo(CliSession session) throws CommandException {
        session.connection();
        return new NatsGoClient(session, new JsmClient(session));
    }
}
