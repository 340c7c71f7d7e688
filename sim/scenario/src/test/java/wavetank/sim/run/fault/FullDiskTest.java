package wavetank.sim.run.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.CompletedRun;

/** Tests a server with a full disk, as observed with nats-server 2.14.5 on a small file system. */
final class FullDiskTest {
    private static final String THREE_SERVERS = "scenario: three servers\nservers: 3\nmeta leader: n1\n";

    private final ClusterFixture fixture = ClusterFixture.start(
            THREE_SERVERS
                    + """
                    streams:
                      - {name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}
                      - {name: SINGLE, subjects: [single], replicas: 1, placed on: [n3]}
                    """,
            1);
    private final SimServer fullDiskServer = fixture.server("n3");

    private String publish(String subject) {
        return fixture.request(fixture.server("n1"), subject, "hello");
    }

    private String health() {
        String response =
                fixture.request(fullDiskServer, "admin", "$SYS.REQ.SERVER.PING.HEALTHZ", "{\"server_name\":\"n3\"}");
        return response.substring(response.indexOf("\"data\""));
    }

    @Test
    void singleReplicaStreamStopsAcknowledgingUntilRestart() {
        fixture.run().cluster().setDiskFull(fullDiskServer, true);
        assertThat(publish("single")).doesNotContain("seq");
        fixture.run().cluster().setDiskFull(fullDiskServer, false);
        assertThat(publish("single")).doesNotContain("seq");
        assertThat(health()).contains("\"status\":\"ok\"");
        fixture.run().cluster().stop(fullDiskServer);
        fixture.advance(SECOND);
        fixture.run().cluster().start(fullDiskServer);
        fixture.advance(10 * SECOND);
        assertThat(publish("single")).contains("\"seq\":1");
    }

    @Test
    void writeFailureDisablesJetStreamButKeepsAssignment() {
        fixture.run().cluster().setDiskFull(fullDiskServer, true);
        assertThat(publish("orders.new")).contains("\"seq\":1");
        fixture.advance(SECOND);
        assertThat(health()).contains("JetStream not enabled (10076)");
        assertThat(fixture.nats("stream info ORDERS").text()).contains("Replica: n3, outdated");
    }

    /** Ending one fault does not end another fault on the same disk. */
    @Test
    void diskStaysFullUntilLastFaultEnds() {
        CompletedRun outcome = CompletedRun.run(
                THREE_SERVERS
                        + """
                        streams: [{name: SINGLE, subjects: [single], replicas: 1, placed on: [n3]}]
                        timeline:
                          - {at: 1s, fill disk: n3, for: 60s}
                          - {at: 2s, fill disk: n3, for: 1s}
                          - {at: 20s, show: nats request single x --timeout 1s}
                        run for: 25s
                        """);
        assertThat(outcome.output("nats request single x --timeout 1s")).doesNotContain("seq");
    }

    @Test
    void metaLeaderWithAFullDiskIsReplaced() {
        fixture.run().cluster().setDiskFull(fixture.server("n1"), true);
        publish("orders.new");
        fixture.await("another meta leader", 20 * SECOND, () -> fixture.leader(ClusterFixture.META)
                .filter(leader -> leader != fixture.server("n1"))
                .isPresent());
    }
}
