package wavetank.sim.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The page on rules has a row for each, with its name and what excuses it, and explains each excuse. */
final class ChecksPageTest {
    private static final Path PAGE = Path.of("docs", "checks.md");

    private static String words(Excuse excuse) {
        return excuse.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Without what must hold, which the page says in its own words. */
    private static String row(Invariant rule) {
        String excuses = rule.excuses().stream().map(ChecksPageTest::words).collect(Collectors.joining(", "));
        return rule.name() + " | " + rule.title() + " | " + excuses;
    }

    @Test
    void namesEachRuleWithItsExcuses() throws IOException {
        List<String> rows = Files.readString(PAGE)
                .lines()
                .filter(line -> line.matches("\\| [A-Z]\\d+ \\|.*"))
                .map(line -> line.split("\\|", -1))
                .map(cells -> cells[1].strip() + " | " + cells[2].strip() + " | " + cells[4].strip())
                .toList();
        assertThat(rows)
                .isEqualTo(Arrays.stream(Invariant.values())
                        .map(ChecksPageTest::row)
                        .toList());
    }

    @Test
    void explainsEachExcuse() throws IOException {
        assertThat(Files.readString(PAGE))
                .contains(Arrays.stream(Excuse.values())
                        .map(e -> "**" + words(e) + "**")
                        .toList());
    }
}
