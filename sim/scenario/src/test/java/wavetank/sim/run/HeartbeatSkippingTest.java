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
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.TextOutput;
import wavetank.sim.scenario.Scenario;
import wavetank.sim.scenario.ScenarioException;
import wavetank.sim.scenario.file.ScenarioReader;

/** Checks that skipping the heartbeats of quiesced groups changes nothing in the output, including the step count. */
final class HeartbeatSkippingTest {
    /** One in this many scenarios is compared. */
    private static final int SAMPLE_INTERVAL = 4;

    private static final int MIN_SCENARIOS = 10;

    private static final String MOSTLY_IDLE = ClusterFixture.FIVE_WITH_ORDERS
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

    private static void compare(Scenario scenario, long seed) {
        String skipped = outputOf(scenario, seed, run -> {});
        String all = outputOf(scenario, seed, run -> run.cluster().skipHeartbeats(false));
        assertThat(skipped).isEqualTo(all);
    }

    @Test
    void idleHourOutputIsUnchanged() {
        compare(ScenarioReader.read("quiet.yaml", MOSTLY_IDLE), 7);
    }

    @Test
    void traceIncludesSkippedHeartbeats() {
        Scenario scenario = ScenarioReader.read("quiet.yaml", MOSTLY_IDLE);
        StringBuilder trace = new StringBuilder();
        StringBuilder expanded = new StringBuilder();
        String untraced = outputOf(scenario, 7, run -> {});
        assertThat(outputOf(scenario, 7, run -> run.trace(trace::append))).isEqualTo(untraced);
        outputOf(scenario, 7, run -> {
            run.cluster().skipHeartbeats(false);
            run.trace(expanded::append);
        });
        assertThat(trace.toString().equals(expanded.toString())).isTrue();
        assertThat(trace.length()).isGreaterThan((int) (HOUR / 1_000_000));
    }

    @Test
    void administrationScenarioOutputIsUnchanged() {
        compare(RunResources.scenario("administration.yaml"), 7);
    }

    @Tag("campaign")
    @ParameterizedTest
    @MethodSource("scenarios")
    void scenarioOutputIsUnchanged(Path file) throws IOException {
        compare(ScenarioReader.read(file.toString(), Files.readString(file)), 1);
    }

    /** Returns a sample of the supported JetStream, Raft, benchmark and example scenarios. */
    static Stream<Path> scenarios() throws IOException {
        List<Path> all = new ArrayList<>();
        for (Path directory : List.of(
                Path.of("scenarios", "jetstream"),
                Path.of("scenarios", "raft"),
                Path.of("bench", "scenarios"),
                Path.of("sim/testdata/scenario/examples"))) {
            try (Stream<Path> files = Files.walk(directory)) {
                files.filter(f -> f.toString().endsWith(".yaml"))
                        .sorted()
                        .filter(HeartbeatSkippingTest::isSupported)
                        .forEach(all::add);
            }
        }
        List<Path> sampled = IntStream.range(0, all.size())
                .filter(i -> i % SAMPLE_INTERVAL == 0)
                .mapToObj(all::get)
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
