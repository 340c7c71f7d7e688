package wavetank.sim.run.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.run.CompletedRun;

/**
 * Checks that the progress check has no false positives: a stream can reject the probe message, and then its consumers
 * need not deliver it.
 */
final class ProgressCheckTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "discard: new, max_msgs: 5, messages: 5 x 1B",
                "discard: new, max_bytes: 10B",
                "discard: new, max_msgs_per_subject: 1, discard_new_per_subject: yes, messages: 1 x 1B",
                "max_msg_size: 3B",
                "allow_msg_counter: yes",
                "allow_msg_ttl: yes"
            })
    void rejectionByStreamConfigCountsAsProgress(String settings) {
        CompletedRun outcome = CompletedRun.run("scenario: s\nservers: 3\nrun for: 1s\n"
                + "streams: [{name: A, replicas: 3, consumers: [C], " + settings + "}]\n"
                + "timeline: [{show: nats consumer next A C --count 5 --timeout 100ms --ack}]\n");
        assertThat(outcome.failures()).isEmpty();
    }
}
