package wavetank.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.testkit.Cluster;
import wavetank.testkit.StreamHandle;

/** Runs {@code nats} commands on a cluster from the builder. */
final class NatsCommandsTest {
    private final Cluster cluster = Cluster.builder().account("SHOP").build();
    private final NatsCommands nats = NatsCommands.on(cluster);

    @Test
    void reportsShowTheCluster() {
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
        orders.addConsumer("WORKER");

        assertThat(nats.serverReport())
                .contains("JetStream Summary", cluster.meta().leader().orElseThrow() + "*");
        assertThat(nats.streamReport()).contains("ORDERS", orders.leader().orElseThrow() + "*");
        assertThat(nats.consumerReport("ORDERS")).contains("WORKER");
        assertThat(nats.reports()).containsSubsequence("JetStream Summary", "Stream Report", "WORKER");
        Replay.exactly(cluster).assertPasses();
    }

    @Test
    void commandsThatChangeTheClusterOrFailAreExported() {
        NatsCommands.Output added = nats.run("stream add S --subjects 's.>' --replicas 3 --defaults");
        NatsCommands.Output failed = nats.run("nats stream info S --user shop --password shop");
        cluster.stream("S").purge();

        assertThat(added.exitStatus()).as(added.text()).isZero();
        assertThat(failed.exitStatus()).isOne();
        assertThat(failed.stderr()).isNotEmpty();
        assertThat(Replay.exactly(cluster).assertPasses().yaml()).contains("--password shop, expect: command fails}");
    }

    @Test
    void reportsWorkWhileAllServersAreDown() {
        cluster.servers().forEach(cluster::kill);

        assertThat(nats.reports()).contains("no servers available");
        Replay.exactly(cluster).assertPasses();
    }

    @Test
    void rejectsBadInputWithoutChangingTheCluster() {
        String before = cluster.toScenario();

        for (String line : List.of("", "nats", "stream info 'S", "stream info ${meta leader}")) {
            assertThatThrownBy(() -> nats.run(line)).as(line).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> nats.consumerReport("NONE")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> cluster.runUntil(() -> nats.streamReport().isEmpty(), Duration.ofSeconds(1)))
                .isInstanceOf(IllegalStateException.class);
        assertThat(cluster.toScenario()).isEqualTo(before);
    }
}
