package wavetank.sim.natscli.backup;

import java.io.ByteArrayOutputStream;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.kernel.Micros;
import wavetank.sim.json.natscli.BackupMetadata;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;

/** Receiver of a stream archive that the server sends in chunks (jsm.go {@code createSnapshot}). */
final class BackupDownload {
    private static final long IDLE_TIMEOUT_MICROS = 5 * Micros.SECOND;
    private static final String STATUS_COMPLETE = "204";

    private final CliSession session;
    private final ByteArrayOutputStream archive = new ByteArrayOutputStream();
    private final String inbox;
    private int chunks;
    private boolean finished;
    private String error = "";

    BackupDownload(CliSession session) {
        this.session = session;
        this.inbox = session.newInbox();
    }

    /** Requests the backup and returns the stream's configuration and state. */
    BackupMetadata start(JsmClient api, String stream, BackupActions.BackupOptions options) throws CommandException {
        ApiRequest.StreamBackup request =
                new ApiRequest.StreamBackup(inbox, !options.consumers(), options.chunkSize(), options.windowSize());
        return api.startBackup(stream, request, options.checkMessages());
    }

    /** Receives chunks until the archive is complete or the server goes idle. Returns whether it is complete. */
    boolean awaitCompletion() throws CommandException {
        CliConnection connection = session.connection();
        Runnable unsubscribe = connection.subscribe(inbox, "", this::onMessage);
        int chunksBeforeWait;
        do {
            chunksBeforeWait = chunks;
            int chunksSeen = chunksBeforeWait;
            connection.await(
                    () -> finished || chunks > chunksSeen, Math.max(session.timeoutMicros(), IDLE_TIMEOUT_MICROS));
        } while (!finished && chunks > chunksBeforeWait);
        unsubscribe.run();
        if (!error.isEmpty()) {
            throw CommandException.of(error);
        }
        return finished;
    }

    private void onMessage(CliConnection.Message message) {
        if (finished) {
            return;
        }
        if (message.payload().size() == 0) {
            finished = true;
            String status = message.headers().get("Status");
            boolean succeeded = status.isEmpty() || status.equals(STATUS_COMPLETE);
            error = succeeded ? "" : status + " " + message.headers().get("Description");
            return;
        }
        if (!message.reply().isEmpty()) {
            session.requireConnection().publish(message.reply(), Headers.NONE, Payload.EMPTY);
        }
        archive.writeBytes(message.payload().toBytes());
        chunks++;
    }

    int chunks() {
        return chunks;
    }

    byte[] archive() {
        return archive.toByteArray();
    }
}
