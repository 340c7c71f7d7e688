package wavetank.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import wavetank.sim.check.Invariant;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.run.output.ViolationReport;
import wavetank.sim.scenario.file.ScenarioReader;
import wavetank.testkit.Cluster;

/** The result of running a scenario as {@code wavetank run} does. */
record Replay(String yaml, ScenarioRun run, RunResult result, Optional<ViolationReport> violation) {
    static Replay of(String yaml) {
        Scenario scenario;
        try {
            scenario = ScenarioReader.read("exported.yaml", yaml);
        } catch (ScenarioException e) {
            throw new AssertionError(e.getMessage() + "\n" + yaml, e);
        }
        List<ViolationReport> violations = new ArrayList<>();
        ScenarioRun run =
                new ScenarioRun(scenario, scenario.seeds().ranges().get(0).first(), CliStyle.MODERN, new NoOpOutput() {
                    @Override
                    public void onViolation(ViolationReport report) {
                        violations.add(report);
                    }
                });
        RunResult result = run.run(OptionalLong.empty());
        return new Replay(yaml, run, result, violations.stream().findFirst());
    }

    /** Exports and replays a cluster, and asserts that the replay ends in the same state. */
    static Replay exactly(Cluster cluster) {
        Replay replay = of(cluster.toScenario());
        assertThat(Duration.ofNanos(replay.result.virtualMicros() * 1_000))
                .as("time of%n%s", replay.yaml)
                .isEqualTo(cluster.now());
        assertThat(replay.result.digest()).as("digest of%n%s", replay.yaml).isEqualTo(cluster.digest());
        // The digest does not cover messages that change no Raft group.
        assertThat(replay.result.steps())
                .as("events of%n%s", replay.yaml)
                .isEqualTo(cluster.harness().cluster().loop().eventCount());
        return replay;
    }

    /** Returns the text of the expectations that were not met. */
    List<String> unmet() {
        return result.expectations().stream()
                .filter(RunResult.Outcome::failsRun)
                .map(RunResult.Outcome::text)
                .toList();
    }

    Replay assertPasses() {
        assertThat(result.verdict())
                .as("%s %s %s%n%s", unmet(), violation, result.anomalies(), yaml)
                .isEqualTo(RunResult.Verdict.PASS);
        return this;
    }

    /** Asserts that the replay fails because of this invariant and no expectation. */
    void assertBreaks(Invariant invariant) {
        Stream<Invariant> anomalies = result.anomalies().stream()
                .filter(anomaly -> !anomaly.allowed())
                .map(Anomaly::invariant);
        assertThat(Stream.concat(violation.map(ViolationReport::invariant).stream(), anomalies))
                .as(yaml)
                .contains(invariant);
        assertThat(unmet()).as(yaml).isEmpty();
        assertThat(result.verdict()).isEqualTo(RunResult.Verdict.FAIL);
    }
}
