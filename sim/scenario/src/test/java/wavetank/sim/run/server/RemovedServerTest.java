package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.captured.CapturedJson;

/** Tests the monitoring output of a running server that was removed from the cluster. */
final class RemovedServerTest {
    @Test
    void jszReportIsEmpty() {
        ClusterFixture fixture = ClusterFixture.start(
                ClusterFixture.FIVE_SERVERS
                        + """
                        meta leader: n1-c1
                        streams: [{name: M, subjects: [m.*], replicas: 3, placed on: [n2-c1, n3-c1, n4-c1], messages: 5 x 10B}]
                        """,
                1);
        assertThat(fixture.nats("server cluster peer-remove n4-c1 --force").exit())
                .isZero();
        fixture.advance(5 * SECOND);
        String response = fixture.request(
                fixture.server("n1-c1"), "admin", "$SYS.REQ.SERVER.PING.JSZ", "{\"server_name\":\"n4-c1\"}");
        List<String> ignoredFields = List.of("server_id", "now");
        assertThat(CapturedJson.without(
                        ignoredFields, CapturedJson.parse(response).get("data")))
                .isEqualTo(CapturedJson.without(
                        ignoredFields,
                        CapturedJson.parse(RunResources.resource("captured/047-jsz-online-removed.json"))));
    }
}
