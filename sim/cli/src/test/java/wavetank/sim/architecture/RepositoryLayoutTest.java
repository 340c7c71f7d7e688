package wavetank.sim.architecture;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks package sizes, class names and documentation links across all modules. */
final class RepositoryLayoutTest {
    private static final int MAX_CLASSES_PER_PACKAGE = 30;

    /** The test kit has up to 40 public types in one package, and its helpers can be hidden only in that package. */
    private static final Path TESTKIT_PACKAGE = Path.of("sim/testkit/src/main/java/wavetank/testkit");

    private static final int MAX_CLASSES_IN_TESTKIT = 55;

    /** Matches a relative Markdown link; group 1 is the path without its fragment. */
    private static final Pattern LINK = Pattern.compile("]\\(([\\w./-]+)(?:#[\\w-]+)?\\)");

    @Test
    void packagesAreSmall() throws IOException {
        assertThat(classFiles().stream().collect(groupingBy(Path::getParent)))
                .isNotEmpty()
                .allSatisfy((directory, files) -> assertThat(files.size())
                        .as("classes in %s", directory)
                        .isLessThanOrEqualTo(
                                directory.equals(TESTKIT_PACKAGE) ? MAX_CLASSES_IN_TESTKIT : MAX_CLASSES_PER_PACKAGE));
    }

    @Test
    void topLevelClassNamesAreUnique() throws IOException {
        assertThat(classFiles()).extracting(Path::getFileName).isNotEmpty().doesNotHaveDuplicates();
    }

    @Test
    void documentationLinksResolve() throws IOException {
        List<Path> targets = new ArrayList<>();
        for (Path page : filesEndingWith(".md")) {
            LINK.matcher(Files.readString(page))
                    .results()
                    .forEach(link -> targets.add(page.resolveSibling(link.group(1))));
        }
        assertThat(targets).isNotEmpty().filteredOn(Files::notExists).isEmpty();
    }

    private static List<Path> classFiles() throws IOException {
        return filesEndingWith(".java").stream()
                .filter(file -> !file.endsWith("package-info.java"))
                .toList();
    }

    /** Lists the matching files of the repository, without build output and hidden directories. */
    private static List<Path> filesEndingWith(String suffix) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(Path.of(""), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                String name = directory.getFileName().toString();
                return name.equals("target") || name.startsWith(".")
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(suffix)) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
