package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nats.client.Connection;
import io.nats.client.ConsumerContext;
import io.nats.client.FetchConsumeOptions;
import io.nats.client.FetchConsumer;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.nats.client.Subscription;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.PublishAck;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the NATS Java client over TCP against a simulated three-server cluster that runs at 10x speed. */
@SuppressWarnings("try") // Connection.close() may throw InterruptedException
final class JavaClientTest {
    private static final int MESSAGES = 60;

    @SuppressWarnings("NullAway.Init") // set in @BeforeAll
    private static ServedCluster cluster;

    @BeforeAll
    static void startCluster() {
        cluster = ServedCluster.start(ServedCluster.Settings.of("C1:3", 1, "10x"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
        assertThat(cluster.failure()).isNull();
    }

    private static Connection connect(String urls) throws IOException, InterruptedException {
        return Nats.connect(options(urls, "app").build());
    }

    private static Options.Builder options(String urls, String password) {
        return new Options.Builder()
                .server(urls)
                .userInfo("app", password)
                .maxReconnects(-1)
                .reconnectWait(Duration.ofMillis(20))
                .errorListener(new io.nats.client.ErrorListener() {});
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static StreamInfo createStream(Connection connection, String name)
            throws IOException, JetStreamApiException {
        return connection
                .jetStreamManagement()
                .addStream(StreamConfiguration.builder()
                        .name(name)
                        .subjects(name + ".>")
                        .replicas(3)
                        .storageType(StorageType.File)
                        .build());
    }

    @Test
    void routesMessagesBetweenServers() throws Exception {
        try (Connection first = connect(cluster.url(0));
                Connection second = connect(cluster.url(1))) {
            Subscription subscription = second.subscribe("plain.*.x");
            second.flush(Duration.ofSeconds(2));
            assertThat(requestPong(first, second)).isEqualTo("pong");
            first.publish("plain.a.x", bytes("hello"));
            Message message = subscription.nextMessage(Duration.ofSeconds(2));
            assertThat(message.getSubject()).isEqualTo("plain.a.x");
            assertThat(message.getData()).isEqualTo(bytes("hello"));
        }
    }

    private static String requestPong(Connection first, Connection second) throws InterruptedException {
        io.nats.client.Dispatcher dispatcher =
                second.createDispatcher(message -> second.publish(message.getReplyTo(), bytes("pong")));
        dispatcher.subscribe("ping", "queue");
        Message response = null;
        for (int i = 0; response == null && i < 100; i++) {
            response = first.request("ping", bytes("?"), Duration.ofMillis(200));
        }
        return response == null ? "" : new String(response.getData(), StandardCharsets.UTF_8);
    }

    @Test
    void rejectsWrongPassword() {
        assertThatThrownBy(() -> Nats.connect(options(cluster.url(0), "no")
                        .maxReconnects(0)
                        .ignoreDiscoveredServers()
                        .connectionTimeout(Duration.ofSeconds(2)) // the client waits for the full timeout
                        .build()))
                .hasMessageContaining("Authentication");
    }

    @Test
    void managesStreamsAndDeduplicatesPublishes() throws Exception {
        try (Connection connection = connect(cluster.urls())) {
            assertThat(connection.getServerInfo().getVersion()).isEqualTo("2.14.5");
            StreamInfo created = createStream(connection, "MANAGED");
            assertThat(created.getClusterInfo().getReplicas()).hasSize(2);
            JetStream jetStream = connection.jetStream();
            PublishOptions options = PublishOptions.builder()
                    .messageId("one")
                    .expectedStream("MANAGED")
                    .build();
            PublishAck first = jetStream.publish("MANAGED.a", bytes("1"), options);
            PublishAck second = jetStream.publish("MANAGED.a", bytes("1"), options);
            assertThat(List.of(first.getSeqno(), second.getSeqno())).containsExactly(1L, 1L);
            assertThat(second.isDuplicate()).isTrue();
            JetStreamManagement management = connection.jetStreamManagement();
            assertThat(management.getStreamNames()).contains("MANAGED");
            assertThat(management.getMessage("MANAGED", 1).getData()).isEqualTo(bytes("1"));
            assertThat(management.purgeStream("MANAGED").getPurged()).isEqualTo(1);
            assertThat(management.deleteStream("MANAGED")).isTrue();
            assertThatThrownBy(() -> management.getStreamInfo("MANAGED")).hasMessageContaining("10059");
        }
    }

    @Test
    void pullConsumerDeliversAndAcceptsAcks() throws Exception {
        try (Connection connection = connect(cluster.urls())) {
            createStream(connection, "PULLED");
            JetStream jetStream = connection.jetStream();
            for (int i = 1; i <= 5; i++) {
                jetStream.publish("PULLED.x", bytes("m" + i));
            }
            ConsumerContext consumer = createConsumer(connection, "PULLED");
            List<String> bodies = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                Message message = consumer.next(Duration.ofSeconds(5));
                bodies.add(new String(message.getData(), StandardCharsets.UTF_8));
                message.ackSync(Duration.ofSeconds(5));
            }
            assertThat(bodies).containsExactly("m1", "m2", "m3", "m4", "m5");
            assertThat(consumer.getConsumerInfo().getAckFloor().getStreamSequence())
                    .isEqualTo(5);
        }
    }

    private static ConsumerContext createConsumer(Connection connection, String stream) throws Exception {
        return connection
                .getStreamContext(stream)
                .createOrUpdateConsumer(
                        ConsumerConfiguration.builder().durable("D").build());
    }

    @Test
    void nothingAcknowledgedIsLostWhenTheLeaderIsKilledAndAnotherStepsDown() throws Exception {
        try (Connection connection = connect(cluster.urls())) {
            StreamInfo info = createStream(connection, "SAFE");
            SortedSet<String> acknowledged = new TreeSet<>();
            JetStream jetStream = connection.jetStream();
            for (int i = 0; i < MESSAGES; i++) {
                if (i == MESSAGES / 3) {
                    String leader = info.getClusterInfo().getLeader();
                    assertThat(cluster.execute("kill " + leader).isOk()).isTrue();
                } else if (i == 2 * MESSAGES / 3) {
                    assertThat(cluster.execute("start " + killedServer()).isOk())
                            .isTrue();
                    assertThat(cluster.execute("nats stream cluster step-down SAFE"))
                            .isNotNull();
                }
                publishUntilAcknowledged(jetStream, String.format("%03d", i), acknowledged);
            }
            assertThat(acknowledged).hasSize(MESSAGES);
            assertThat(consumeAll(connection, "SAFE", acknowledged.size())).containsAll(acknowledged);
        }
    }

    private static String killedServer() {
        String status = cluster.execute("status").text();
        for (String word : status.split(" ")) {
            if (word.endsWith("=killed")) {
                return word.substring(0, word.indexOf('='));
            }
        }
        throw new AssertionError(status);
    }

    /** Retries with the same message id until the publish is acknowledged, as an application would. */
    private static void publishUntilAcknowledged(JetStream jetStream, String body, SortedSet<String> acknowledged)
            throws InterruptedException {
        PublishOptions options = PublishOptions.builder()
                .messageId("id-" + body)
                .streamTimeout(Duration.ofSeconds(1))
                .build();
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!acknowledged.contains(body) && System.nanoTime() < deadline) {
            try {
                jetStream.publish("SAFE.x", bytes(body), options);
                acknowledged.add(body);
            } catch (IOException | JetStreamApiException e) {
                Thread.onSpinWait();
            }
        }
    }

    private static SortedSet<String> consumeAll(Connection connection, String stream, int count) throws Exception {
        ConsumerContext consumer = createConsumer(connection, stream);
        SortedSet<String> bodies = new TreeSet<>();
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (bodies.size() < count && System.nanoTime() < deadline) {
            FetchConsumeOptions options = FetchConsumeOptions.builder()
                    .maxMessages(count)
                    .expiresIn(1_000)
                    .build();
            try (FetchConsumer fetch = consumer.fetch(options)) {
                for (Message message = fetch.nextMessage(); message != null; message = fetch.nextMessage()) {
                    bodies.add(new String(message.getData(), StandardCharsets.UTF_8));
                    message.ack();
                }
            }
        }
        return bodies;
    }
}
