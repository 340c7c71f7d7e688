package wavetank.sim.scenario.conf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import wavetank.sim.scenario.conf.ConfSection.Support;

/**
 * Checks that the server configuration reference lists every key. {@code -Dgolden.rewrite=true} regenerates the table.
 */
final class ConfigurationPageTest {
    private static final Path PAGE = Path.of("docs", "reference", "server-configuration.md");
    private static final String START = "<!-- keys -->\n";
    private static final String END = "<!-- end of keys -->";

    @Test
    void listsEveryKey() throws IOException {
        StringBuilder keys = new StringBuilder(
                "| Section | Simulated | Ignored (no effect on a simulation) | Not simulated (warning) |\n|---|---|---|---|\n");
        for (ConfSection section : ConfSchema.ALL) {
            keys.append("| ").append(section.name());
            for (Support support : Support.values()) {
                keys.append(" | ").append(names(section, support));
            }
            keys.append(" |\n");
        }
        String page = Files.readString(PAGE);
        int start = page.indexOf(START) + START.length();
        String expected = page.substring(0, start) + keys + page.substring(page.indexOf(END));
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(Files.readString(PAGE)).isEqualTo(expected);
    }

    private static String names(ConfSection section, Support support) {
        return String.join(
                ", ",
                section.keys().stream()
                        .filter(key -> key.support() == support)
                        .map(key -> "`" + key.name() + "`")
                        .toList());
    }
}
