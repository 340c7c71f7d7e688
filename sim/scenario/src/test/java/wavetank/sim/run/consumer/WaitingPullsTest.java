package wavetank.sim.run.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;

/**
 * Tests the status messages that waiting pull requests receive when the consumer is deleted, or its leader changes or
 * stops.
 */
final class WaitingPullsTest {
    private static final String SCENARIO = ClusterFixture.FIVE_SERVERS
            + """
            meta leader: n5-c1
            streams:
              - {name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1-c1, n2-c1, n3-c1], leader: n1-c1,
                 consumers: [{name: W, leader: n2-c1}, {name: ONE, replicas: 1, leader: n2-c1}]}
            """;

    private final ClusterFixture fixture = ClusterFixture.start(SCENARIO, 1);
    private final List<String> received = new ArrayList<>();

    private final ResponseListener listener = new ResponseListener() {
        @Override
        public void onResponse(Headers headers, Payload payload) {
            received.add(headers.get("Status") + " " + headers.get("Description"));
        }

        @Override
        public void onNoResponders() {
            received.add("no responders");
        }

        @Override
        public void onDelivery(Delivery delivery) {
            received.add(
                    delivery.headers().get("Status") + " " + delivery.headers().get("Description"));
        }
    };

    private void pull(String consumer) {
        SimServer otherServer = fixture.server("n4-c1");
        fixture.run()
                .cluster()
                .connect(otherServer, "APP", "app")
                .request(
                        "$JS.API.CONSUMER.MSG.NEXT.ORDERS." + consumer,
                        Headers.NONE,
                        Payload.of("{\"batch\":1,\"expires\":60000000000}"),
                        listener);
        fixture.advance(SECOND);
    }

    @ParameterizedTest
    @CsvSource({"W, 409 Leadership Change", "ONE, ''"})
    void peerRemovalDoesNotReportConsumerDeleted(String consumer, String expectedStatus) {
        pull(consumer);
        assertThat(fixture.nats("stream cluster peer-remove ORDERS n2-c1 --force")
                        .exit())
                .isZero();
        fixture.advance(5 * SECOND);
        assertThat(String.join(", ", received)).isEqualTo(expectedStatus);
    }

    /** No other server can serve the pull, so the server sends a status before it stops. */
    @Test
    void stoppingServerSendsShutdownStatus() {
        pull("ONE");
        fixture.run().cluster().stop(fixture.server("n2-c1"));
        fixture.advance(SECOND);
        assertThat(received).containsExactly("409 Server Shutdown");
    }

    @Test
    void deletingConsumerSendsDeletedStatus() {
        pull("W");
        fixture.nats("consumer rm ORDERS W --force");
        fixture.advance(SECOND);
        assertThat(received).containsExactly("409 Consumer Deleted");
    }

    /**
     * A server in another cluster does not detect a client's disconnect immediately. Until it does, the consumer can
     * still deliver a message to that client, and the message remains unacknowledged.
     */
    @ParameterizedTest
    @CsvSource({"1, 1", "3, 0"})
    void disconnectInOtherClusterIsDetectedWithDelay(int secondsLater, int pending) {
        ClusterFixture supercluster = ClusterFixture.start(
                """
                scenario: two clusters
                clusters: [{name: C1, servers: 3}, {name: C2, servers: 3}]
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1-c1, n2-c1, n3-c1], consumers: [{name: W, ack: explicit}]}]
                """,
                1);
        SimClient client = supercluster.run().cluster().connect(supercluster.server("n1-c2"), "APP", "app");
        client.request(
                "$JS.API.CONSUMER.MSG.NEXT.ORDERS.W",
                Headers.NONE,
                Payload.of("{\"batch\":5,\"expires\":60000000000}"),
                listener);
        supercluster.advance(SECOND / 2);
        client.close();
        supercluster.advance(secondsLater * SECOND - SECOND / 2);
        supercluster.nats("pub orders.new x");
        supercluster.advance(SECOND);
        assertThat(supercluster.nats("consumer info ORDERS W").text())
                .contains("Outstanding Acks: " + pending + " out of");
    }

    /** After the scale-down, the stream's leader has the only replica and also leads the consumer. */
    @Test
    void streamScaleDownSendsNoStatus() {
        pull("W");
        fixture.nats("stream edit ORDERS --replicas 1 --force");
        fixture.advance(3 * SECOND);
        assertThat(fixture.leaderOf(new GroupRef.Consumer("ORDERS", "W")).name())
                .isEqualTo("n1-c1");
        assertThat(received).isEmpty();
    }

    /** Only a leader sends the status. The delete request gets no response either. */
    @Test
    void deletingLeaderlessConsumerSendsNoStatus() {
        pull("W");
        SimServer otherServer = fixture.server("n4-c1");
        assertThat(fixture.request(otherServer, "$JS.API.CONSUMER.LEADER.STEPDOWN.ORDERS.W", ""))
                .contains("\"success\":true");
        assertThat(fixture.request(otherServer, "$JS.API.CONSUMER.DELETE.ORDERS.W", ""))
                .doesNotContain("success");
        assertThat(fixture.request(otherServer, "$JS.API.CONSUMER.NAMES.ORDERS", ""))
                .doesNotContain("\"W\"");
        assertThat(received).isEmpty();
    }

    @Test
    void deletingStreamSendsConsumerDeletedStatus() {
        pull("W");
        fixture.nats("stream rm ORDERS --force");
        fixture.advance(SECOND);
        assertThat(received).containsExactly("409 Consumer Deleted");
    }
}
