package wavetank.core.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the scripts in {@code src/test/interactions}. Use {@code -Dgolden.rewrite=true} to regenerate their expected
 * output, and review the diff.
 */
class InteractionsTest {
    private static final Path FILES = Path.of("src/test/interactions");

    @TestFactory
    Stream<DynamicTest> scriptsProduceExpectedOutput() throws IOException {
        return files().stream()
                .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> check(file)));
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(FILES)) {
            return files.sorted().toList();
        }
    }

    private static void check(Path file) throws IOException {
        String expected = Files.readString(file);
        String actual = new InteractionRunner().run(expected);
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(file, actual);
        } else {
            assertThat(actual).isEqualTo(expected);
        }
    }
}
