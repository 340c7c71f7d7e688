package wavetank.sim.run.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;

/** Tests consumer updates that change the replica count. */
final class ScaledConsumersTest {
    private static final GroupRef CONSUMER = new GroupRef.Consumer("ORDERS", "W");

    private static ClusterFixture startCluster(int replicas, long seed) {
        return ClusterFixture.start(
                ClusterFixture.FIVE_SERVERS
                        + """
                        streams:
                          - {name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1-c1, n2-c1, n3-c1], messages: 20 x 10B,
                             consumers: [{name: W, ack: explicit, replicas: %d}]}
                        """
                                .formatted(replicas),
                seed);
    }

    private static String updateReplicas(ClusterFixture fixture, int replicas) {
        return fixture.request(
                fixture.server("n4-c1"),
                "$JS.API.CONSUMER.DURABLE.CREATE.ORDERS.W",
                "{\"stream_name\":\"ORDERS\",\"config\":{\"durable_name\":\"W\",\"name\":\"W\",\"ack_policy\":\"explicit\","
                        + "\"num_replicas\":" + replicas + "}}");
    }

    private static List<String> consumerInfoLines(ClusterFixture fixture, String substring) {
        return fixture.nats("consumer info ORDERS W")
                .text()
                .lines()
                .filter(line -> line.contains(substring))
                .map(String::strip)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void scaleUpKeepsDeliveryState(long seed) {
        ClusterFixture fixture = startCluster(1, seed);
        fixture.nats("consumer next ORDERS W --count 7 --ack");
        String leader = fixture.leaderOf(CONSUMER).name();
        assertThat(updateReplicas(fixture, 3)).contains("\"num_replicas\":3").doesNotContain("\"error\"");
        fixture.advance(10 * SECOND);
        assertThat(consumerInfoLines(fixture, "Replica:")).hasSize(2).allMatch(row -> row.contains("current"));
        assertThat(consumerInfoLines(fixture, "Leader:"))
                .singleElement()
                .asString()
                .contains(leader);
        assertThat(consumerInfoLines(fixture, "Raft Group:"))
                .singleElement()
                .asString()
                .contains("C-R3F-");
        fixture.nats("consumer cluster step-down ORDERS W");
        fixture.advance(2 * SECOND);
        assertThat(consumerInfoLines(fixture, "Unprocessed Messages:")).containsExactly("Unprocessed Messages: 13");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void scaleDownKeepsLeader(long seed) {
        ClusterFixture fixture = startCluster(3, seed);
        fixture.nats("consumer next ORDERS W --count 7 --ack");
        String leader = fixture.leaderOf(CONSUMER).name();
        assertThat(updateReplicas(fixture, 1)).contains("\"num_replicas\":1").doesNotContain("\"error\"");
        fixture.advance(10 * SECOND);
        assertThat(consumerInfoLines(fixture, "Replica:")).isEmpty();
        assertThat(consumerInfoLines(fixture, "Leader:"))
                .singleElement()
                .asString()
                .contains(leader);
        assertThat(consumerInfoLines(fixture, "Raft Group:")).allMatch(row -> row.contains("C-R1F-"));
        assertThat(consumerInfoLines(fixture, "Unprocessed Messages:")).containsExactly("Unprocessed Messages: 13");
    }

    @Test
    void rejectsMoreReplicasThanStream() {
        assertThat(updateReplicas(startCluster(1, 1), 5)).contains("\"err_code\":10126");
    }
}
