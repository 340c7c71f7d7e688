package wavetank.sim.scenario.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;

/** Checks that any input yields either a scenario or an error with a valid location. */
final class ScenarioFuzzTest {
    private record Edit(int offset, int length, String text) {
        String applyTo(String file) {
            int start = Math.floorMod(offset, file.length() + 1);
            int end = Math.min(file.length(), start + length);
            return file.substring(0, start) + text + file.substring(end);
        }
    }

    @Property(tries = 500)
    void arbitraryTextIsParsedOrRejected(@ForAll String text) {
        assertParsedOrRejected(text);
    }

    @Property(tries = 500)
    void yamlLikeTextIsParsedOrRejected(@ForAll("yamlLike") String text) {
        assertParsedOrRejected(text);
    }

    @Property(tries = 500)
    void mutatedExamplesAreParsedOrRejected(@ForAll("mutatedExamples") String text) {
        assertParsedOrRejected(text);
    }

    @Property(tries = 8_000)
    @Tag("campaign")
    void manyMutatedExamplesAreParsedOrRejected(@ForAll("mutatedExamples") String text) {
        assertParsedOrRejected(text);
    }

    @Provide
    Arbitrary<String> yamlLike() {
        return Arbitraries.of(
                        "a",
                        ":",
                        " ",
                        "\n",
                        "- ",
                        "[",
                        "]",
                        "{",
                        "}",
                        ",",
                        "'",
                        "\"",
                        "#",
                        "&x",
                        "*x",
                        "<<: *x",
                        "!!int ",
                        "|",
                        ">",
                        "%",
                        "@",
                        "`",
                        "\t",
                        "\r",
                        "\r\n",
                        "? ",
                        "---\n",
                        "scenario: A\n",
                        "servers: 3\n",
                        "~",
                        "timeline:\n",
                        "  - ",
                        "kill: ",
                        "\u2028",
                        "\u0085",
                        "😀",
                        "\uFEFF",
                        "\\",
                        "${",
                        "1",
                        "0x1F",
                        "null")
                .list()
                .ofMaxSize(30)
                .map(parts -> String.join("", parts));
    }

    @Provide
    Arbitrary<String> mutatedExamples() {
        List<String> files = ScenarioResources.examples().stream()
                .map(ScenarioResources::text)
                .toList();
        Arbitrary<String> fragment = Arbitraries.oneOf(
                Arbitraries.of(
                        "", " ", "\n", ":", ": ", "[", "]", "{", "}", ",", "'", "\"", "-", "- ", "  ", ">", "$", "${",
                        "}", "all", "n9", "kill", "at", "5s", "~", "0", "-1", "ORDERS", " and ", "é", "😀", "\t",
                        "null", "[[", "&a ", "*a"),
                Arbitraries.strings().ofMaxLength(3));
        Arbitrary<Edit> edit = Combinators.combine(
                        Arbitraries.integers().between(0, 100_000),
                        Arbitraries.integers().between(0, 12),
                        fragment)
                .as(Edit::new);
        return Combinators.combine(
                        Arbitraries.of(files), edit.list().ofMinSize(1).ofMaxSize(3))
                .as(ScenarioFuzzTest::apply);
    }

    private static String apply(String file, List<Edit> edits) {
        String changed = file;
        for (Edit edit : edits) {
            changed = edit.applyTo(changed);
        }
        return changed;
    }

    private static void assertParsedOrRejected(String text) {
        try {
            Scenario scenario = ScenarioReader.read("fuzz.yaml", text);
            assertThat(scenario.topology().servers()).isNotEmpty();
        } catch (ScenarioException e) {
            String[] lines = text.split("\r\n|\r|\n", -1);
            assertThat(e.location().line()).isBetween(1, lines.length);
            String line = lines[e.location().line() - 1];
            assertThat(e.location().column()).isBetween(1, line.codePointCount(0, line.length()) + 1);
            assertThat(e.getMessage()).startsWith("fuzz.yaml:" + e.location().line() + ":");
            assertThat(e.problem()).isNotBlank();
        }
    }
}
