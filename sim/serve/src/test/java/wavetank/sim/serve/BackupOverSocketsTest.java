package wavetank.sim.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.Subscription;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests stream backup and restore over a real client connection. The Java client has no API for it, so the test sends
 * the same requests as the {@code nats} CLI.
 */
@SuppressWarnings("try") // Connection.close() may throw InterruptedException
final class BackupOverSocketsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MESSAGES = 50;

    private static JsonNode requestJson(Connection connection, String subject, String body)
            throws InterruptedException {
        return new JsonMapper().readTree(request(connection, subject, body.getBytes(UTF_8)));
    }

    private static byte[] request(Connection connection, String subject, byte[] body) throws InterruptedException {
        return Objects.requireNonNull(connection.request(subject, body, TIMEOUT), subject)
                .getData();
    }

    @Test
    void restoresStreamInAnotherCluster() throws Exception {
        List<byte[]> chunks = new ArrayList<>();
        String restoreRequest;
        try (ServedCluster cluster = ServedCluster.start(ServedCluster.Settings.of("C1:3", 1, "1x"));
                Connection connection = connect(cluster)) {
            createAndFillStream(connection);
            Subscription inbox = connection.subscribe("backup");
            JsonNode snapshotResponse = requestJson(
                    connection,
                    "$JS.API.STREAM.SNAPSHOT.ORDERS",
                    "{\"deliver_subject\":\"backup\",\"chunk_size\":1024}");
            restoreRequest = "{\"config\":" + snapshotResponse.path("config") + "}";
            for (Message m = inbox.nextMessage(TIMEOUT); m.getData().length > 0; m = inbox.nextMessage(TIMEOUT)) {
                chunks.add(m.getData());
                if (m.getReplyTo() != null) {
                    connection.publish(m.getReplyTo(), new byte[0]);
                }
            }
        }
        assertThat(chunks).hasSizeGreaterThan(1);
        try (ServedCluster cluster = ServedCluster.start(ServedCluster.Settings.of("C2:3", 2, "1x"));
                Connection connection = connect(cluster)) {
            String subject = requestJson(connection, "$JS.API.STREAM.RESTORE.ORDERS", restoreRequest)
                    .path("deliver_subject")
                    .asString();
            for (byte[] chunk : chunks) {
                assertThat(request(connection, subject, chunk)).isEmpty();
            }
            JsonNode restored = requestJson(connection, subject, "");
            assertThat(restored.path("state").path("messages").asInt()).isEqualTo(MESSAGES);
            assertThat(connection
                            .jetStreamManagement()
                            .getMessage("ORDERS", MESSAGES)
                            .getSubject())
                    .isEqualTo("orders." + (MESSAGES - 1));
        }
    }

    private static Connection connect(ServedCluster cluster) throws IOException, InterruptedException {
        return Nats.connect(new Options.Builder()
                .server(cluster.urls())
                .userInfo("app", "app")
                .build());
    }

    private static void createAndFillStream(Connection connection) throws Exception {
        connection
                .jetStreamManagement()
                .addStream(StreamConfiguration.builder()
                        .name("ORDERS")
                        .subjects("orders.>")
                        .replicas(3)
                        .build());
        for (int i = 0; i < MESSAGES; i++) {
            connection
                    .jetStream()
                    .publish("orders." + i, ("order " + i).repeat(i).getBytes(UTF_8));
        }
    }
}
