package wavetank.sim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.HOUR;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.TextOutput;
import wavetank.sim.scenario.file.ScenarioReader;

/** Checks that skipping the heartbeats of quiesced groups changes nothing in the output, including the step count. */
final class HeartbeatSkippingTest {
    /** One in this many scenarios is compared. */
    private static final int SAMPLE_INTERVAL = 4;

    private static final int MIN_SCENARIOS = 10;

    private static final String MOSTLY_IDLE_SCENARIO = ClusterFixture.FIVE_SERVERS_WITH_ORDERS
            + """
            timeline:
              - {at: 10m, kill: leader of ORDERS}
              - {at: 20m, show: nats stream info ORDERS}
              - {at: 30m, show: nats server report jetstream --user admin --password s3cr3t!}
            run for: 1h
            """;

    private static String outputOf(Scenario scenario, long seed, Consumer<ScenarioRun> configure) {
        StringBuilder output = new StringBuilder();
        ScenarioRun run = new ScenarioRun(
                scenario,
                seed,
                CliStyle.MODERN,
                new TextOutput(scenario, "test", CliStyle.MODERN, false, output::append));
        configure.accept(run);
        run.run(OptionalLong.empty());
        return output.toString();
    }

    private static void assertSkippingDoesNotChangeOutput(Scenario scenario, long seed) {
        String outputWithSkipping = outputOf(scenario, seed, run -> {});
        String outputWithoutSkipping =
                outputOf(scenario, seed, run -> run.cluster().skipHeartbeats(false));
        assertThat(outputWithSkipping).isEqualTo(outputWithoutSkipping);
    }

    @Test
    void idleHourOutputIsUnchanged() {
        assertSkippingDoesNotChangeOutput(ScenarioReader.read("quiet.yaml", MOSTLY_IDLE_SCENARIO), 7);
    }

    @Test
    void traceIncludesSkippedHeartbeats() {
        Scenario scenario = ScenarioReader.read("quiet.yaml", MOSTLY_IDLE_SCENARIO);
        StringBuilder trace = new StringBuilder();
        StringBuilder traceWithoutSkipping = new StringBuilder();
        String untracedOutput = outputOf(scenario, 7, run -> {});
        assertThat(outputOf(scenario, 7, run -> run.trace(trace::append))).isEqualTo(untracedOutput);
        outputOf(scenario, 7, run -> {
            run.cluster().skipHeartbeats(false);
            run.trace(traceWithoutSkipping::append);
        });
        assertThat(trace.toString().equals(traceWithoutSkipping.toString())).isTrue();
        assertThat(trace.length()).isGreaterThan((int) (HOUR / 1_000_000));
    }

    @Test
    void administrationScenarioOutputIsUnchanged() {
        assertSkippingDoesNotChangeOutput(RunResources.scenario("administration.yaml"), 7);
    }

    @Tag("campaign")
    @ParameterizedTest
    @MethodSource("scenarios")
    void scenarioOutputIsUnchanged(Path file) throws IOException {
        assertSkippingDoesNotChangeOutput(ScenarioReader.read(file.toString(), Files.readString(file)), 1);
    }

    /** Returns a sample of the supported JetStream, Raft, benchmark and example scenarios. */
    static Stream<Path> scenarios() throws IOException {
        List<Path> scenarioFiles = new ArrayList<>();
        for (Path directory : List.of(
                Path.of("scenarios", "jetstream"),
                Path.of("scenarios", "raft"),
                Path.of("bench", "scenarios"),
                Path.of("sim/testdata/scenario/examples"))) {
            try (Stream<Path> files = Files.walk(directory)) {
                files.filter(f -> f.toString().endsWith(".yaml"))
                        .sorted()
                        .filter(HeartbeatSkippingTest::isSupported)
                        .forEach(scenarioFiles::add);
            }
        }
        List<Path> sampled = IntStream.range(0, scenarioFiles.size())
                .filter(i -> i % SAMPLE_INTERVAL == 0)
                .mapToObj(scenarioFiles::get)
                .toList();
        assertThat(sampled).hasSizeGreaterThan(MIN_SCENARIOS);
        return sampled.stream();
    }

    private static boolean isSupported(Path file) {
        try {
            ScenarioRun.requireSupported(ScenarioReader.read(file.toString(), Files.readString(file)));
            return true;
        } catch (ScenarioException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
