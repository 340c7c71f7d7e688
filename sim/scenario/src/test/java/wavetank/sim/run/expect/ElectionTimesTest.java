package wavetank.sim.run.expect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.run.CompletedRun;

/** Tests how expectations measure the time until a group has a new leader. */
final class ElectionTimesTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: ORDERS loses its leader
            servers: 5
            streams: [{name: ORDERS, subjects: [orders], replicas: 5, leader: n1}]
            """;

    private static CompletedRun run(String timeline, String expectations) {
        return CompletedRun.run(SCENARIO_HEADER + "timeline: [" + timeline + "]\nexpect: [" + expectations + "]\n");
    }

    /** The election timeout is 4 to 9 s, so the 10 s expectation holds and the two 4 s expectations fail. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill: n1",
                "isolate: n1",
                "isolate: {target: n1, direction: from}",
                "pause: n1",
                "clog: n1",
                "partition: [[n1, n2], [n3, n4, n5]]",
                "drop: {messages: [heartbeat, append-entries], from: n1}"
            })
    void electionIsTimedFromFaultOnOldLeader(String fault) {
        CompletedRun outcome = run(
                "{at: 10s, " + fault + ", for: 20s}, {at: 11s, slow: {link: n4 -> n5, latency: 2ms}}",
                "new leader of ORDERS within: 10s, new leader of ORDERS within: 4s, 'max election time: < 4s'");
        assertThat(outcome.failures())
                .hasSize(2)
                .first()
                .asString()
                .matches("new leader of ORDERS within: 4s: [4-9].*s");
    }

    /** The leader receives nothing from the start of the fault, and steps down after 10 s. */
    @Test
    void stepDownAfterQuorumLossIsTimedFromTheFault() {
        CompletedRun outcome =
                run("{at: 10s, isolate: {target: n1, direction: to}, for: 20s}", "new leader of ORDERS within: 10s");
        assertThat(outcome.failures())
                .singleElement()
                .asString()
                .matches("new leader of ORDERS within: 10s: [12].\\..*s");
    }

    @Test
    void leadershipTransferIgnoresEarlierFaults() {
        CompletedRun outcome = run(
                "{at: 2s, slow: {target: n1, latency: 2ms}}, {at: 10s, run: nats stream cluster step-down ORDERS}",
                "new leader of ORDERS within: 1s, 'max election time: < 1s'");
        assertThat(outcome.failures()).isEmpty();
    }

    /** n5 has been campaigning during the partition and has a higher term. */
    @Test
    void stepDownForReturningPeerIsNotTimedFromTheFault() {
        CompletedRun outcome = run(
                "{at: 10s, partition: [[n5], [n1, n2, n3, n4]], for: 30s}, {at: 60s, mark: healthy}",
                "new leader of ORDERS within: 10s, 'ORDERS leader changed: 1'");
        assertThat(outcome.failures()).isEmpty();
    }

    @Test
    void timingExpectationWithoutSamplesFails() {
        CompletedRun outcome = run("{at: 1s, mark: healthy}", "'max election time: < 1ms', 'p50 catch-up time: < 1ms'");
        assertThat(outcome.failures())
                .containsExactly(
                        "max election time: < 1ms: observed no samples",
                        "p50 catch-up time: < 1ms: observed no samples");
    }
}
