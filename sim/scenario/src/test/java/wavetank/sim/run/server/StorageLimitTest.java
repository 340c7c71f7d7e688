package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.CompletedRun;

/**
 * Tests servers that exceed their JetStream storage limit, as observed on three nats-server 2.14.5 servers.
 * {@code scenarios/jetstream/one-stream-fills-the-servers.yaml} covers the case in which all servers are full.
 */
final class StorageLimitTest {
    private static final String LARGE_BODY = "x".repeat(10_000);

    private final ClusterFixture fixture = ClusterFixture.start(
            """
            scenario: one server has a lower storage limit
            servers: [{name: n1}, {name: n2}, {name: n3, max_file: 1MiB}]
            meta leader: n3
            streams:
              - {name: LOGS, subjects: [logs.>], replicas: 3, leader: n2}
              - {name: ORDERS, subjects: [orders.>], replicas: 3, leader: n3}
            """,
            1);
    private final SimServer smallServer = fixture.server("n3");

    private void publish(int messages) {
        for (int i = 0; i < messages; i++) {
            assertThat(fixture.request(fixture.server("n1"), "logs.new", LARGE_BODY))
                    .contains("\"seq\"");
        }
    }

    private StreamNode replica() {
        return Objects.requireNonNull(Objects.requireNonNull(smallServer.inspectorOrNull()).stream("APP", "LOGS"));
    }

    @Test
    void fullServerFallsBehindWhileOthersContinue() {
        publish(150);
        fixture.advance(SECOND);
        assertThat(replica().store().messages()).isEqualTo(105);
        assertThat(fixture.nats("stream info LOGS").text()).contains("Replica: n3, outdated");
    }

    @Test
    void leaderOnFullServerServesUntilNextWrite() {
        publish(150);
        fixture.advance(30 * SECOND);
        GroupRef orders = new GroupRef.Stream("ORDERS");
        assertThat(fixture.leaderOf(orders)).isEqualTo(smallServer);
        assertThat(fixture.request(smallServer, "orders.new", "one")).contains("\"err_code\":10023");
        fixture.await("another leader", SECOND, () -> fixture.leader(orders)
                .filter(leader -> leader != smallServer)
                .isPresent());
        assertThat(fixture.request(smallServer, "orders.new", "one")).contains("\"seq\":1");
    }

    @Test
    void fullMetaLeaderTransfersLeadership() {
        publish(150);
        fixture.request(smallServer, "orders.new", "one");
        fixture.await("another meta leader", SECOND, () -> fixture.leader(ClusterFixture.META)
                .filter(leader -> leader != smallServer)
                .isPresent());
    }

    /**
     * The server logs "Error applying entries …: insufficient resources (10023)", and the replica stops applying
     * entries.
     */
    @Test
    void replicaHaltsWhenCatchUpExceedsStorageLimit() {
        fixture.run().cluster().stop(smallServer);
        publish(150);
        fixture.advance(5 * MINUTE);
        fixture.run().cluster().start(smallServer);
        fixture.advance(30 * SECOND);
        assertThat(replica().store().messages()).isEqualTo(105);
        assertThat(replica().isHalted()).isTrue();
    }

    /**
     * Replicas on full servers catch up, halt and fall behind while other faults occur. The resulting invariant
     * violations are waived (counted as anomalies without failing the run), and no other violations occur.
     */
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 10, 12, 21, 32})
    void fullServersCauseOnlyWaivedAnomalies(int seed) {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: full servers that fail
                servers: [{name: n1, max_file: 3MiB}, {name: n2, max_file: 3MiB}, {name: n3, max_file: 3MiB}, {name: n4, max_file: 2MiB}, {name: n5, max_file: 4MiB}]
                streams:
                  - {name: LOGS, subjects: [logs.>], replicas: 3, max_age: 30s}
                  - {name: ORDERS, subjects: [orders.>], replicas: 3, consumers: [{name: WORK}]}
                  - {name: AUDIT, subjects: [audit.>], replicas: 5}
                workload:
                  - publish: {to: logs.new, rate: 20/s, size: 10000B}
                  - publish: {to: orders.new, rate: 20/s}
                  - consume: {stream: ORDERS, consumer: WORK}
                  - publish: {to: audit.new, rate: 5/s}
                timeline:
                  - {at: 20s, kill: n2, for: 20s}
                  - {at: 60s, partition: [[n1, n2], [n3, n4, n5]], for: 15s}
                  - {at: 90s, stop: n4, for: 10s}
                run for: 120s
                allow: [L1, L2, L3, H1]
                """,
                seed);
        assertThat(outcome.failures()).isEmpty();
    }
}
