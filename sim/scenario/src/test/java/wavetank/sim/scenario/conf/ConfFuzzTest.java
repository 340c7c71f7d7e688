package wavetank.sim.scenario.conf;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import wavetank.sim.model.ScenarioException;

/** Checks that any input yields either a topology or an error with a valid location. */
final class ConfFuzzTest {
    @Property(tries = 500)
    void arbitraryTextIsParsedOrRejected(@ForAll String text) {
        assertParsedOrRejected(text);
    }

    @Property(tries = 1_000)
    void mutatedFilesAreParsedOrRejected(@ForAll("mutatedFiles") String text) {
        assertParsedOrRejected(text);
    }

    @Provide
    Arbitrary<String> mutatedFiles() {
        List<String> files =
                ConfSamples.all().stream().map(ConfSamples.Sample::text).toList();
        Arbitrary<String> fragment = Arbitraries.oneOf(
                Arbitraries.of(
                        "",
                        " ",
                        "\n",
                        "\r",
                        "{",
                        "}",
                        "[",
                        "]",
                        "(",
                        ")",
                        ":",
                        "=",
                        ",",
                        ";",
                        "#",
                        "//",
                        "/",
                        "'",
                        "\"",
                        "\\",
                        "\\x4",
                        "$",
                        "$server_name",
                        "include ",
                        "-",
                        ".",
                        "1.2.3",
                        "9999999999999999999",
                        "1kbb",
                        "2026-01-01T00:00:00Z",
                        "é",
                        "😀",
                        "\u2028"),
                Arbitraries.strings().ofMaxLength(3));
        return Combinators.combine(
                        Arbitraries.of(files),
                        Arbitraries.integers().between(0, 10_000),
                        Arbitraries.integers().between(0, 12),
                        fragment)
                .as((file, offset, length, text) -> {
                    int start = offset % (file.length() + 1);
                    return file.substring(0, start) + text + file.substring(Math.min(file.length(), start + length));
                });
    }

    private static void assertParsedOrRejected(String text) {
        try {
            assertThat(new InMemoryConfEnvironment()
                            .withFile("fuzz.conf", text)
                            .readAsTwoServers("fuzz.conf")
                            .topology()
                            .servers())
                    .isNotEmpty();
        } catch (ScenarioException e) {
            String[] lines = text.split("\n", -1);
            assertThat(e.location().line()).isBetween(1, lines.length);
            String line = lines[e.location().line() - 1];
            assertThat(e.location().column()).isBetween(1, line.codePointCount(0, line.length()) + 1);
            assertThat(e.problem()).isNotBlank();
        }
    }
}
