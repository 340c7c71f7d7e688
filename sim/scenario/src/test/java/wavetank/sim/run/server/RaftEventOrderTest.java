package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.file.ScenarioReader;

/**
 * Checks that a server processes Raft events in order: committed entries come before the end of a catch-up or the loss
 * of leadership.
 */
final class RaftEventOrderTest {
    private final RecordingOutput recorder = new RecordingOutput();

    private RunResult run(String text, long seed) {
        return new ScenarioRun(ScenarioReader.read("events.yaml", text), seed, CliStyle.MODERN, recorder)
                .run(OptionalLong.empty());
    }

    /**
     * In the capture, the request succeeds after 10 ms, the server disables JetStream, and another server becomes
     * leader.
     */
    @Test
    void removedMetaLeaderRespondsAndDisablesJetStream() {
        RunResult result = run(
                """
                scenario: the meta leader is removed
                clusters: [{name: C1, servers: 5}]
                meta leader: n1-c1
                streams: [{name: M, subjects: [m.*], replicas: 3, placed on: [n2-c1, n3-c1, n4-c1], leader: n2-c1}]
                timeline:
                  - at: 1s
                    api: {subject: $JS.API.SERVER.REMOVE, body: {peer: n1-c1}, as: admin}
                  - {after: 15s, mark: later, expect: [meta has a leader]}
                  - {run: nats server report jetstream --user admin --password s3cr3t!}
                expect: ["replicas of M: equal", "meta leader changed: 1"]
                """,
                1);
        assertThat(result.verdict())
                .as("%s %s", recorder.failures(), recorder.commands())
                .isEqualTo(RunResult.Verdict.PASS);
        String response = recorder.commands().get(0).text();
        String report = recorder.commands().get(1).text();
        assertThat(response).contains("\"success\"");
        assertThat(report).contains("n1-c1  │ C1      │ 0       │").doesNotContain("n1-c1*");
    }

    /**
     * Two of three disks are wiped, and those two servers must not create an empty stream. The scenario waits until the
     * meta leader has taken a snapshot that includes the stream. Without such a snapshot they can create one, as real
     * servers did in two of three experiments.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void streamOnLastIntactDiskIsReplicatedToOthers(long seed) {
        RunResult result = run(
                """
                scenario: two of three wiped
                clusters: [{name: C1, servers: 3}]
                streams: [{name: S, subjects: [s], replicas: 3, messages: 50 x 10B}]
                timeline:
                  - {at: 70s, kill: all}
                  - {wipe: [n1-c1, n2-c1]}
                  - {start: [n1-c1, n2-c1]}
                  - {after: 60s, mark: wiped, expect: [meta has no leader]}
                  - {start: n3-c1}
                  - {when: S has a leader and S is current, within: 120s}
                expect: ['replicas of S: equal', S has at least 50 messages]
                """,
                seed);
        assertThat(result.verdict())
                .as("%s %s", recorder.failures(), recorder.commands())
                .isEqualTo(RunResult.Verdict.PASS);
    }
}
