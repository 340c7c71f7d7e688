package wavetank.sim.run.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import wavetank.sim.check.Invariant;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.file.ScenarioReader;

/**
 * Tests clusters that lose more than they can tolerate. The checks must detect lost data, but must not report data that
 * an operator deleted.
 */
final class PermanentLossTest {
    private static RunResult run(String text) {
        return new ScenarioRun(ScenarioReader.read("lost.yaml", text), 1, CliStyle.MODERN, new RecordingOutput())
                .run(OptionalLong.empty());
    }

    private static List<Invariant> anomalyInvariants(String yaml) {
        String text =
                """
                scenario: permanent loss
                servers: 3
                streams: [{name: A, subjects: [a.>], replicas: 3, messages: 100 x 100B}]
                """
                        + yaml;
        return run(text).anomalies().stream().map(Anomaly::invariant).toList();
    }

    /** The two remaining servers form a quorum but cannot elect a leader with empty logs. */
    @Test
    void detectsPermanentlyLeaderlessMetaGroup() {
        assertThat(
                        anomalyInvariants(
                                """
                        timeline: [{at: 10s, kill: all}, {wipe: [n1, n2]}, {start: [n1, n2]}]
                        settle: {leave down: n3}
                        """))
                .containsExactly(Invariant.L1);
    }

    /** The meta group bootstraps again with no record of the stream. */
    @Test
    void detectsStreamLostWithMetaLog() {
        assertThat(
                        anomalyInvariants(
                                """
                        timeline:
                          - {at: 10s, kill: [n1, n2]}
                          - {wipe: [n1, n2]}
                          - {start: [n1, n2]}
                          - {after: 1s, kill: n3}
                          - {wipe: n3}
                          - {start: n3}
                          - {after: 60s, show: nats stream report}
                        """))
                .contains(Invariant.M5);
    }

    @Test
    void streamWithoutEligibleServerNeedsNoLeader() {
        RunResult result = run(
                """
                scenario: the only server with an SSD is removed
                servers: [{name: n1}, {name: n2}, {name: n3}, {name: n4, tags: [ssd]}]
                meta leader: n1
                streams: [{name: X, subjects: [x], placement: {tags: [ssd]}}]
                timeline: [{at: 1s, run: nats server cluster peer-remove n4 --force}]
                """);
        assertThat(result.verdict()).isEqualTo(RunResult.Verdict.PASS);
    }

    /**
     * The leader of the old Raft group adds any server that requests a catch-up. This is a known defect of nats-server
     * 2.14.5, not of the simulator.
     */
    @Test
    void replacedReplicaThatReturnsIsAnAnomaly() {
        RunResult result = run(
                """
                scenario: a removed server returns
                servers: 4
                meta leader: n1
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n3], leader: n3}]
                workload: [{publish: {to: orders.new, rate: 20/s}}]
                timeline:
                  - {at: 5s, stop: n1}
                  - {after: 2s, run: nats server cluster peer-remove n1 --force}
                  - {when: ORDERS has 3 replicas and ORDERS is current, within: 60s}
                  - {start: n1}
                """);
        assertThat(result.anomalies()).extracting(Anomaly::invariant).containsExactly(Invariant.M2);
    }

    /** Messages of a deleted stream are not lost, even if a new stream has the same name. */
    @Test
    void messagesOfDeletedStreamAreNotLost() {
        RunResult result = run(
                """
                scenario: a stream is deleted and re-created
                servers: 3
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]
                workload: [{publish: {to: orders.new, rate: 10/s}}]
                timeline:
                  - {at: 5s, run: nats stream rm ORDERS -f}
                  - {at: 7s, run: 'nats stream add ORDERS --subjects orders.> --replicas 3 --defaults'}
                run for: 10s
                expect: [lost: 0]
                """);
        assertThat(result.verdict()).isEqualTo(RunResult.Verdict.PASS);
        assertThat(result.lost()).isZero();
    }
}
