package wavetank.sim.run.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.sim.run.CompletedRun;

/**
 * Checks that leader balancing, started from the initial state of the capture {@code 03-reports-many-streams}, prints
 * the captured output. Where the real CLI picks servers and streams in random order, the simulator orders them by name.
 */
final class LeaderBalanceTest {
    private static final String BALANCE = "nats stream cluster balance";

    @Test
    void balancesLeadersAndSilentlySkipsSingleReplicaStreams() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: leader balancing
                clusters: [{name: C1, servers: 5}]
                streams:
                  - {name: ORDERS, replicas: 3, placed on: [n2-c1, n1-c1, n4-c1], leader: n2-c1}
                  - {name: ORDERS_0, replicas: 3, placed on: [n5-c1, n2-c1, n3-c1], leader: n5-c1}
                  - {name: ORDERS_1, replicas: 1, placed on: [n3-c1]}
                  - {name: ORDERS_2, replicas: 3, placed on: [n5-c1, n1-c1, n3-c1], leader: n5-c1}
                  - {name: ORDERS_3, replicas: 1, placed on: [n5-c1]}
                  - {name: ORDERS_4, replicas: 3, placed on: [n3-c1, n4-c1, n5-c1], leader: n3-c1}
                  - {name: ORDERS_5, replicas: 1, placed on: [n3-c1]}
                timeline:
                  - {at: 1s, show: nats stream cluster balance}
                expect: [ORDERS_0 leader is n2-c1]
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.output(BALANCE).replaceAll("(?m)^\\d\\d:\\d\\d:\\d\\d ", ""))
                .isEqualTo(
                        """
                        Found cluster C1 with a balanced distribution of 2
                        Cluster C1 has 5 available peers
                        Nats server 'n1-c1' is the lead of 0 entities with a offset of -2
                        Nats server 'n2-c1' is the lead of 1 entities with a offset of -1
                        Nats server 'n3-c1' is the lead of 3 entities with a offset of 1
                        Nats server 'n4-c1' is the lead of 0 entities with a offset of -2
                        Nats server 'n5-c1' is the lead of 3 entities with a offset of 1

                        Rebalancing server 'n3-c1' with offset of 1
                        Moving ORDERS_1 to available server in cluster C1
                        Rebalancing server 'n5-c1' with offset of 1
                        Moving ORDERS_0 to available server in cluster C1
                        Requesting leader 'n5-c1' step down for stream 'ORDERS_0'. New preferred leader is n2-c1.
                        Successful step down for stream 'ORDERS_0'
                        Balanced 1 streams.
                        """);
    }
}
