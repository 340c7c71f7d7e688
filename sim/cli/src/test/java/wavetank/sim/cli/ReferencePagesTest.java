package wavetank.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;

/** Checks the reference pages against the command line. {@code -Dgolden.rewrite=true} regenerates the help text. */
final class ReferencePagesTest {
    private static final Path REFERENCE = Path.of("docs", "reference");
    private static final String MARKER = "<!-- generated help -->\n";

    @Test
    void commandLinePageMatchesTheHelp() throws IOException {
        Path path = REFERENCE.resolve("command-line.md");
        String page = Files.readString(path);
        StringBuilder expected = new StringBuilder(page.substring(0, page.indexOf(MARKER) + MARKER.length()))
                .append(section("Overview", "--help"))
                .append(section("Exit statuses", "help", "exit-codes"));
        CliConsole console = CliConsole.piped(text -> {}, text -> {}, new TreeMap<>());
        for (String command :
                WavetankCli.createCommandLine(console).getSubcommands().keySet()) {
            expected.append(section("wavetank " + command, "help", command));
        }
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(path, expected);
        }
        assertThat(Files.readString(path)).isEqualTo(expected.toString());
    }

    private static String section(String heading, String... args) {
        return "\n## " + heading + "\n\n```text\n" + CliResult.run(args).out() + "```\n";
    }

    @Test
    void scenarioFormatExamplesPass(@TempDir Path directory) throws IOException {
        List<String> examples = Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(Files.readString(REFERENCE.resolve("scenario-format.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(examples).isNotEmpty();
        for (String example : examples) {
            Path file = Files.writeString(directory.resolve("example.yaml"), example);
            CliResult result = CliResult.run("run", file.toString());
            assertThat(result.status())
                    .as("%s%s%s", example, result.out(), result.err())
                    .isEqualTo(ExitCodes.OK);
        }
    }
}
