package wavetank.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.cli.support.ExitCodes;

final class ShrinkCommandTest {
    private static final String LOSSY_SCENARIO =
            """
            scenario: Several faults
            about: Only one of the faults loses messages.
            servers: 3
            streams:
              - {name: ORDERS, subjects: [orders.>], replicas: 3, consumers: [{name: WORK}]}
              - {name: LOGS, subjects: [logs.>], replicas: 3}
            workload:
              - publish: {to: orders.new, rate: 20/s, publishers: 3}
              - publish: {to: logs.new, rate: 10/s}
            timeline:
              - {at: 1s, pause: n2, for: 1s}
              - {after: 1s, run: nats stream report}
              - {at: 3s, power off: {target: all, unsynced: lose}, for: 1s}
              - {at: 5s, isolate: n1, for: 1s}
            run for: 7s
            allow: [D2, D5, S2, S4, S5, M1, M5]
            expect:
              - lost: 0
              - ORDERS has a leader
            """;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private String writeScenario(String text) throws IOException {
        return Files.writeString(directory.resolve("big.yaml"), text).toString();
    }

    @Test
    void reducedScenarioFailsInTheSameWay() throws IOException {
        String target = directory.resolve("small.yaml").toString();
        CliResult shrunk = CliResult.run("shrink", writeScenario(LOSSY_SCENARIO), "-o", target);
        assertThat(shrunk.status()).as(shrunk.err()).isEqualTo(ExitCodes.OK);
        assertThat(shrunk.err())
                .startsWith("wavetank: UNMET lost: 0: 19 lines reduced to ")
                .endsWith("; ./wavetank run " + target + "\n");

        String reducedScenario = Files.readString(Path.of(target));
        assertThat(reducedScenario).startsWith("# UNMET lost: 0\n").endsWith("seed: 1\n");
        assertThat(reducedScenario).contains("power off").contains("replicas: 3");
        assertThat(reducedScenario)
                .doesNotContain("pause")
                .doesNotContain("isolate")
                .doesNotContain("stream report")
                .doesNotContain("about");

        CliResult rerun = CliResult.run("run", target, "--quiet");
        assertThat(rerun.status()).isEqualTo(ExitCodes.FAILED);
        assertThat(rerun.out()).contains("UNMET lost: 0").doesNotContain("not allowed");
    }

    @Test
    void replacesNemesisWithExplicitFaults() throws IOException {
        String withNemesis = LOSSY_SCENARIO.replaceFirst(
                "(?s)timeline:.*run for: 7s",
                "nemesis: {faults: [power off, pause], swarm: no, every: 4s, most at once: 3, until: 25s}\nrun for: 30s");
        CliResult shrunk = CliResult.run("shrink", writeScenario(withNemesis), "--seed", "4", "--runs", "40");
        assertThat(shrunk.status()).as(shrunk.err()).isEqualTo(ExitCodes.OK);
        assertThat(shrunk.out())
                .doesNotContain("nemesis")
                .containsPattern("faults:\n  - \\{at: \\S+, power off: ")
                .endsWith("seed: 4\n");
    }

    /** Without the fault there would be no election at all, which is a different failure. */
    @Test
    void keepsTheFaultThatCausesASlowElection() throws IOException {
        CliResult shrunk = CliResult.run(
                "shrink",
                writeScenario(
                        """
                        scenario: The election is too slow
                        servers: 3
                        streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]
                        timeline:
                          - {at: 1s, kill: leader of ORDERS, for: 10s}
                          - {at: 2s, mark: dead}
                        run for: 15s
                        expect: ['new leader of ORDERS within: 1s']
                        """));
        assertThat(shrunk.status()).as(shrunk.err()).isEqualTo(ExitCodes.OK);
        assertThat(shrunk.out()).contains("kill: leader of ORDERS").doesNotContain("mark");
    }

    @Test
    void picksTheFailingRunOfARecording() throws IOException {
        String slowElections = writeScenario(
                """
                scenario: Some elections are too slow
                servers: 3
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
                timeline: [{at: 2s, kill: leader of ORDERS}]
                run for: 15s
                expect: ['new leader of ORDERS within: 6s']
                """);
        String record = directory.resolve("record").toString();
        CliResult runs = CliResult.run("run", slowElections, "--seeds", "2..9", "--record", record);
        assertThat(runs.out()).contains("\nPASS seed=2 ").contains("\nFAIL seed=");
        CliResult shrunk = CliResult.run("shrink", record);
        assertThat(shrunk.status()).as(shrunk.err()).isEqualTo(ExitCodes.OK);
        assertThat(shrunk.out()).doesNotContain("seed: 2\n");
        assertThat(CliResult.run("shrink", record, "--seed", "2").err())
                .contains("no matching run in the recording fails");
    }

    @Test
    void rejectsAPassingScenario() throws IOException {
        CliResult result = CliResult.run("shrink", writeScenario("scenario: No faults\nservers: 3\n"), "--seed", "7");
        assertThat(result.status()).isEqualTo(ExitCodes.BAD_INPUT);
        assertThat(result.err()).contains("does not fail with seed 7; nothing to shrink");
    }
}
