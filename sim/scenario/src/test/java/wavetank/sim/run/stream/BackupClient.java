package wavetank.sim.run.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static wavetank.core.kernel.Micros.SECOND;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import tools.jackson.databind.JsonNode;
import wavetank.sim.cluster.client.ClientLibrary;
import wavetank.sim.cluster.client.ClientSubscription;
import wavetank.sim.cluster.client.ProtocolClient;
import wavetank.sim.cluster.client.RoutedMessage;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.captured.CapturedJson;

/** A test client that backs up and restores streams with the same protocol as the {@code nats} CLI. */
final class BackupClient implements ProtocolClient.Receiver {
    private static final byte[] EMPTY = new byte[0];
    private static final int CHUNK_BYTES = 1_000;

    private final ClusterFixture fixture;
    private final ProtocolClient client;
    private final String inbox;
    private final Deque<RoutedMessage> received = new ArrayDeque<>();

    BackupClient(ClusterFixture fixture) {
        this.fixture = fixture;
        this.client = fixture.run()
                .cluster()
                .connectProtocolClient(
                        fixture.run().cluster().nextConnectionId(),
                        fixture.server("n1-c1"),
                        "APP",
                        "app",
                        ClientLibrary.NONE,
                        this,
                        true,
                        true);
        this.inbox = "_INBOX.backup" + client.identity().id();
        client.subscribe(inbox, "", "1");
        fixture.advance(SECOND);
    }

    @Override
    public void onMessage(ClientSubscription subscription, RoutedMessage message) {
        received.add(message);
    }

    @Override
    public void onNoResponders(ClientSubscription subscription, String reply, String subject) {
        throw new AssertionError("no responders for " + subject);
    }

    private RoutedMessage awaitMessage() {
        fixture.await("a response", 10 * SECOND, () -> !received.isEmpty());
        return received.remove();
    }

    private String request(String subject, byte[] body) {
        client.publish(subject, inbox, EMPTY, body);
        return new String(awaitMessage().body(), UTF_8);
    }

    /** Requests a backup in 1 KiB chunks and returns the metadata that the CLI saves next to the archive. */
    String requestBackup(String stream, int windowBytes) {
        String request =
                "{\"deliver_subject\":\"" + inbox + "\",\"chunk_size\":1024,\"window_size\":" + windowBytes + "}";
        JsonNode response = CapturedJson.parse(request("$JS.API.STREAM.SNAPSHOT." + stream, request.getBytes(UTF_8)));
        return "{\"config\":" + response.path("config") + ",\"state\":" + response.path("state") + "}";
    }

    /**
     * Receives a requested backup and returns the archive.
     *
     * @param ackChunks whether to acknowledge each chunk
     * @param finalStatus receives the status of the final message
     */
    byte[] receiveBackup(boolean ackChunks, StringBuilder finalStatus) {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        RoutedMessage message = awaitMessage();
        while (message.body().length > 0) {
            archive.writeBytes(message.body());
            if (ackChunks && !message.reply().isEmpty()) {
                client.publish(message.reply(), "", EMPTY, EMPTY);
            }
            message = awaitMessage();
        }
        finalStatus.append(new String(message.headerBlock(), UTF_8).strip());
        return archive.toByteArray();
    }

    void unsubscribe() {
        client.unsubscribe("1", 0);
    }

    /**
     * Restores a stream and returns the last response.
     *
     * @param meta the metadata that the CLI saves next to the archive
     */
    String restore(String stream, String meta, byte[] archive) {
        String subject = beginRestore(stream, meta);
        for (int from = 0; from < archive.length; from += CHUNK_BYTES) {
            String response =
                    request(subject, Arrays.copyOfRange(archive, from, Math.min(archive.length, from + CHUNK_BYTES)));
            if (!response.isEmpty()) {
                return response;
            }
        }
        return request(subject, EMPTY);
    }

    /** Requests a restore and returns the subject to send the archive to. */
    String beginRestore(String stream, String meta) {
        return CapturedJson.parse(request("$JS.API.STREAM.RESTORE." + stream, meta.getBytes(UTF_8)))
                .path("deliver_subject")
                .asString();
    }
}
