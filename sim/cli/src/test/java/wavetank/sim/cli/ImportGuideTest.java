package wavetank.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.cli.support.ExitCodes;

/** Runs the commands of the import guide against a real archive. */
final class ImportGuideTest {
    private static final String ARCHIVE = "sim/testdata/importer/five-servers.zip";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @Test
    void documentedCommandsSucceedInOrder() throws IOException {
        String page = Files.readString(Path.of("docs/how-to/import-a-cluster.md"));
        List<String> commands =
                page.lines().filter(line -> line.startsWith("./wavetank ")).toList();
        assertThat(commands).hasSizeGreaterThan(4);
        for (String command : commands) {
            CliResult result = CliResult.run(toArguments(command));
            assertThat(result.status()).as(command + "\n" + result.err()).isEqualTo(ExitCodes.OK);
            if (command.contains("peer-remove")) {
                assertThat(result.out().lines()).containsSubsequence(documentedOutput(page));
            }
        }
    }

    private String[] toArguments(String command) {
        return Splitter.on(' ')
                .omitEmptyStrings()
                .splitToStream(command.replaceFirst("#.*", ""))
                .skip(1)
                .map(word -> word.equals("cluster.zip")
                        ? ARCHIVE
                        : word.endsWith(".yaml") ? directory.resolve(word).toString() : word)
                .toArray(String[]::new);
    }

    private static List<String> documentedOutput(String page) {
        String block = page.replaceFirst("(?s).*<!-- output: [^\n]*-->\n```text\n", "")
                .replaceFirst("(?s)\n```\n<!-- end of output.*", "");
        return block.lines().filter(line -> !line.equals("…")).toList();
    }
}
