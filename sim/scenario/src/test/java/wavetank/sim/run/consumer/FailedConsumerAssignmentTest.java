package wavetank.sim.run.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.captured.CapturedResponseChecker;

/**
 * Tests consumers that no server can create because of their name or a conflict with another consumer. Like nats-server
 * 2.14.5, the cluster still keeps their assignments.
 */
final class FailedConsumerAssignmentTest {
    private static final String TOO_LONG_NAME = "x".repeat(256);

    @ParameterizedTest
    @CsvSource({"3, long-names", "1, long-names-standalone", "3, shared-queue", "1, shared-queue-standalone"})
    void responsesMatchRealServers(int servers, String capture) {
        new CapturedResponseChecker(cluster(servers)).assertMatches(capture);
    }

    private static ClusterFixture cluster(int servers) {
        return ClusterFixture.start(
                "scenario: failed assignments\nclusters: [{name: C1, servers: " + servers + "}]\n", 4);
    }

    @Test
    void restartedServerIsUnhealthyUntilConsumerIsDeleted() {
        ClusterFixture fixture = cluster(3);
        SimServer first = fixture.server("n1-c1");
        fixture.request(first, "$JS.API.STREAM.CREATE.S", "{\"name\":\"S\",\"num_replicas\":3}");
        fixture.request(
                first,
                "$JS.API.CONSUMER.CREATE.S." + TOO_LONG_NAME,
                "{\"stream_name\":\"S\",\"config\":{\"name\":\"" + TOO_LONG_NAME + "\",\"durable_name\":\""
                        + TOO_LONG_NAME + "\"}}");
        fixture.kill(first);
        fixture.run().cluster().start(first);
        fixture.advance(20 * SECOND);
        assertThat(health(fixture, first))
                .contains("consumer assignment error: consumer name is too long, maximum allowed is 255 (10102)");
        fixture.request(first, "$JS.API.CONSUMER.DELETE.S." + TOO_LONG_NAME, "");
        assertThat(health(fixture, first)).contains("\"status\":\"ok\"");
    }

    private static String health(ClusterFixture fixture, SimServer server) {
        return fixture.request(server, "admin", "$SYS.REQ.SERVER.PING.HEALTHZ", "{\"name\":\"" + server.name() + "\"}");
    }
}
