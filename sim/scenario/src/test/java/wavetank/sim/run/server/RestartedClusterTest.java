package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;

/**
 * Tests the state that survives killing and restarting all servers, as observed on three real servers
 * ({@code sim/conformance/natscli/commands/restarts.txt}).
 */
final class RestartedClusterTest {
    private final ClusterFixture fixture = ClusterFixture.start(
            """
            scenario: all servers are killed
            clusters: [{name: C1, servers: 3}]
            streams:
              - {name: THREE, subjects: [three.>], replicas: 3}
              - {name: ONE, subjects: [one.>]}
            """,
            5);

    @BeforeEach
    void publish() {
        for (String stream : new String[] {"three", "one"}) {
            assertThat(fixture.nats("pub --jetstream " + stream + ".a x -H Nats-Msg-Id:id")
                            .text())
                    .contains("Sequence: 1");
            assertThat(fixture.nats("consumer add " + stream.toUpperCase(Locale.ROOT) + " FILE --pull --defaults")
                            .exit())
                    .isZero();
        }
        assertThat(fixture.nats("consumer add THREE MEMORY --pull --memory --defaults")
                        .exit())
                .isZero();
    }

    private void restart() {
        fixture.run().cluster().servers().forEach(fixture::kill);
        fixture.run().cluster().startAll();
        fixture.advance(15 * SECOND);
        assertThat(fixture.run().cluster().servers()).allMatch(SimServer::isRunning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"three", "one"})
    void duplicateDetectionSurvivesRestart(String stream) {
        restart();
        assertThat(fixture.nats("pub --jetstream " + stream + ".a x -H Nats-Msg-Id:id")
                        .text())
                .contains("Sequence: 1 Duplicate: true");
        assertThat(fixture.nats("pub --jetstream " + stream + ".a x -H Nats-Msg-Id:other")
                        .text())
                .contains("Sequence: 2")
                .doesNotContain("Duplicate");
        fixture.advance(120 * SECOND);
        assertThat(fixture.nats("pub --jetstream " + stream + ".a x -H Nats-Msg-Id:id")
                        .text())
                .contains("Sequence: 3");
    }

    @Test
    void memoryConsumerLosesItsState() {
        fixture.nats("consumer next THREE MEMORY");
        fixture.nats("consumer next THREE FILE");
        restart();
        assertThat(fixture.nats("consumer info THREE MEMORY").text())
                .contains("Last Delivered Message: Consumer sequence: 0 Stream sequence: 0");
        assertThat(fixture.nats("consumer info THREE FILE").text())
                .contains("Last Delivered Message: Consumer sequence: 1 Stream sequence: 1 Last delivery: ");
    }

    @Test
    void singleReplicaConsumerLosesLastDeliveryTime() {
        fixture.nats("consumer next ONE FILE");
        assertThat(fixture.nats("consumer info ONE FILE").text()).contains("Last delivery: ");
        fixture.advance(SECOND);
        restart();
        assertThat(fixture.nats("consumer info ONE FILE").text())
                .contains("Last Delivered Message: Consumer sequence: 1 Stream sequence: 1\n")
                .contains("Acknowledgment Floor: Consumer sequence: 1 Stream sequence: 1\n");
    }
}
