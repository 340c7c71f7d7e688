package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import wavetank.sim.run.CompletedRun;

/** Checks that the invariants treat a key-value bucket like any other stream. */
final class KeyValueStreamTest {
    @Test
    void publishesToBucketAreTrackedByChecker() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: a bucket
                servers: 3
                streams: [{name: KV_CONFIG, subjects: [$KV.CONFIG.>], replicas: 3, max_msgs_per_subject: 5, messages: 3 x 10B}]
                workload: [{publish: {to: $KV.CONFIG.key, rate: 5/s}}]
                run for: 5s
                expect: ['lost: 0', 'replicas of KV_CONFIG: equal']
                """);
        assertThat(outcome.failures()).isEmpty();
    }
}
