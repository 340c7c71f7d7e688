package wavetank.sim.run.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.model.NemesisSpec;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.writer.ScenarioWriter;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.RecordingOutput;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.file.ScenarioReader;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlReader;
import wavetank.sim.scenario.yaml.YamlWriter;

final class NemesisTest {
    private static final String SCENARIO_HEADER =
            """
            scenario: Five servers and a nemesis
            servers: 5
            streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]
            run for: 3m
            """;

    private static Scenario scenario(String nemesis) {
        return ScenarioReader.read("nemesis.yaml", SCENARIO_HEADER + nemesis + "\n");
    }

    @Test
    void respectsConcurrentFaultLimitAndAllServersRecover() {
        Scenario scenario = scenario("nemesis: {faults: [kill, pause, isolate, slow], every: 2s, most at once: 2}");
        RecordingOutput recorder = new RecordingOutput();
        RunResult result = new ScenarioRun(scenario, 3, CliStyle.MODERN, recorder).run(OptionalLong.empty());
        assertThat(result.verdict()).isEqualTo(RunResult.Verdict.PASS);
        assertThat(result.faults()).isGreaterThan(10);
        SortedSet<String> faulty = new TreeSet<>();
        int maxFaulty = 0;
        for (RecordingOutput.Fault fault : recorder.faults()) {
            if (fault.undone()) {
                faulty.removeAll(fault.servers());
            } else {
                assertThat(faulty).doesNotContainAnyElementsOf(fault.servers());
                faulty.addAll(fault.servers());
            }
            maxFaulty = Math.max(maxFaulty, faulty.size());
        }
        assertThat(maxFaulty).isEqualTo(2);
        assertThat(faulty).isEmpty();
    }

    @Test
    void stepDownsMoveLeadersWithoutFailures() {
        Scenario scenario =
                scenario("nemesis: {faults: [step-down], swarm: no}\nexpect: ['ORDERS leader changed: >= 3']");
        RecordingOutput recorder = new RecordingOutput();
        RunResult result = new ScenarioRun(scenario, 1, CliStyle.MODERN, recorder).run(OptionalLong.empty());
        assertThat(result.verdict()).as("%s", recorder.failures()).isEqualTo(RunResult.Verdict.PASS);
    }

    @Test
    void gatewaysAreRandomlyCutAndHealed() {
        Scenario scenario = ScenarioReader.read(
                "gateways.yaml",
                """
                scenario: Gateways between three clusters are cut
                clusters: [{name: A, servers: 1}, {name: B, servers: 1}, {name: C, servers: 1}]
                streams: [{name: ORDERS, subjects: [orders.>], placement: {cluster: A}}]
                run for: 3m
                nemesis: {faults: [cut gateway], swarm: no}
                """);
        RecordingOutput recorder = new RecordingOutput();
        RunResult result = new ScenarioRun(scenario, 1, CliStyle.MODERN, recorder).run(OptionalLong.empty());
        assertThat(result.verdict()).isEqualTo(RunResult.Verdict.PASS);
        long cutCount = recorder.faults().stream().filter(f -> !f.undone()).count();
        assertThat(cutCount).isGreaterThan(5).isEqualTo(result.faults());
        assertThat(recorder.faults()).hasSize((int) (2 * cutCount));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void injectedFaultsCanBeWrittenOutAndReplayed(long seed) {
        String faultKeywords = Arrays.stream(NemesisSpec.FaultType.values())
                .filter(fault -> fault != NemesisSpec.FaultType.CUT_GATEWAY)
                .map(NemesisSpec.FaultType::keyword)
                .collect(Collectors.joining(", "));
        String text = SCENARIO_HEADER + "nemesis: {faults: [" + faultKeywords
                + "], every: 2s, recover: 7s, most at once: 3}\n";
        ScenarioRun randomRun =
                new ScenarioRun(ScenarioReader.read("nemesis.yaml", text), seed, CliStyle.MODERN, new NoOpOutput());
        RunResult original = randomRun.run(OptionalLong.empty());

        YamlNode root = YamlReader.read("nemesis.yaml", text).orElseThrow();
        YamlNode faults = YamlWriter.blockList(
                randomRun.injectedFaults().stream()
                        .map(ScenarioWriter::formatFault)
                        .map(YamlWriter::parse)
                        .toList(),
                root.context());
        String writtenYaml = YamlWriter.write(root, List.of("nemesis"), Map.of("faults", faults));
        RunResult replayed = new ScenarioRun(
                        ScenarioReader.read("written.yaml", writtenYaml), seed, CliStyle.MODERN, new NoOpOutput())
                .run(OptionalLong.empty());

        assertThat(replayed.faults()).isEqualTo(original.faults());
        assertThat(replayed.digest()).as("%s", writtenYaml).isEqualTo(original.digest());
    }
}
