package wavetank.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.cli.support.CliConsole;

/** Checks the README's commands, output and length. */
final class ReadmeTest {
    private static final Path ROOT = Path.of("");

    private static String readme() throws IOException {
        return Files.readString(ROOT.resolve("README.md"));
    }

    /** Returns the command lines in code blocks and inline code. */
    private static List<List<String>> commandLines() throws IOException {
        List<List<String>> lines = new ArrayList<>();
        for (String part : Splitter.on(CharMatcher.anyOf("`\n")).split(readme())) {
            if (part.startsWith("./wavetank ")) {
                lines.add(Splitter.on(' ').omitEmptyStrings().splitToList(part.strip()));
            }
        }
        return lines;
    }

    @Test
    void showsTheQuickStartCommands() throws IOException {
        assertThat(readme()).contains("./wavetank run scenarios/administration.yaml", "mvn verify");
    }

    @Test
    void documentedCommandsExist() throws IOException {
        CliConsole silentConsole = CliConsole.piped(text -> {}, text -> {}, new TreeMap<>());
        assertThat(commandLines()).isNotEmpty().allSatisfy(line -> assertThat(
                        WavetankCli.createCommandLine(silentConsole).getSubcommands())
                .containsKey(line.get(1)));
    }

    @Test
    void documentedScenariosExist() throws IOException {
        for (List<String> line : commandLines()) {
            for (String word : line) {
                if (word.startsWith("scenarios/")) {
                    assertThat(ROOT.resolve(word)).exists();
                }
            }
        }
    }

    /** If this test fails after an intended change, run {@code .ci/readme} to regenerate the output in the README. */
    @Test
    void documentedOutputMatchesRealOutput() throws IOException {
        String path = "scenarios/administration.yaml";
        String actualOutput = CliResult.run("run", path).out();
        List<String> documentedLines = documentedOutput();
        assertThat(documentedLines).hasSizeGreaterThan(20);
        assertThat(actualOutput.lines()).as("run .ci/readme").containsSubsequence(documentedLines);
    }

    private static List<String> documentedOutput() throws IOException {
        String block = readme().replaceFirst("(?s).*<!-- output: [^\n]*-->\n```text\n", "")
                .replaceFirst("(?s)\n```\n<!-- end of output.*", "");
        return block.lines().filter(line -> !line.equals("…")).toList();
    }

    @Test
    void exampleScenarioPasses(@TempDir Path directory) throws IOException {
        String yaml = readme().replaceFirst("(?s).*```yaml\n", "").replaceFirst("(?s)```.*", "");
        Path file = Files.writeString(directory.resolve("shown.yaml"), yaml);
        CliResult run = CliResult.run("run", file.toString());
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains("PASS");
    }

    @Test
    void hasAtMost120Lines() throws IOException {
        assertThat(readme().lines()).hasSizeLessThanOrEqualTo(120);
    }
}
