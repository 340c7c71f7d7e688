package wavetank.testkit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.check.Invariant;

class ClusterClientTest {
    private static final byte[] DATA = "data".getBytes(StandardCharsets.UTF_8);

    private final Cluster cluster = Cluster.builder().account("TENANT").build();
    private final StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");

    @Test
    void storesAndDeduplicatesMessages() {
        Headers id = Headers.of("Nats-Msg-Id", "a");
        cluster.publish("orders.new", DATA, id);
        assertThat(cluster.publish("orders.new", DATA, id)).isEqualTo(new PublishAck("ORDERS", 1, true));
        assertThat(orders.messages()).extracting(StreamMessage::text).containsExactly("data");
        assertThat(orders.message(1).orElseThrow().headers()).isEqualTo(id);
        assertThat(orders.message(2)).isEmpty();
        assertThat(orders.info().state().messages()).isEqualTo(1);
        assertThat(cluster.request("$JS.API.STREAM.INFO.ORDERS", "")).contains("\"messages\":1");
    }

    @Test
    void reportsEachKindOfFailure() {
        assertThatThrownBy(() -> cluster.publish("other", DATA)).isInstanceOf(NoRespondersException.class);
        assertThatThrownBy(() -> cluster.publish("orders.new", DATA, Headers.of("Nats-Expected-Last-Sequence", "9")))
                .isInstanceOfSatisfying(ApiErrorException.class, e -> {
                    assertThat(e.errorCode()).isEqualTo(10071);
                    assertThat(e.statusCode()).isEqualTo(400);
                })
                .hasMessageContaining("seed 1");

        orders.followers().forEach(cluster::pause);
        Duration before = cluster.now();
        assertThatThrownBy(() -> cluster.client().timeout(ofMillis(300)).publish("orders.new", DATA))
                .isInstanceOf(RequestTimeoutException.class);
        assertThat(cluster.now().minus(before)).isEqualTo(ofMillis(300));

        cluster.healAndSettle();
        assertThat(orders.messages())
                .as("the publish that timed out, exactly once")
                .hasSize(1);
    }

    @Test
    void waitsForAServerUntilTheTimeout() {
        cluster.servers().forEach(cluster::kill);
        Duration before = cluster.now();
        assertThatThrownBy(() -> cluster.publish("orders.new", DATA))
                .isInstanceOf(RequestTimeoutException.class)
                .hasMessageContaining("could not connect to any server");
        assertThat(cluster.now().minus(before)).isEqualTo(ofSeconds(5));
    }

    @Test
    void prefersTheLargerSideOfAPartitionUnlessAServerIsChosen() {
        cluster.partition("n1");
        cluster.runUntil(() -> orders.leader().isPresent(), ofSeconds(30));
        assertThat(cluster.publish("orders.new", DATA).sequence()).isEqualTo(1);
        assertThatThrownBy(() -> cluster.client().via("n1").publish("orders.new", DATA))
                .isInstanceOf(JetStreamException.class);
    }

    @Test
    void fetchesAndAcknowledges() {
        ConsumerHandle worker = orders.addConsumer("WORKER");
        assertThat(worker.fetch(1, Duration.ZERO)).isEmpty();
        for (int i = 0; i < 4; i++) {
            cluster.publish("orders.new", DATA);
        }
        List<ReceivedMessage> messages = worker.fetch(10);
        assertThat(messages).extracting(ReceivedMessage::sequence).containsExactly(1L, 2L, 3L, 4L);
        messages.get(0).ack();
        messages.get(1).term();
        messages.get(2).nak(ofSeconds(10));
        messages.get(3).inProgress();
        messages.get(3).nak();

        assertThat(worker.fetch(10)).extracting(ReceivedMessage::sequence).containsExactly(4L);
        assertThat(worker.fetch(1, ofSeconds(15))).singleElement().satisfies(message -> {
            assertThat(message.sequence()).isEqualTo(3);
            assertThat(message.deliveryCount()).isEqualTo(2);
        });
        assertThat(worker.info().ackFloor().streamSeq()).isEqualTo(2);
        assertThat(worker.info().numAckPending()).isEqualTo(2);
    }

    @Test
    void fetchWithoutWaitingReturnsTheAvailableMessages() {
        ConsumerHandle worker = orders.addConsumer("WORKER");
        cluster.publish("orders.new", DATA);
        cluster.runFor(ofSeconds(2));
        Duration before = cluster.now();
        assertThat(worker.fetch(10, Duration.ZERO)).hasSize(1);
        assertThat(cluster.now().minus(before)).isLessThan(ofMillis(100));
    }

