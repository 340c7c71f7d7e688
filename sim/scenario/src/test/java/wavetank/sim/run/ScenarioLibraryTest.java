package wavetank.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.RunResult;

/** Checks that every scenario in the {@code scenarios} directory passes and is listed in its index. */
final class ScenarioLibraryTest {
    private static final Path LIBRARY = Path.of("scenarios");

    /** Scenarios that have their own tests with more seeds. */
    private static final List<String> TESTED_SEPARATELY =
            List.of("administration.yaml", "administration-supercluster.yaml");

    static List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(LIBRARY)) {
            return files.map(f -> LIBRARY.relativize(f).toString().replace('\\', '/'))
                    .filter(f -> f.endsWith(".yaml"))
                    .filter(f -> !TESTED_SEPARATELY.contains(f))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void scenarioPasses(String file) {
        Scenario scenario = RunResources.scenario(file);
        long seed = scenario.seeds().stream().findFirst().orElseThrow();
        RecordingOutput recorder = new RecordingOutput();
        RunResult result = new ScenarioRun(scenario, seed, CliStyle.MODERN, recorder).run(OptionalLong.empty());
        assertThat(result.verdict()).as("%s", recorder.failures()).isEqualTo(RunResult.Verdict.PASS);
    }

    @ParameterizedTest
    @MethodSource("files")
    void scenarioHasAboutText(String file) {
        assertThat(RunResources.scenario(file).description())
                .as("about: of %s", file)
                .isNotBlank();
    }

    @Test
    void indexListsExactlyTheScenarioFiles() throws IOException {
        String index = Files.readString(LIBRARY.resolve("README.md"));
        List<String> listedFiles = Pattern.compile("\\]\\(([^)]+\\.yaml)\\)")
                .matcher(index)
                .results()
                .map(m -> m.group(1))
                .filter(f -> !TESTED_SEPARATELY.contains(f))
                .sorted()
                .toList();
        assertThat(listedFiles).isEqualTo(files());
    }
}
