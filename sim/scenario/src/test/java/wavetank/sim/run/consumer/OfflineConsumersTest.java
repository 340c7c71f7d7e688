package wavetank.sim.run.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.captured.CapturedJson;

/**
 * Compares the meta leader's responses about consumers whose servers are all offline with those of nats-server 2.14.5.
 */
final class OfflineConsumersTest {
    private final ClusterFixture fixture = ClusterFixture.start(
            ClusterFixture.FIVE_SERVERS
                    + """
                    meta leader: n1-c1
                    streams: [{name: ONE, subjects: [one.*], replicas: 1, placed on: [n5-c1], consumers: [{name: D}, {name: E}]}]
                    """,
            1);

    OfflineConsumersTest() {
        fixture.run().cluster().stop(fixture.server("n5-c1"));
        fixture.advance(2 * SECOND);
    }

    @Test
    void updateIsRefusedHalfASecondLater() {
        long start = fixture.now();
        String response = fixture.request(
                fixture.server("n1-c1"),
                "$JS.API.CONSUMER.CREATE.ONE.D",
                "{\"stream_name\":\"ONE\",\"config\":{\"durable_name\":\"D\",\"name\":\"D\",\"ack_policy\":\"explicit\","
                        + "\"description\":\"x\"}}");
        assertThat(response)
                .isEqualTo("{\"type\":\"io.nats.jetstream.api.v1.consumer_create_response\","
                        + "\"error\":{\"code\":500,\"err_code\":10119,\"description\":\"consumer is offline\"}}");
        assertThat(fixture.now() - start).isBetween(500 * MILLISECOND, 510 * MILLISECOND);
    }

    @Test
    void newConsumerOnOfflineStreamFailsWithInsufficientResources() {
        String response = fixture.request(
                fixture.server("n1-c1"),
                "$JS.API.CONSUMER.CREATE.ONE.F",
                "{\"stream_name\":\"ONE\",\"config\":{\"durable_name\":\"F\",\"name\":\"F\",\"ack_policy\":\"explicit\"}}");
        assertThat(response).contains("\"err_code\":10023");
    }

    @Test
    void listIncludesConfigsAndReportsConsumersAsMissing() {
        String response = fixture.request(fixture.server("n1-c1"), "$JS.API.CONSUMER.LIST.ONE", "");
        JsonNode list = CapturedJson.parse(response);
        assertThat(list.get("total").intValue()).isEqualTo(2);
        assertThat(list.get("missing").toString()).isEqualTo("[\"D\",\"E\"]");
        assertThat(list.get("consumers").size()).isEqualTo(2);
        JsonNode first = list.get("consumers").get(0);
        assertThat(first.get("stream_name").stringValue()).isEmpty();
        assertThat(first.get("name").stringValue()).isEmpty();
        assertThat(first.get("config").get("durable_name").stringValue()).isEqualTo("D");
        assertThat(first.get("config").get("metadata").toString()).isEqualTo("{\"_nats.req.level\":\"0\"}");
        assertThat(first.get("delivered").toString()).isEqualTo("{\"consumer_seq\":0,\"stream_seq\":0}");
        assertThat(first.get("cluster").get("replicas").toString())
                .isEqualTo(
                        "[{\"name\":\"n5-c1\",\"current\":false,\"offline\":true,\"active\":0,\"peer\":\"yLeWRAUA\"}]");
    }
}
