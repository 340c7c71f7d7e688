package wavetank.sim.run.captured;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OutputPatternTest {
    private static Optional<String> compare(String sample, String text) {
        return new OutputPattern("s", sample).difference(text);
    }

    @Test
    void placeholdersMatchOnlyTheirFormat() {
        assertThat(compare("<clock> Leader <server>", "14:32:17 Leader n4-c1")).isEmpty();
        assertThat(compare("<clock> Leader <server>", "14:32 Leader n4-c1")).isPresent();
        assertThat(compare("<clock> Leader <server>", "14:32:17 Leader x4-c1")).isPresent();
    }

    @Test
    void namedPlaceholdersMustMatchConsistently() {
        assertThat(compare("<server:a> <server:b>\n<server:a>", "n1-c1 n2-c1\nn1-c1"))
                .isEmpty();
        assertThat(compare("<server:a> <server:b>\n<server:a>", "n1-c1 n2-c1\nn2-c1"))
                .isPresent();
    }

    @Test
    void onlyEllipsisMatchesArbitraryLines() {
        assertThat(compare("a\n...\nb", "a\nx\ny\nb")).isEmpty();
        assertThat(compare("a\n...\nb", "a\nb")).isEmpty();
        assertThat(compare("a\nb", "a\nx\nb")).isPresent();
        assertThat(compare("a\n...\nb", "a\nb\nc")).isPresent();
        assertThat(compare("a\n...", "a\nb\nc")).isEmpty();
    }

    @Test
    void tildeLinesMatchInAnyOrder() {
        assertThat(compare("~ a\n~ b\nc", "b\na\nc")).isEmpty();
        assertThat(compare("~ a\n~ b\nc", "b\nb\nc")).isPresent();
        assertThat(compare("c\n~ a\n~ b", "c\nb\na")).isEmpty();
    }

    @Test
    void tableRowsMustBeAligned() {
        assertThat(compare("+----+\n| <number>  |", "+----+\n| 12 |")).isEmpty();
        assertThat(compare("+----+\n| <number>  |", "+----+\n| 1  |")).isEmpty();
        assertThat(compare("+----+\n| <number>  |", "+----+\n| 1 |")).isPresent();
    }

    @Test
    void differenceNamesTheLineAndShowsTheOutput() {
        assertThat(compare("a\n<number> b", "a\nx b").orElseThrow())
                .isEqualTo("s:2\n  expected: <number> b\n  actual:   x b\nin\n  a\n> x b\n");
    }
}
