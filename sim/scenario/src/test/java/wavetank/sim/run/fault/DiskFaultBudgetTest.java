package wavetank.sim.run.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.scenario.file.ScenarioReader;

/** Checks that a disk budget leaves each group an intact majority, and that faults are unrestricted without one. */
final class DiskFaultBudgetTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: disk fault budget
            servers: 3
            server: textbook
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, messages: 20 x 100B}]
            """;

    /** Returns the servers that each disk fault damaged, in order. */
    private static List<List<String>> damagedServers(String yaml) {
        RecordingOutput recorder = new RecordingOutput();
        new ScenarioRun(ScenarioReader.read("budget.yaml", SCENARIO_HEADER + yaml), 1, CliStyle.MODERN, recorder)
                .run(OptionalLong.empty());
        assertThat(recorder.failures()).isEmpty();
        return recorder.faults().stream()
                .filter(fault -> fault.kind().equals("truncate"))
                .map(RecordingOutput.Fault::servers)
                .toList();
    }

    @Test
    void secondDiskFaultIsSkippedUntilFirstServerRecovers() {
        assertThat(
                        damagedServers(
                                """
                        disk: {budget: recoverable}
                        timeline:
                          - {at: 1s, truncate: {servers: n1, file: raft log}}
                          - {after: 1s, truncate: {servers: n2, file: raft log}}
                          - {after: 0s, kill: n1, for: 1s}
                          - {after: 60s, truncate: {servers: n2, file: raft log}}
                        expect: ['replicas of ORDERS: equal', ORDERS has at least 20 messages]
                        """))
                .containsExactly(List.of("n1"), List.of(), List.of("n2"));
    }

    @Test
    void timelineCanLiftBudget() {
        assertThat(
                        damagedServers(
                                """
                        disk: {budget: recoverable}
                        timeline:
                          - {at: 1s, truncate: {servers: [n1, n2], file: raft log}}
                          - {budget: unrestricted}
                          - {truncate: {servers: [n1, n2], file: raft log}}
                        """))
                .containsExactly(List.of(), List.of("n1", "n2"));
    }
}
