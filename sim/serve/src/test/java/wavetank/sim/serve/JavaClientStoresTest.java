package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamSubscription;
import io.nats.client.KeyValue;
import io.nats.client.Message;
import io.nats.client.MessageConsumer;
import io.nats.client.Nats;
import io.nats.client.ObjectStore;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.KeyValueOperation;
import io.nats.client.api.KeyValueWatcher;
import io.nats.client.api.ObjectStoreConfiguration;
import io.nats.client.api.OrderedConsumerConfiguration;
import io.nats.client.api.Replica;
import io.nats.client.api.StreamConfiguration;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests the Java client's key-value store, object store, and push and ordered consumers while leaders are killed or
 * step down. The cluster has three servers and runs at 10x speed.
 */
@SuppressWarnings("try") // Connection.close() may throw InterruptedException
final class JavaClientStoresTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration HEARTBEAT = Duration.ofMillis(200);
    private static final int MESSAGES = 40;

    @SuppressWarnings("NullAway.Init") // set in @BeforeAll
    private static ServedCluster cluster;

    @BeforeAll
    static void startCluster() {
        cluster = ServedCluster.start(ServedCluster.Settings.of("C1:3", 2, "10x"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
        assertThat(cluster.failure()).isNull();
    }

    private static Connection connect() throws IOException, InterruptedException {
        return Nats.connect(new Options.Builder()
                .server(cluster.urls())
                .userInfo("app", "app")
                .maxReconnects(-1)
                .reconnectWait(Duration.ofMillis(20))
                .errorListener(new io.nats.client.ErrorListener() {})
                .build());
    }

    private static void execute(String line) {
        assertThat(cluster.execute(line).isOk()).as(line).isTrue();
    }

    private static void restartKilledServers() {
        for (String word : cluster.execute("status").text().split(" ")) {
            if (word.endsWith("=killed")) {
                execute("start " + word.substring(0, word.indexOf('=')));
            }
        }
    }

    /** Retries until the call succeeds, as an application would. */
    private static <T> T retry(Callable<T> call) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                return call.call();
            } catch (IOException | JetStreamApiException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
            }
        }
    }

    private static void await(String description, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime())
                    .as("timed out waiting for " + description)
                    .isLessThan(deadline);
            Thread.sleep(5);
        }
    }

    /**
     * Returns whether all replicas are current. As on real servers, a consumer placed on a lagging replica returns
     * stale data.
     */
    private static boolean allReplicasCurrent(Connection connection, String stream) {
        try {
            return connection.jetStreamManagement().getStreamInfo(stream).getClusterInfo().getReplicas().stream()
                    .allMatch(Replica::isCurrent);
        } catch (IOException | JetStreamApiException e) {
            return false;
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void keysKeepTheirValuesWhenTheLeaderIsKilled() throws Exception {
        try (Connection connection = connect()) {
            connection
                    .keyValueManagement()
                    .create(KeyValueConfiguration.builder("CONFIG")
                            .maxHistoryPerKey(5)
                            .replicas(3)
                            .build());
            KeyValue bucket = connection.keyValue("CONFIG");
            List<String> watchEvents = new CopyOnWriteArrayList<>();
            bucket.watchAll(new KeyValueWatcher() {
                @Override
                public void watch(KeyValueEntry entry) {
                    watchEvents.add(entry.getKey() + " " + entry.getOperation());
                }

                @Override
                public void endOfData() {
                    watchEvents.add("end of data");
                }
            });
            bucket.put("color", "red");
            long revision = bucket.put("color", "green");
            bucket.put("shape", "round");
            assertThat(bucket.update("color", "blue", revision)).isEqualTo(4);
            assertThatThrownBy(() -> bucket.update("color", "black", revision)).hasMessageContaining("10071");
            assertThatThrownBy(() -> bucket.create("shape", "square".getBytes(StandardCharsets.UTF_8)))
                    .isInstanceOf(JetStreamApiException.class);
            execute("kill leader of KV_CONFIG");
            assertThat(retry(() -> bucket.get("color").getValueAsString())).isEqualTo("blue");
            retry(() -> bucket.put("size", "large"));
            restartKilledServers();
            await("the restarted replica to catch up", () -> allReplicasCurrent(connection, "KV_CONFIG"));
            assertThat(retry(() -> bucket.history("color")).stream().map(KeyValueEntry::getValueAsString))
                    .containsExactly("red", "green", "blue");
            retry(() -> {
                bucket.delete("shape");
                return "";
            });
            assertThat(bucket.get("shape")).isNull();
            List<String> keys = retry(bucket::keys);
            assertThat(keys).containsExactlyInAnyOrder("color", "size");
            bucket.purge("color");
            assertThat(bucket.history("color").stream().map(KeyValueEntry::getOperation))
                    .containsExactly(KeyValueOperation.PURGE);
            await("the purge event", () -> watchEvents.contains("color PURGE"));
            assertThat(watchEvents).startsWith("end of data", "color PUT").contains("size PUT", "shape DELETE");
        }
    }

    @Test
    void objectStoreRoundTripsObjects() throws Exception {
        try (Connection connection = connect()) {
            connection
                    .objectStoreManagement()
                    .create(ObjectStoreConfiguration.builder("FILES")
                            .replicas(3)
                            .build());
            ObjectStore store = connection.objectStore("FILES");
            byte[] data = new byte[300_000];
            new Random(1).nextBytes(data);
            assertThat(store.put("report", data).getChunks()).isEqualTo(3);
            execute("nats stream cluster step-down OBJ_FILES");
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            retry(() -> {
                out.reset();
                return store.get("report", out);
            });
            assertThat(out.toByteArray()).isEqualTo(data);
            assertThat(store.getList()).hasSize(1);
            store.delete("report");
            assertThat(store.getInfo("report")).isNull();
        }
    }

    private static void publishAcrossKillAndStepDown(Connection connection, String stream, Set<String> acknowledged)
            throws Exception {
        JetStream publisher = connection.jetStream();
        for (int i = 0; i < MESSAGES; i++) {
            if (i == MESSAGES / 3) {
                execute("kill leader of " + stream);
            } else if (i == 2 * MESSAGES / 3) {
                restartKilledServers();
                execute("nats stream cluster step-down " + stream);
            }
            String body = String.format("%03d", i);
            PublishOptions options = PublishOptions.builder()
                    .messageId(body)
                    .streamTimeout(Duration.ofSeconds(1))
                    .build();
            retry(() -> publisher.publish(stream + ".x", body.getBytes(StandardCharsets.UTF_8), options));
            acknowledged.add(body);
        }
    }

    private static void createStream(Connection connection, String name) throws Exception {
        retry(() -> connection
                .jetStreamManagement()
                .addStream(StreamConfiguration.builder()
                        .name(name)
                        .subjects(name + ".>")
                        .replicas(3)
                        .build()));
    }

    @Test
    void pushConsumersReceiveAllAcknowledgedMessagesAcrossKillAndStepDown() throws Exception {
        try (Connection publisherConnection = connect();
                Connection consumerConnection = connect()) {
            createStream(publisherConnection, "PUSHED");
            Set<String> received = new ConcurrentSkipListSet<>();
            Dispatcher dispatcher = consumerConnection.createDispatcher();
            PushSubscribeOptions options = PushSubscribeOptions.builder()
                    .configuration(ConsumerConfiguration.builder()
                            .durable("D")
                            .deliverSubject("deliveries")
                            .deliverGroup("workers")
                            .build())
                    .build();
            for (int member = 0; member < 2; member++) {
                consumerConnection
                        .jetStream()
                        .subscribe(
                                "PUSHED.>",
                                "workers",
                                dispatcher,
                                message -> {
                                    received.add(text(message.getData()));
                                    message.ack();
                                },
                                false,
                                options);
            }
            SortedSet<String> acknowledged = new TreeSet<>();
            publishAcrossKillAndStepDown(publisherConnection, "PUSHED", acknowledged);
            await("all acknowledged messages", () -> received.containsAll(acknowledged));
        }
    }

    @Test
    void orderedConsumersMissNothingAndRepeatNothing() throws Exception {
        try (Connection connection = connect()) {
            createStream(connection, "ORDERED");
            JetStreamSubscription pushSubscription = connection
                    .jetStream()
                    .subscribe(
                            "ORDERED.>",
                            PushSubscribeOptions.builder()
                                    .ordered(true)
                                    .configuration(ConsumerConfiguration.builder()
                                            .idleHeartbeat(HEARTBEAT)
                                            .build())
                                    .build());
            List<String> pulledBodies = new CopyOnWriteArrayList<>();
            SortedSet<String> acknowledged = new TreeSet<>();
            try (MessageConsumer consumer = connection
                    .getStreamContext("ORDERED")
                    .createOrderedConsumer(new OrderedConsumerConfiguration())
                    .consume(
                            io.nats.client.ConsumeOptions.builder()
                                    .expiresIn(1_000)
                                    .build(),
                            message -> pulledBodies.add(text(message.getData())))) {
                publishAcrossKillAndStepDown(connection, "ORDERED", acknowledged);
                await("all acknowledged messages", () -> pulledBodies.size() >= MESSAGES);
                assertThat(consumer.isStopped()).isFalse();
            }
            List<String> received = new ArrayList<>();
            for (Message message = pushSubscription.nextMessage(TIMEOUT);
                    message != null && received.size() < MESSAGES;
                    message = received.size() < MESSAGES ? pushSubscription.nextMessage(TIMEOUT) : null) {
                received.add(text(message.getData()));
            }
            assertThat(received).containsExactlyElementsOf(acknowledged);
            assertThat(pulledBodies).containsExactlyElementsOf(acknowledged);
        }
    }
}
