package wavetank.testkit.scenario.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import wavetank.testkit.InvariantViolationError;
import wavetank.testkit.scenario.ClusterSource;

/**
 * Checks that the test kit guide shows tested sources and real output. {@code -Dgolden.rewrite=true} regenerates its code
 * blocks.
 */
final class GuidePageTest {
    private static final Path PAGE = Path.of("docs/how-to/test-properties.md");
    private static final Path SAMPLE_POM = Path.of("sim/testkit/sample/pom.xml");
    private static final Path EXPORTED_SCENARIO = Path.of("target/failure.yaml");

    /** Matches a generated code block. Group 1 is its comment and opening fence, and group 2 names its content. */
    private static final Pattern BLOCK = Pattern.compile("(?s)(<!-- generated: (\\S+) -->\n```\\w+\n).*?```\n");

    @Test
    void codeBlocksAreCurrent() throws IOException {
        String failure = runFailingExample().getMessage();
        String expected = BLOCK.matcher(read(PAGE))
                .replaceAll(block -> Matcher.quoteReplacement(
                        block.group(1) + content(block.group(2), failure).strip() + "\n```\n"));
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(read(PAGE)).isEqualTo(expected);
    }

    @Test
    void everyJavaBlockIsGenerated() {
        assertThat(read(PAGE)).contains("```java");
        assertThat(BLOCK.matcher(read(PAGE)).replaceAll("")).doesNotContain("```java");
    }

    @Test
    void dependenciesHaveTheVersionsOfTheBuild() {
        String parentPom = read(Path.of("pom.xml"));
        assertThat(Pattern.compile("<version>(.*?)</version>")
                        .matcher(read(PAGE))
                        .results())
                .isNotEmpty()
                .allSatisfy(version -> assertThat(parentPom).contains("version>" + version.group(1) + "<"));
    }

    @Test
    void exportedScenarioFailsInTheSameWay() throws IOException {
        InvariantViolationError failure = runFailingExample();
        InvariantViolationError replayed = catchThrowableOfType(
                InvariantViolationError.class, ClusterSource.fromScenario(EXPORTED_SCENARIO)::runTimeline);
        assertThat(replayed).isNotNull();
        assertThat(replayed.invariant()).isEqualTo(failure.invariant());
    }

    /** Runs the example with the seed that jqwik shrinks to. */
    private static InvariantViolationError runFailingExample() throws IOException {
        Files.deleteIfExists(EXPORTED_SCENARIO);
        InvariantViolationError failure =
                catchThrowableOfType(InvariantViolationError.class, () -> new PowerFailureExample()
                        .acknowledgedMessageSurvivesPowerFailure(0));
        assertThat(failure).as("failure of the example").isNotNull();
        return failure;
    }

    private static String content(String name, String failure) {
        return switch (name) {
            case "failure" -> failure;
            case "scenario" -> read(EXPORTED_SCENARIO);
            case "dependencies" ->
                read(SAMPLE_POM)
                        .replaceFirst("(?s).*<dependencies>\n(.*)\n *</dependencies>.*", "$1")
                        .stripIndent();
            default -> read(Path.of(name)).replaceFirst("package .*;", "");
        };
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
