package wavetank.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a scenario can choose a stream's initial leader without specifying its placement. */
final class RequestedLeaderTest {
    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2", "n3", "n4", "n5"})
    void requestedLeaderGetsReplica(String server) {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: Requested initial leader
                servers: 5
                streams:
                  - {name: THREE, replicas: 3, leader: %1$s}
                  - {name: ONE, replicas: 1, leader: %1$s}
                expect: [THREE leader is %1$s, ONE leader is %1$s, THREE has 3 replicas]
                """
                        .formatted(server));
        assertThat(outcome.failures()).isEmpty();
    }
}
