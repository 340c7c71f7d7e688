package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.captured.CapturedJson;
import wavetank.sim.run.captured.CapturedResponseChecker;

/**
 * Checks that a standalone server supports streams and consumers and rejects cluster operations, like nats-server
 * 2.14.5.
 */
final class StandaloneServerTest {
    private final ClusterFixture fixture =
            ClusterFixture.start("scenario: standalone server\nclusters: [{name: C1, servers: 1}]\n", 1);
    private final SimServer server = fixture.server("n1-c1");

    /** Replays requests, most of them randomly generated, that were captured from a single nats-server 2.14.5. */
    @ParameterizedTest
    @ValueSource(strings = {"standalone", "replicas-standalone"})
    void responsesMatchRealServer(String capture) {
        new CapturedResponseChecker(fixture).assertMatches(capture);
    }

    private JsonNode request(String subject, String body) {
        return CapturedJson.parse(fixture.request(server, subject, body));
    }

    private JsonNode createStream(int replicas) {
        return request(
                "$JS.API.STREAM.CREATE.S", "{\"name\":\"S\",\"subjects\":[\"s\"],\"num_replicas\":" + replicas + "}");
    }

    @Test
    void keepsStoredMessagesAcrossRestart() {
        assertThat(createStream(1).has("cluster")).isFalse();
        assertThat(request("s", "hello").path("seq").asInt()).isEqualTo(1);
        fixture.advance(5 * SECOND);
        fixture.kill(server);
        fixture.run().cluster().start(server);
        fixture.advance(10 * SECOND);
        assertThat(request("s", "again").path("seq").asInt()).isEqualTo(2);
        JsonNode cluster = request("$JS.API.STREAM.INFO.S", "").path("cluster");
        assertThat(cluster.toString()).isEqualTo("{\"leader\":\"n1-c1\"}");
    }

    @Test
    void servesImmediatelyAfterRestart() {
        createStream(1);
        fixture.kill(server);
        fixture.run().cluster().start(server);
        fixture.advance(SECOND / 2);
        assertThat(fixture.request(server, "admin", "$SYS.REQ.SERVER.PING.HEALTHZ", ""))
                .contains("\"status\":\"ok\"");
        assertThat(request("s", "hello").path("seq").asInt()).isEqualTo(1);
    }

    /** A real server removes an unused mirror or source consumer after 10.0 s. */
    @Test
    void countsMirrorAndSourceConsumers() {
        createStream(1);
        request("$JS.API.STREAM.CREATE.M", "{\"name\":\"M\",\"mirror\":{\"name\":\"S\"}}");
        request("$JS.API.STREAM.CREATE.C", "{\"name\":\"C\",\"sources\":[{\"name\":\"S\"}]}");
        fixture.advance(SECOND);
        assertThat(consumerCount()).isEqualTo(2);
        assertThat(request("$JS.API.CONSUMER.NAMES.S", "").path("total").asInt())
                .isZero();
        request("$JS.API.STREAM.DELETE.M", "");
        fixture.advance(9 * SECOND);
        assertThat(consumerCount()).isEqualTo(2);
        fixture.advance(SECOND);
        assertThat(consumerCount()).isEqualTo(1);
        request("$JS.API.STREAM.DELETE.S", "");
        assertThat(consumerCount()).isZero();
    }

    private int consumerCount() {
        return request("$JS.API.INFO", "").path("consumers").asInt();
    }

    @Test
    void rejectsClusterOnlyRequests() {
        assertThat(createStream(3).path("error").path("err_code").asInt()).isEqualTo(10_074);
        createStream(1);
        for (String subject : new String[] {"STREAM.LEADER.STEPDOWN.S", "STREAM.PEER.REMOVE.S"}) {
            JsonNode error = request("$JS.API." + subject, "").path("error");
            assertThat(error.path("err_code").asInt()).as(subject).isEqualTo(10_010);
        }
        assertThat(fixture.nats("server report jetstream --user admin --password s3cr3t!")
                        .text())
                .contains("│ n1-c1  │         │ 1       │")
                .doesNotContain("RAFT");
    }
}
