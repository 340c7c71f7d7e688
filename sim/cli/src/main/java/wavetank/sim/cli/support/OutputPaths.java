package wavetank.sim.cli.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Guard against a command overwriting its own input or output files. */
public final class OutputPaths {
    private OutputPaths() {}

    /**
     * Checks that no output path refers to an input or to another output. Empty names are ignored.
     *
     * @throws UsageException if two paths refer to the same file
     */
    public static void checkDistinct(List<String> inputs, String... outputs) {
        if (String.join("", outputs).isEmpty()) {
            return;
        }
        Set<Path> used = new HashSet<>();
        for (String name : inputs) {
            used.add(canonicalPath(name));
        }
        for (String name : outputs) {
            if (!name.isEmpty() && !isSpecialFile(name) && !used.add(canonicalPath(name))) {
                throw new UsageException(
                        name + ": cannot be written: already used as an input or output of this command");
            }
        }
    }

    /** Returns whether the path is a special file such as {@code /dev/null}, which several outputs may share. */
    private static boolean isSpecialFile(String name) {
        Path path = canonicalPath(name);
        return Files.exists(path) && !Files.isRegularFile(path);
    }

    private static Path canonicalPath(String name) {
        try {
            return Path.of(name).toRealPath();
        } catch (InvalidPathException e) {
            throw new UsageException(name + ": " + IoErrors.describe(e));
        } catch (IOException e) {
            return Path.of(name).toAbsolutePath().normalize(); // the file does not exist yet
        }
    }
}
