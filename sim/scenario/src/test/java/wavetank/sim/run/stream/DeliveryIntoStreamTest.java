package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.cluster.client.ProtocolClient;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.TestSubscriber;
import wavetank.sim.run.captured.CapturedJson;
import wavetank.sim.run.captured.CapturedResponseChecker;

/** Checks that a stream stores deliveries and responses sent to its subjects, as in nats-server 2.14.5. */
final class DeliveryIntoStreamTest {
    private static ClusterFixture cluster(int servers) {
        return ClusterFixture.start(
                "scenario: stored deliveries\nclusters: [{name: C1, servers: " + servers + "}]\n", 4);
    }

    @ParameterizedTest
    @CsvSource({"3, stored-deliveries", "1, stored-deliveries-standalone"})
    void responsesMatchRealServers(int servers, String capture) {
        new CapturedResponseChecker(cluster(servers)).assertMatches(capture);
    }

    private final ClusterFixture fixture = cluster(3);

    private String request(String subject, String body) {
        return fixture.request(fixture.server("n1-c1"), subject, body);
    }

    private void createStream(String name) {
        request("$JS.API.STREAM.CREATE." + name, "{\"name\":\"" + name + "\",\"num_replicas\":3}");
    }

    private int messageCount(String stream) {
        return CapturedJson.parse(request("$JS.API.STREAM.INFO." + stream, ""))
                .path("state")
                .path("messages")
                .asInt();
    }

    private void createPushConsumer(String extraFields) {
        request(
                "$JS.API.CONSUMER.CREATE.O.c",
                "{\"stream_name\":\"O\",\"config\":{\"name\":\"c\",\"durable_name\":\"c\",\"deliver_subject\":\"T\""
                        + extraFields + "}}");
    }

    /** Six megabytes exceed the window that a consumer sends before it waits for a flow control response. */
    @Test
    void streamPubAckSatisfiesFlowControl() {
        createStream("O");
        createStream("T");
        for (int i = 0; i < 300; i++) {
            request("O", "x".repeat(20_000));
        }
        createPushConsumer(",\"flow_control\":true,\"idle_heartbeat\":60000000000");
        fixture.advance(10 * SECOND);
        assertThat(messageCount("T")).isBetween(301, 310);
    }

    @Test
    void responsesToAnyRequestAreStored() {
        createStream("O");
        createStream("T");
        ProtocolClient client = TestSubscriber.subscribe(fixture, "APP", "other", (subject, body) -> {});
        client.publish("$JS.API.INFO", "T", new byte[0], new byte[0]);
        client.publish("O", "T", new byte[0], new byte[0]);
        fixture.advance(SECOND);
        assertThat(messageCount("T")).isEqualTo(2);
    }

    @Test
    void newStreamLeaderStoresRemainingDeliveries() {
        createStream("O");
        createStream("T");
        createPushConsumer("");
        request("O", "one");
        fixture.kill(fixture.leaderOf(new GroupRef.Stream("T")));
        fixture.advance(20 * SECOND);
        fixture.request(fixture.leaderOf(new GroupRef.Stream("O")), "O", "two");
        fixture.advance(SECOND);
        assertThat(CapturedJson.parse(
                                fixture.request(fixture.leaderOf(ClusterFixture.META), "$JS.API.STREAM.INFO.T", ""))
                        .path("state")
                        .path("messages")
                        .asInt())
                .isEqualTo(2);
    }
}
