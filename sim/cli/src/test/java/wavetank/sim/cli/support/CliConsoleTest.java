package wavetank.sim.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.cli.WavetankCli;

/** Tests of terminal width detection and of a closed stdout. */
final class CliConsoleTest {
    private static CliConsole console(String terminal, int columns, String columnsVariable) {
        return new CliConsole(
                text -> {},
                text -> {},
                new TreeMap<>(Map.of("COLUMNS", columnsVariable)),
                terminal,
                columns,
                0,
                InputStream.nullInputStream(),
                () -> false);
    }

    /** Simulates {@code wavetank sweep … | head -1}. */
    @ParameterizedTest
    @ValueSource(strings = {"run", "sweep"})
    void multiSeedRunStopsWhenStdoutIsClosed(String command, @TempDir Path directory) throws IOException {
        String scenario = Files.writeString(directory.resolve("single.yaml"), "scenario: One server\nservers: 1\n")
                .toString();
        StringBuilder out = new StringBuilder();
        CliConsole console = new CliConsole(
                out::append, text -> {}, new TreeMap<>(), "", 0, 0, InputStream.nullInputStream(), () -> true);
        int status = WavetankCli.run(List.of(command, scenario, "--seeds", "1..900"), console);
        assertThat(out).contains("PASS seed=1 ").doesNotContain("PASS seed=2 ");
        assertThat(status).isEqualTo(ExitCodes.INCONCLUSIVE);
    }

    @Test
    void terminalWidthOverridesColumnsVariable() {
        assertThat(console("ioe", 60, "120").width()).isEqualTo(60);
    }

    @Test
    void fallsBackToColumnsVariable() {
        assertThat(console("o", 0, "120").width()).isEqualTo(120);
        assertThat(console("o", 0, "wide").width()).isZero();
    }

    @Test
    void redirectedOutputHasNoWidth() {
        assertThat(console("ie", 60, "120").width()).isZero();
    }
}
