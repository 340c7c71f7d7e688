package wavetank.sim.natscli.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.json.natscli.BackupMetadata;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliFileSystem;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.client.NatsGoClient;
import wavetank.sim.natscli.common.ConfigFiles;
import wavetank.sim.natscli.stream.StreamInfoReport;

/** Implementations of {@code stream restore} and {@code account restore}. */
final class RestoreActions {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final String RESTORE_FAILED = "restore failed";

    private RestoreActions() {}

    static int restore(CliSession session) throws CommandException {
        String directory = session.args().argument("file");
        BackupDirectory.requireDirectory(session.files(), directory);
        restore(session, session.jetStream(), directory);
        return 0;
    }

    private static void restore(CliSession session, JsmClient api, String path) throws CommandException {
        BackupDirectory directory = new BackupDirectory(session.files(), path);
        BackupMetadata backup = runWithErrorContext(RESTORE_FAILED, directory::readMetadata);
        String name = backup.config().name();
        if (runWithErrorContext("Could not check if the stream already exist", () -> streamExists(api, name))) {
            throw CommandException.of("Stream \"" + name + "\" already exist");
        }
        BackupMetadata toRestore = backup.withConfig(restoredConfig(session, backup.config()));
        session.print("Starting restore of Stream \"" + name + "\" from file \"" + path + "\"\n\n");
        Instant start = session.now();
        int chunks = runWithErrorContext(RESTORE_FAILED, () -> upload(session, api, directory, toRestore));
        long nanos = Duration.between(start, session.now()).toNanos();
        if (session.args().isTrue("progress")) {
            ProgressBar.printFinalFrame(
                    session, (long) chunks * RestoreUpload.CHUNK_BYTES, nanos, ProgressBar::formatDecimalBytes);
        }
        session.print(
                "\nRestored stream \"" + name + "\" in " + ProgressBar.formatRounded(nanos, NANOS_PER_SECOND) + "\n\n");
        printStreamInfo(session, runWithErrorContext("could not request Stream info", () -> api.streamInfo(name)));
    }

    /** A step that may fail. */
    @FunctionalInterface
    private interface Step<T> {
        T run() throws CommandException;
    }

    private static <T> T runWithErrorContext(String context, Step<T> step) throws CommandException {
        try {
            return step.run();
        } catch (CommandException e) {
            throw e.withContext(context);
        }
    }

    private static boolean streamExists(JsmClient api, String stream) throws CommandException {
        try {
            api.streamInfo(stream);
            return true;
        } catch (CommandException e) {
            if (e.message().equals(NatsGoClient.STREAM_NOT_FOUND_ERROR.toString())) {
                return false;
            }
            throw e;
        }
    }

    private static StreamConfig restoredConfig(CliSession session, StreamConfig original) throws CommandException {
        ParsedArgs args = session.args();
        StreamConfig base = args.string("config").isEmpty() ? original : ConfigFiles.readStreamConfig(session);
        if (!base.name().equals(original.name())) {
            throw CommandException.of("stream names may not be changed during restore");
        }
        StreamConfigBuilder config = base.toBuilder();
        if (!args.string("cluster").isEmpty() || !args.strings("tag").isEmpty()) {
            config.placement(new Placement(args.string("cluster"), args.strings("tag"), ""));
        }
        if (args.number("replicas") > 0) {
            config.numReplicas((int) args.number("replicas"));
        }
        return config.build();
    }

    private static int upload(CliSession session, JsmClient api, BackupDirectory directory, BackupMetadata toRestore)
            throws CommandException {
        byte[] archive = directory.readArchive();
        if (toRestore.config().storage() == Storage.MEMORY) {
            throw CommandException.of(BackupActions.MEMORY_STREAM_ERROR);
        }
        return new RestoreUpload(session, api.startRestore(toRestore), archive)
                .send(toRestore.config().name(), directory.archivePath());
    }

    /** Prints the stream information with an empty name, as the real CLI does. */
    private static void printStreamInfo(CliSession session, StreamInfo stream) {
        StreamConfigBuilder nameless = stream.config().toBuilder().name("");
        session.print(
                StreamInfoReport.renderBlock(stream.withConfig(nameless.build()), false, session.reportContext()));
    }

    static int restoreAccount(CliSession session) throws CommandException {
        CliFileSystem files = session.files();
        String directory = session.args().argument("directory");
        BackupDirectory.requireDirectory(files, directory);
        JsmClient api = session.jetStream();
        List<String> existingStreams = api.streamNames("");
        List<String> streams = listDirectory(files, directory);
        for (String stream : streams) {
            validateStreamDirectory(files, directory, stream, existingStreams);
        }
        session.print("Restoring backup of all " + streams.size() + " streams in directory \"" + directory + "\"\n\n");
        for (String stream : streams) {
            restore(session, api, BackupDirectory.resolve(directory, stream));
        }
        return 0;
    }

    private static List<String> listDirectory(CliFileSystem files, String directory) throws CommandException {
        try {
            return files.list(directory);
        } catch (IOException e) {
            throw CommandException.of("setup failed: open " + directory + ": " + e.getMessage());
        }
    }

    private static void validateStreamDirectory(
            CliFileSystem files, String directory, String stream, List<String> existingStreams)
            throws CommandException {
        String path = BackupDirectory.resolve(directory, stream);
        if (!files.isDirectory(path)) {
            throw CommandException.of("expected a directory \"" + stream + "\"");
        }
        if (existingStreams.contains(stream)) {
            throw CommandException.of("stream \"" + stream + "\" exists already");
        }
        new BackupDirectory(files, path).requireMetadata();
    }
}
