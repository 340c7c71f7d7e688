package wavetank.sim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.file.ScenarioReader;

/**
 * Tests how a scenario run reports failures: failing timeline entries (expected or not), unmet expectations and setup
 * errors.
 */
final class FailingStepsTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: failing steps
            clusters: [{name: C1, servers: 3}]
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]
            settle: no
            run for: 1s
            timeline:
            """;

    private final RecordingOutput recorder = new RecordingOutput();

    private RunResult.Verdict run(String timeline) {
        Scenario scenario = ScenarioReader.read("failing.yaml", SCENARIO_HEADER + timeline);
        return new ScenarioRun(scenario, 1, CliStyle.MODERN, recorder)
                .run(OptionalLong.empty())
                .verdict();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nats stream rm NOPE -f | nats: error: stream not found (10059)",
                "nats stream cluster peer-remove ORDERS n9-c1 --force | nats: error: peer not a member (10040)",
                "nats stream cluster peer-remove ORDERS n1-c1 --force | nats: error: peer remap failed (10075)",
                "nats stream add S --subjects s --replicas 5 --defaults | nats: error: could not create Stream: no suitable peers for placement (10005)",
                "nats stream bogus | error: expected command but got \"bogus\", use --help for full help including flags and arguments",
                "nats stream ls --bogus | error: unknown long flag '--bogus'",
                "nats stream ls --user app --password wrong | nats: error: setup failed: nats: Authorization Violation",
                "nats counter view HITS -x | nats: error: the counter command is not simulated",
                "nats cheat kv | nats: error: the cheat command is not simulated",
                "nats server cluster peer-remove nope --force | nats: error: did not find a replica named nope"
            })
    void failingCommandFailsRunAndShowsCliError(String command, String error) {
        assertThat(run("  - run: " + command + "\n")).isEqualTo(RunResult.Verdict.FAIL);
        assertThat(recorder.failures()).containsExactly(command + ": the command failed with exit status 1");
        assertThat(recorder.commands()).singleElement().satisfies(result -> {
            assertThat(result.exit()).isEqualTo(1);
            assertThat(result.text()).contains(error).doesNotContain("Exception", "\tat ");
        });
    }

    @Test
    void expectedFailurePassesWithMatchingMessage() {
        assertThat(run("  - {run: nats stream rm NOPE -f, expect: ['command fails: stream not found (10059)']}\n"))
                .isEqualTo(RunResult.Verdict.PASS);
    }

    @Test
    void expectedFailureIsUnmetWithDifferentMessage() {
        assertThat(run("  - {run: nats stream rm NOPE -f, expect: ['command fails: peer remap failed']}\n"))
                .isEqualTo(RunResult.Verdict.FAIL);
    }

    @Test
    void expectedFailureIsUnmetIfCommandSucceeds() {
        assertThat(run("  - {run: nats stream ls, expect: [command fails]}\n")).isEqualTo(RunResult.Verdict.FAIL);
    }

    @Test
    void failingShowCommandDoesNotFailRun() {
        assertThat(run("  - show: nats stream info NOPE\n")).isEqualTo(RunResult.Verdict.PASS);
    }

    @Test
    void selectorThatMatchesNoServerFailsRun() {
        assertThat(run("  - {kill: all}\n  - {kill: leader of ORDERS}\n")).isEqualTo(RunResult.Verdict.FAIL);
        assertThat(recorder.failures()).singleElement().asString().contains("no server matches");
    }

    @Test
    void commandReportsThatNoServerIsAvailable() {
        assertThat(run("  - {kill: all}\n  - {show: nats stream ls}\n")).isEqualTo(RunResult.Verdict.PASS);
        assertThat(recorder.output(1, "nats stream ls"))
                .isEqualTo("nats: error: setup failed: nats: no servers available for connection\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kill | use 'start' to end it",
                "pause | use 'resume' to end it",
                "fill disk | use 'for' to set its duration"
            })
    void healRejectsNonNetworkFault(String fault, String hint) {
        assertThat(run("  - " + fault + ": n1-c1\n  - heal: F1\n")).isEqualTo(RunResult.Verdict.FAIL);
        assertThat(recorder.failures())
                .containsExactly("heal F1: cannot heal F1: '" + fault + "' is not a network fault (" + hint + ")");
    }

    @Test
    void unmetLatencyExpectationIsPrintedAsDuration() {
        Scenario scenario = ScenarioReader.read(
                "slow.yaml",
                SCENARIO_HEADER.replace("timeline:", "expect: ['max publish latency: <= 1us']")
                        + "workload: [{publish: {to: orders.new, rate: 5/s}}]\n");
        RunResult result = new ScenarioRun(scenario, 1, CliStyle.MODERN, recorder).run(OptionalLong.empty());
        assertThat(recorder.failures())
                .singleElement()
                .asString()
                .matches("max publish latency: <= 1us: \\d+(\\.\\d+)?ms");
        assertThat(result.expectations()).singleElement().satisfies(outcome -> assertThat(outcome.actual())
                .matches("\\d+"));
    }

    @Test
    void conditionThatTimesOutFailsRun() {
        assertThat(run("  - {when: ORDERS has no leader, within: 2s}\n")).isEqualTo(RunResult.Verdict.FAIL);
        assertThat(recorder.failures()).containsExactly("when: ORDERS has no leader: timed out after 2s");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{name: B, subjects: [a.b]} | 4:3: $JS.API.STREAM.CREATE.B: subjects overlap with an existing stream (10065)",
                "{name: B, consumers: [{name: C, replicas: 3}]} | 4:25: $JS.API.CONSUMER.CREATE.B.C: consumer config replica count exceeds parent stream (10126)",
                "{name: B, max_msg_size: 10B, messages: 2 x 1KiB} | 4:3: messages of B: message size exceeds maximum allowed (10054)",
                "{name: B, max_msgs: 1, discard: new, messages: 2 x 1B} | 4:3: messages of B: maximum messages exceeded (10077)"
            })
    void setupErrorIsReportedWithItsLocation(String stream, String problem) {
        String file = "scenario: s\nservers: 3\nstreams: [{name: A, subjects: [a.>]},\n  " + stream + "]\n";
        assertThatThrownBy(() -> CompletedRun.run(file))
                .isInstanceOf(ScenarioException.class)
                .hasMessage("test.yaml:" + problem);
    }

    /**
     * The stream restarts at sequence 1, which is correct for memory storage. The scenario allows the resulting
     * violations of stream linearizability (H1) and sequence order (D6), and nothing else may fail.
     */
    @Test
    void losingMemoryStreamCausesOnlyAllowedViolations() {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: a single-replica memory stream
                servers: 3
                streams: [{name: A, subjects: [a], storage: memory, leader: n1}]
                workload: [{publish: {to: a, rate: 5/s}}]
                timeline: [{at: 2s, kill: n1, for: 1s}]
                run for: 6s
                allow: [H1, D6]
                """);
        assertThat(outcome.failures()).isEmpty();
    }

    @Test
    void conditionStillPendingAtStopTimeDoesNotFail() {
        Scenario scenario =
                ScenarioReader.read("failing.yaml", SCENARIO_HEADER + "  - {when: ORDERS has no leader, within: 2s}\n");
        ScenarioRun run = new ScenarioRun(scenario, 1, CliStyle.MODERN, recorder);
        run.run(OptionalLong.of(1_999_999));
        assertThat(recorder.failures()).isEmpty();
    }

    @Test
    void invalidPromptAnswerIsReportedWithItsLocation() {
        assertThatThrownBy(() -> run("  - run: nats stream cluster peer-remove ORDERS\n    answers: [n9-c1]\n"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("failing.yaml:7:")
                .hasMessageContaining("n9-c1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "- {kill: n9-c1} | n9-c1",
                "- {kil: n1-c1} | kil",
                "- {at: 1s, kill: leader of NOPE} | NOPE",
                "- {after: soon, kill: n1-c1} | soon"
            })
    void scenarioErrorIsFoundBeforeRunStarts(String entry, String offendingText) {
        assertThatThrownBy(() -> run("  " + entry + "\n"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("failing.yaml:7:")
                .hasMessageContaining(offendingText);
        assertThat(recorder.commands()).isEmpty();
    }
}
