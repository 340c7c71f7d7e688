package wavetank.sim.natscli.backup;

import java.util.Arrays;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.kernel.Micros;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.json.ResponseReader;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;

/** Sender of a stream archive to the server in chunks (jsm.go {@code restoreSnapshot}). */
final class RestoreUpload {
    static final int CHUNK_BYTES = 64 * 1024;

    /** Number of progress lines logged for a long transfer. */
    private static final int PROGRESS_LINES = 20;

    /** Time allowed for the server to unpack the archive. */
    private static final long RESTORE_TIMEOUT_MICROS = 60 * Micros.MINUTE;

    private final CliSession session;
    private final String subject;
    private final byte[] archive;
    private final int expectedChunks;

    /**
     * Creates an upload.
     *
     * @param subject delivery subject from the server's restore response
     */
    RestoreUpload(CliSession session, String subject, byte[] archive) {
        this.session = session;
        this.subject = subject;
        this.archive = archive;
        this.expectedChunks = 1 + archive.length / CHUNK_BYTES;
    }

    /** Sends the archive and returns the number of chunks. Logs the progress if the progress bar is disabled. */
    int send(String stream, String file) throws CommandException {
        log("Starting restore of \"" + stream + "\" from " + file + " using " + expectedChunks + " chunks");
        int chunksPerProgressLine = (expectedChunks + PROGRESS_LINES - 1) / PROGRESS_LINES;
        int sent = 0;
        for (int from = 0; from < archive.length; from += CHUNK_BYTES) {
            sendChunk(Arrays.copyOfRange(archive, from, Math.min(archive.length, from + CHUNK_BYTES)));
            if (sent > 0 && sent % chunksPerProgressLine == 0) {
                log("Sent " + sent + " chunks");
            }
            sent++;
        }
        log("Sent " + sent + " chunks, server will now restore the snapshot, this might take a long time");
        if (!(JsmClient.parseResponse(request(Payload.EMPTY, RESTORE_TIMEOUT_MICROS)) instanceof ApiResponse.Stream)) {
            throw CommandException.of("invalid final response type");
        }
        return sent;
    }

    private void sendChunk(byte[] chunk) throws CommandException {
        Payload response = request(Payload.of(chunk), session.timeoutMicros());
        if (ResponseReader.readError(response) != null) {
            throw CommandException.of("restore failed: " + GoText.quote(response.text()));
        }
    }

    private Payload request(Payload body, long timeoutMicros) throws CommandException {
        CliConnection.RequestResult result = session.connection().request(subject, Headers.NONE, body, timeoutMicros);
        if (result instanceof CliConnection.RequestResult.Success success) {
            return success.message().payload();
        }
        throw result instanceof CliConnection.RequestResult.NoResponders
                ? CommandException.noResponders()
                : CommandException.of("nats: timeout");
    }

    private void log(String text) {
        if (!session.args().isTrue("progress")) {
            session.logWhileConnected(text);
        }
    }
}
