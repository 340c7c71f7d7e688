package wavetank.sim.natscli.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.backup.BackupArchive;
import wavetank.sim.json.natscli.BackupMetadata;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.common.ByteSizeParser;
import wavetank.sim.natscli.format.Humanize;

/** Implementations of {@code stream backup} and {@code account backup}. */
final class BackupActions {
    static final String MEMORY_STREAM_ERROR = "memory streams do not support snapshots";

    private static final int DEFAULT_CHUNK_BYTES = 128 * 1024;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /**
     * Options of one backup.
     *
     * @param consumers whether to include the stream's consumers
     * @param checkMessages whether the server verifies the message checksums first
     * @param chunkSize chunk size in bytes
     * @param windowSize flow control window in bytes; 0 for the server's default
     */
    record BackupOptions(boolean consumers, boolean checkMessages, int chunkSize, int windowSize) {}

    private BackupActions() {}

    static int backupStream(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        StreamInfo stream = session.jetStream().streamInfo(args.argument("stream"));
        int chunkSize = parseSize(args.string("chunk-size"));
        BackupOptions options = new BackupOptions(
                args.isTrue("consumers"),
                args.isTrue("check"),
                chunkSize == 0 ? DEFAULT_CHUNK_BYTES : chunkSize,
                parseSize(args.string("window-size")));
        try {
            backUp(session, stream.config(), args.argument("target"), options);
        } catch (CommandException e) {
            throw e.withContext("snapshot failed");
        }
        return 0;
    }

    private static int parseSize(String text) throws CommandException {
        return text.isEmpty() ? 0 : (int) ByteSizeParser.parse(text, Integer.SIZE);
    }

    private static void backUp(CliSession session, StreamConfig stream, String target, BackupOptions options)
            throws CommandException {
        BackupDirectory directory = new BackupDirectory(session.files(), target);
        directory.initialize();
        if (stream.storage() == Storage.MEMORY) {
            throw CommandException.of(MEMORY_STREAM_ERROR);
        }
        BackupDownload download = new BackupDownload(session);
        BackupMetadata metadata = download.start(session.jetStream(), stream.name(), options);
        Instant start = session.now();
        boolean progress = session.args().isTrue("progress");
        session.print(
                BackupReport.renderStart(stream.name(), metadata.state().bytes(), progress, options.checkMessages()));
        boolean complete;
        try {
            complete = download.awaitCompletion();
        } finally {
            directory.writeArchive(download.archive());
        }
        directory.writeMetadata(metadata);
        long nanos = Duration.between(start, session.now()).toNanos();
        long uncompressedBytes = BackupArchive.uncompressedSize(download.archive());
        if (progress) {
            ProgressBar.printFinalFrame(
                    session, Math.max(uncompressedBytes, metadata.state().bytes()), nanos, Humanize::bytes);
        }
        session.printLine("");
        if (!complete) {
            throw CommandException.of("backup timed out after receiving no data for a long period");
        }
        session.printLine(formatSummary(stream.name(), download, uncompressedBytes, nanos));
    }

    private static String formatSummary(String stream, BackupDownload download, long uncompressedBytes, long nanos) {
        return "Received " + Humanize.bytes(download.archive().length) + " compressed data in "
                + Humanize.commas(download.chunks()) + " chunks for stream \"" + stream + "\" in "
                + ProgressBar.formatRounded(nanos, NANOS_PER_MILLI) + ", " + Humanize.bytes(uncompressedBytes)
                + " uncompressed ";
    }

    static int backupAccount(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String target = args.argument("target");
        List<StreamInfo> streams = requireAvailableStreams(session.jetStream().listStreams(""), args.isTrue("force"));
        session.print(BackupReport.renderAccountSummary(target, streams, session.reportContext()));
        if (!args.isTrue("force") && !session.confirm("Perform backup", false)) {
            return 0;
        }
        BackupDirectory.createDirectory(session.files(), target);
        List<String> warnings = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (StreamInfo stream : streams) {
            String error = tryBackUp(session, stream.config(), target);
            if (!error.isEmpty()) {
                (error.equals(MEMORY_STREAM_ERROR) ? warnings : failures)
                        .add(stream.config().name() + ": " + error);
            }
            session.printLine("");
        }
        session.print(BackupReport.renderProblems("Backup Warnings", warnings));
        session.print(BackupReport.renderProblems("Backup failures", failures));
        if (!failures.isEmpty() || args.isTrue("critical-warnings") && !warnings.isEmpty()) {
            throw CommandException.of("backup failed");
        }
        return 0;
    }

    /** Backs up one stream of an account backup. Returns the error message, or an empty string on success. */
    private static String tryBackUp(CliSession session, StreamConfig stream, String target) {
        ParsedArgs args = session.args();
        BackupOptions options =
                new BackupOptions(args.isTrue("consumers"), args.isTrue("check"), DEFAULT_CHUNK_BYTES, 0);
        try {
            backUp(session, stream, BackupDirectory.resolve(target, stream.name()), options);
            return "";
        } catch (CommandException e) {
            session.printLine("Backup of " + stream.name() + " failed: " + e.message());
            return e.message();
        }
    }

    private static List<StreamInfo> requireAvailableStreams(ApiResponse.StreamList list, boolean force)
            throws CommandException {
        String errorPrefix = "could not obtain stream information for ";
        if (!list.missing().isEmpty()) {
            throw CommandException.of(errorPrefix + list.missing().size() + " streams");
        }
        if (!force && !list.offline().isEmpty()) {
            throw CommandException.of(errorPrefix + list.offline().size() + " offline streams");
        }
        if (list.streams().isEmpty()) {
            throw CommandException.of("no streams found");
        }
        return list.streams();
    }
}
