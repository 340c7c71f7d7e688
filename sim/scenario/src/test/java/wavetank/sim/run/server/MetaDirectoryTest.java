package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import wavetank.sim.cluster.MetaGroupFaults;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;

/** Checks that a server that lost its meta directory does not delete its streams as orphans, however many it has. */
final class MetaDirectoryTest {
    private static final int STREAMS = 100;

    @Tag("slow")
    @Test
    void hundredStreamsSurviveLossOfMetaDirectory() {
        ClusterFixture fixture = ClusterFixture.start(
                "scenario: a hundred streams on one server\nservers: 3\nmeta leader: n1\nstreams:\n"
                        + IntStream.range(0, STREAMS)
                                .mapToObj(i -> "  - {name: S" + i + ", subjects: [s" + i + "], placed on: [n3]}\n")
                                .collect(Collectors.joining()),
                1);
        SimCluster cluster = fixture.run().cluster();
        SimServer owner = fixture.server("n3");
        fixture.request(fixture.server("n1"), "s7", "hello");
        cluster.stop(owner);
        fixture.advance(SECOND);
        new MetaGroupFaults(cluster).wipeMeta(owner);
        cluster.start(owner);
        fixture.advance(45 * SECOND);
        assertThat(fixture.nats("server report jetstream").text())
                .contains("│ n3     │ C1      │ 100     │ 0         │ 1 ");
    }
}