    @Test
    void updatesAndDeletes() {
        ConsumerHandle worker = orders.addConsumer("WORKER");
        worker.update(worker.config().toBuilder().maxRequestBatch(2).build());
        assertThatThrownBy(() -> worker.fetch(3))
                .isInstanceOf(ApiErrorException.class)
                .hasMessageContaining("409 Exceeded MaxRequestBatch");
        worker.delete();
        assertThat(worker.exists()).isFalse();

        orders.update(orders.config().toBuilder().maxMsgs(3).build());
        for (int i = 0; i < 4; i++) {
            cluster.publish("orders.new", DATA);
        }
        orders.deleteMessage(3);
        assertThat(orders.messages()).extracting(StreamMessage::sequence).containsExactly(2L, 4L);
        orders.purge(">", 1);
        assertThat(orders.messages()).extracting(StreamMessage::sequence).containsExactly(4L);
        orders.purge();
        assertThat(orders.messages()).isEmpty();
        orders.delete();
        assertThat(cluster.streams()).isEmpty();
        assertThatThrownBy(orders::info).hasMessageContaining("(10059)");
        cluster.healAndSettle();
    }

    @Test
    void keepsStreamsOfTheSameNameInTwoAccountsApart() {
        ClusterClient tenant = cluster.account("TENANT");
        StreamHandle other = tenant.addStream("ORDERS", 3, "orders.>");
        assertThat(other.groupName()).isEqualTo("TENANT/ORDERS");
        tenant.publish("orders.new", DATA);
        other.addConsumer("WORKER").fetch(1).get(0).ack();
        long term = orders.status().term();
        other.stepDown();
        cluster.kill(other.followers().get(0));
        cluster.healAndSettle();

        assertThat(other.messages()).hasSize(1);
        assertThat(other.status().term()).isGreaterThan(term);
        assertThat(orders.messages()).isEmpty();
        assertThat(orders.consumers()).isEmpty();
    }

    @Test
    void findsAStreamThatARawRequestCreated() {
        cluster.account("TENANT").request("$JS.API.STREAM.CREATE.RAW", "{\"name\":\"RAW\",\"num_replicas\":3}");
        assertThat(cluster.account("TENANT").stream("RAW").leader()).isPresent();
        assertThat(cluster.streams()).containsExactly(orders);
    }

    @Test
    void acknowledgedPublishesReachTheLedger() {
        Cluster lossy = Cluster.builder().allow(Invariant.values()).build();
        StreamHandle memory = lossy.addStream(
                StreamConfig.builder("M").storage(Storage.MEMORY).build());
        lossy.publish("M", DATA);
        lossy.kill(memory.leader().orElseThrow());
        lossy.healAndSettle();
        assertThat(lossy.harness().messageLedger().audit().lost()).isEqualTo(1);
    }

    @Test
    void worksOnAStandaloneServer() {
        Cluster single = Cluster.builder().servers(1).build();
        StreamHandle stream = single.addStream("S", 1);
        single.publish("S", DATA);
        single.kill("n1");
        single.healAndSettle();
        assertThat(stream.leader()).contains("n1");
        assertThat(stream.addConsumer("C").fetch(1)).hasSize(1);
    }

    @Test
    void runsWorkloadsUntilTheClusterSettles() {
        orders.addConsumer("WORKER");
        WorkloadHandle publisher = cluster.start(Workload.publish("orders.new").ratePerSecond(10));
        WorkloadHandle consumer = cluster.start(Workload.consume("ORDERS", "WORKER"));
        cluster.runFor(ofMillis(950));
        assertThat(publisher.acknowledged()).isEqualTo(10);
        assertThat(consumer.received()).isEqualTo(10);

        cluster.kill(orders.leader().orElseThrow());
        cluster.runFor(ofSeconds(1));
        cluster.healAndSettle();
        assertThat(publisher.isDone()).isTrue();
        assertThat(publisher.acknowledged() + publisher.failed()).isEqualTo(20);
    }

    @Test
    void restartedPublisherRunsOneTimer() {
        WorkloadHandle publisher = cluster.start(Workload.publish("orders.new").ratePerSecond(1));
        cluster.runFor(ofMillis(500));
        publisher.stop();
        publisher.start();
        cluster.runFor(ofMillis(900));
        assertThat(publisher.acknowledged()).as("one message at each start").isEqualTo(2);
    }
}
