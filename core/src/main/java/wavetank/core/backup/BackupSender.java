package wavetank.core.backup;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.Arrays;
import java.util.Iterator;
import wavetank.core.api.Inbox;
import wavetank.core.api.Outbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;

/**
 * Sends a stream backup to a client in chunks, with a limit on the number of unacknowledged chunks (NATS
 * {@code streamSnapshot}). An empty message ends the transfer. After a successful transfer, this message has status
 * 204, or no status if the backup was smaller than one chunk. It has status 408 if the client unsubscribed or stopped
 * acknowledging.
 */
public final class BackupSender {
    /** The chunk size and the limit on unacknowledged data, in bytes; 0 selects the server default. */
    public record Window(int chunkBytes, int windowBytes) {
        private static final int KIB = 1_024;
        private static final int MIB = 1_024 * KIB;
        private static final int DEFAULT_CHUNK = 128 * KIB;
        private static final int DEFAULT_WINDOW = 8 * MIB;
        private static final int MAX_WINDOW = 32 * MIB;

        int chunkSize() {
            return clamp(chunkBytes == 0 ? DEFAULT_CHUNK : chunkBytes, MIB);
        }

        int maxOutstandingChunks() {
            return Math.max(1, clamp(windowBytes == 0 ? DEFAULT_WINDOW : windowBytes, MAX_WINDOW) / chunkSize());
        }

        private static int clamp(int size, int max) {
            return Math.min(Math.max(KIB, size), max);
        }
    }

    /** Time in virtual µs that the client has to subscribe after the response to its backup request. */
    private static final long INTEREST_TIMEOUT = 2 * SECOND;

    /**
     * Time in virtual µs to wait for an acknowledgment before the transfer is aborted (NATS
     * {@code defaultSnapshotAckTimeout}).
     */
    private static final long ACK_TIMEOUT = 5 * SECOND;

    private final ServerContext env;
    private final Outbox.Interest receiver;
    private final Inbox inbox;
    private final String ackSubjectPrefix;
    private final Window window;
    private final Chunker chunks;
    private final Runnable onFinished;
    private final Runnable interestListener = this::onInterestChanged;
    private int freeWindowSlots;
    private int sentChunks;
    private boolean started;
    private boolean finished;

    /**
     * Creates a sender.
     *
     * @param receiver the subscription that receives the chunks
     * @param ackSubjectPrefix prefix of the acknowledgment subjects; the chunk's size and number are appended as two
     *     tokens
     */
    public BackupSender(
            ServerContext env,
            Outbox.Interest receiver,
            String ackSubjectPrefix,
            Window window,
            Iterator<byte[]> bytes,
            Runnable onFinished) {
        this.env = env;
        this.receiver = receiver;
        this.inbox = env.outbox().inbox(receiver.account(), receiver.subject());
        this.ackSubjectPrefix = ackSubjectPrefix;
        this.window = window;
        this.chunks = new Chunker(bytes, window.chunkSize());
        this.onFinished = onFinished;
        this.freeWindowSlots = window.maxOutstandingChunks();
    }

    /** Starts sending once the receiver has subscribed, or after a timeout. */
    public void start() {
        env.outbox().addInterestListener(receiver, interestListener);
        if (env.outbox().hasExactInterest(receiver)) {
            startSending();
        } else {
            env.scheduler().schedule(INTEREST_TIMEOUT, this::startSending);
        }
    }

    /**
     * Schedules {@link #checkInterest} instead of calling it, because an interest listener must not be removed while it
     * is being notified.
     */
    private void onInterestChanged() {
        env.scheduler().schedule(0, this::checkInterest);
    }

    private void checkInterest() {
        boolean hasInterest = env.outbox().hasExactInterest(receiver);
        if (hasInterest) {
            startSending();
        } else if (started) {
            finish("408", "No Interest");
        }
    }

    private void startSending() {
        if (!started && !finished) {
            started = true;
            send();
        }
    }

    /** Handles the acknowledgment of a chunk. */
    public void onAck() {
        freeWindowSlots = Math.min(freeWindowSlots + 1, window.maxOutstandingChunks());
        if (started) {
            send();
        }
    }

    private void send() {
        while (!finished && freeWindowSlots > 0) {
            byte[] chunk = chunks.next();
            if (chunk.length < window.chunkSize()) {
                if (chunk.length > 0) {
                    deliver(Headers.NONE, chunk, "");
                }
                finish(sentChunks == 0 ? "" : "204", "");
            } else {
                freeWindowSlots--;
                sentChunks++;
                deliver(Headers.NONE, chunk, ackSubjectPrefix + "." + chunk.length + "." + sentChunks);
                int chunkNumber = sentChunks;
                env.scheduler().schedule(ACK_TIMEOUT, () -> onAckTimeout(chunkNumber));
            }
        }
    }

    /** Ends the transfer with status 408 if no chunk has been sent after the given one. */
    private void onAckTimeout(int chunkNumber) {
        if (chunkNumber == sentChunks) {
            finish("408", "No Flow Response");
        }
    }

    private void finish(String status, String description) {
        if (!finished) {
            stop();
            Headers headers = status.isEmpty() ? Headers.NONE : Headers.of("Status", status);
            deliver(description.isEmpty() ? headers : headers.with("Description", description), new byte[0], "");
            onFinished.run();
        }
    }

    /** Stops sending. */
    public void stop() {
        finished = true;
        env.outbox().removeInterestListener(receiver, interestListener);
    }

    private void deliver(Headers headers, byte[] bytes, String reply) {
        env.outbox().deliver(inbox, new Delivery("", "", "", reply, headers, Payload.of(bytes), 0, 0, 0));
    }

    /** Regroups byte arrays of arbitrary sizes into chunks of one size. */
    private static final class Chunker {
        private final Iterator<byte[]> pieces;
        private final int size;
        private byte[] piece = new byte[0];
        private int position;

        Chunker(Iterator<byte[]> pieces, int size) {
            this.pieces = pieces;
            this.size = size;
        }

        /** Returns the next chunk. The last one is shorter and may be empty. */
        byte[] next() {
            byte[] chunk = new byte[size];
            int filled = 0;
            while (filled < size && (position < piece.length || pieces.hasNext())) {
                if (position == piece.length) {
                    piece = pieces.next();
                    position = 0;
                }
                int length = Math.min(size - filled, piece.length - position);
                System.arraycopy(piece, position, chunk, filled, length);
                filled += length;
                position += length;
            }
            return filled == size ? chunk : Arrays.copyOf(chunk, filled);
        }
    }
}
