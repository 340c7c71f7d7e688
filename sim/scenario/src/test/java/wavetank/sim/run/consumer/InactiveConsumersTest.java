package wavetank.sim.run.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import wavetank.sim.run.ClusterFixture;

/** Checks that a consumer is removed from all servers after its inactivity threshold, unless a pull is waiting. */
final class InactiveConsumersTest {
    private final ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, 1);

    private void createConsumer(String config) {
        String response =
                request("$JS.API.CONSUMER.CREATE.ORDERS.E", "{\"stream_name\":\"ORDERS\",\"config\":" + config + "}");
        assertThat(response).contains("\"name\":\"E\"").doesNotContain("error");
    }

    private String request(String subject, String body) {
        return fixture.request(fixture.server("n1-c1"), subject, body);
    }

    private String consumerInfo() {
        return request("$JS.API.CONSUMER.INFO.ORDERS.E", "");
    }

    @Test
    void ephemeralConsumerExpiresShortlyAfterFiveSeconds() {
        createConsumer("{\"name\":\"E\",\"ack_policy\":\"explicit\"}");
        fixture.advance(5 * SECOND);
        assertThat(consumerInfo()).contains("\"num_pending\"");
        fixture.advance(2 * SECOND);
        assertThat(consumerInfo()).contains("10014");
    }

    @Test
    void replicatedConsumerIsRemovedFromAllServers() {
        createConsumer(
                "{\"name\":\"E\",\"ack_policy\":\"explicit\",\"num_replicas\":3,\"inactive_threshold\":10000000000}");
        fixture.advance(9 * SECOND);
        assertThat(consumerInfo()).contains("\"num_pending\"");
        fixture.advance(3 * SECOND);
        assertThat(consumerInfo()).contains("10014");
        assertThat(request("$JS.API.CONSUMER.NAMES.ORDERS", "")).contains("[\"NEW\"]");
    }

    @Test
    void waitingPullKeepsConsumerAlive() {
        createConsumer("{\"name\":\"E\",\"ack_policy\":\"explicit\"}");
        for (int i = 0; i < 4; i++) {
            request("$JS.API.CONSUMER.MSG.NEXT.ORDERS.E", "{\"batch\":1,\"expires\":4900000000}");
        }
        assertThat(consumerInfo()).contains("\"num_pending\"");
    }

    /** Real servers behave the same way, for a malformed pull request too. */
    @Test
    void rejectedPullDoesNotKeepConsumerAlive() {
        createConsumer("{\"name\":\"E\",\"ack_policy\":\"explicit\",\"max_batch\":2}");
        fixture.advance(4 * SECOND);
        request("$JS.API.CONSUMER.MSG.NEXT.ORDERS.E", "{\"batch\":3}");
        fixture.advance(3 * SECOND);
        assertThat(consumerInfo()).contains("10014");
    }

    @Test
    void durableConsumerDoesNotExpire() {
        fixture.advance(60 * SECOND);
        assertThat(request("$JS.API.CONSUMER.INFO.ORDERS.NEW", "")).contains("\"name\":\"NEW\"");
    }
}
