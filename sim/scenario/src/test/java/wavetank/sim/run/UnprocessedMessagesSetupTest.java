package wavetank.sim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.model.ScenarioException;

/** Tests the {@code unprocessed} key, which sets a consumer's initial position. */
final class UnprocessedMessagesSetupTest {
    private static CompletedRun run(int replicas, String consumerFields) {
        return CompletedRun.run(
                """
                scenario: a consumer in the middle of its stream
                servers: 3
                settle: no
                streams: [{name: ORDERS, subjects: [orders.*], replicas: %d, messages: 10 x 10B, consumers: [{name: W, %s}]}]
                timeline:
                  - {at: 1s, show: nats consumer info ORDERS W}
                  - {show: nats consumer next ORDERS W --count 1}
                """
                        .formatted(replicas, consumerFields));
    }

    @ParameterizedTest
    @CsvSource({"1, 3", "3, 3", "3, 10", "3, 0"})
    void consumerStartsWithRequestedUnprocessedCount(int replicas, int unprocessed) {
        CompletedRun outcome = run(replicas, "unprocessed: " + unprocessed);
        String infoCommand = "nats consumer info ORDERS W";
        assertThat(outcome.lines(infoCommand, "Unprocessed Messages:"))
                .singleElement()
                .asString()
                .contains("Messages: " + unprocessed);
        assertThat(outcome.lines(infoCommand, "Acknowledgment Floor:"))
                .singleElement()
                .asString()
                .contains("Stream sequence: " + (10 - unprocessed));
    }

    @Test
    void rejectsMoreUnprocessedThanAvailable() {
        assertThatThrownBy(() -> run(1, "filter: orders.new, unprocessed: 11"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("unprocessed: 11, but only 10 messages of ORDERS match consumer W");
        assertThatThrownBy(() -> run(1, "filter: orders.old, unprocessed: 1"))
                .hasMessageContaining("unprocessed: 1, but only 0 messages of ORDERS match consumer W");
    }
}
