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

/** Tests that the invariants reference lists every invariant with its title and waivers, and explains every waiver. */
final class InvariantsPageTest {
    private static final Path PAGE = Path.of("docs", "reference", "invariants.md");

    private static String displayName(Waiver waiver) {
        return waiver.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns the expected table row without the description column. */
    private static String row(Invariant invariant) {
        String waivers = invariant.waivers().stream()
                .map(InvariantsPageTest::displayName)
                .collect(Collectors.joining(", "));
        return invariant.name() + " | " + invariant.title() + " | " + waivers;
    }

    @Test
    void listsEachInvariantWithItsWaivers() throws IOException {
        List<String> rows = Files.readString(PAGE)
                .lines()
                .filter(line -> line.matches("\\| [A-Z]\\d+ \\|.*"))
                .map(line -> line.split("\\|", -1))
                .map(cells -> cells[1].strip() + " | " + cells[2].strip() + " | " + cells[4].strip())
                .toList();
        assertThat(rows)
                .isEqualTo(Arrays.stream(Invariant.values())
                        .map(InvariantsPageTest::row)
                        .toList());
    }

    @Test
    void explainsEachWaiver() throws IOException {
        assertThat(Files.readString(PAGE))
                .contains(Arrays.stream(Waiver.values())
                        .map(e -> "**" + displayName(e) + "**")
                        .toList());
    }
}
