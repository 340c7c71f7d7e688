package wavetank.sim.run.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.CompletedRun;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.file.ScenarioReader;

final class PendingAckTest {
    /** The ack wait expires with nothing to redeliver. Virtual time must still advance. */
    @Test
    @Timeout(60)
    void deletingPendingMessageDoesNotStallConsumer() {
        String scenario =
                """
                scenario: A pending message is deleted
                servers: 3
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, consumers: [{name: WORK, ack wait: 5s}]}]
                workload: [{publish: {to: orders.new, rate: 1/s, to time: 4s}}, {consume: {stream: ORDERS, consumer: WORK, ack: none}}]
                timeline: [{at: 4s, run: nats stream rmm ORDERS 2 --force}]
                run for: 20s
                expect: ['redelivered: >= 3']
                """;
        RecordingOutput recorder = new RecordingOutput();
        RunResult result = new ScenarioRun(ScenarioReader.read("pending.yaml", scenario), 1, CliStyle.MODERN, recorder)
                .run(OptionalLong.empty());
        assertThat(result.verdict()).as("%s", recorder.failures()).isEqualTo(RunResult.Verdict.PASS);
    }

    /**
     * Consumer state is written at most ten times per second, so a kill loses the latest acks unless another replica
     * has them.
     */
    @ParameterizedTest
    @CsvSource({"1, true", "3, false"})
    void killingLeaderLosesRecentAcksOnlyIfUnreplicated(int replicas, boolean losesAcks) {
        ClusterFixture fixture = ClusterFixture.start(
                ClusterFixture.FIVE_SERVERS
                        + """
                        streams:
                          - {name: ORDERS, subjects: [orders.>], replicas: 3, messages: 20 x 10B, consumers: [{name: W, ack: explicit, replicas: %d}]}
                        """
                                .formatted(replicas),
                1);
        SimServer leader = fixture.leaderOf(new GroupRef.Consumer("ORDERS", "W"));
        fixture.nats("consumer next ORDERS W --count 7 --ack");
        fixture.kill(leader);
        fixture.advance(SECOND);
        fixture.run().cluster().start(leader);
        fixture.advance(20 * SECOND);
        String info = fixture.nats("consumer info ORDERS W").text();
        assertThat(info.contains("Unprocessed Messages: 13")).as(info).isNotEqualTo(losesAcks);
    }

    /** As on a real server, the redelivery is sent once the first delivery commits. This violates no invariant. */
    @Test
    void redeliveryCanBeDueBeforeFirstDeliveryCommits() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: a consumer without a quorum for a while
                servers: 5
                streams: [{name: S, subjects: [s], placed on: [n1, n2, n3], replicas: 3, leader: n1, consumers: [{name: C, ack wait: 1s, leader: n1}]}]
                workload: [{publish: {to: s, rate: 5/s}}, {consume: {stream: S, consumer: C, batch: 1}}]
                timeline: [{at: 2s, kill: [n2, n3], for: 8s}]
                run for: 14s
                """);
        assertThat(outcome.failures()).isEmpty();
    }
}
