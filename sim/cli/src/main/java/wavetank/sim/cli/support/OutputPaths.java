package wavetank.sim.cli.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Sees to it that no file of a command takes the place of another. */
public final class OutputPaths {
    private OutputPaths() {}

    /** Refuses a name in {@code outputs} that also stands for one of the others, or for something that is read. Empty ones are none. */
    public static void checkDistinct(List<String> inputs, String... outputs) {
        if (String.join("", outputs).isEmpty()) {
            return;
        }
        Set<Path> used = new HashSet<>();
        for (String name : inputs) {
            used.add(canonicalPath(name));
        }
        for (String name : outputs) {
            if (!name.isEmpty() && !isDevice(name) && !used.add(canonicalPath(name))) {
                throw new UsageException(name + ": cannot be written: another file of this command has that name");
            }
        }
    }

    /** Whatever is written to one stays nowhere, or side by side. */
    private static boolean isDevice(String name) {
        Path path = canonicalPath(name);
        return Files.exists(path) && !Files.isRegularFile(path);
    }

    private static Path canonicalPath(String name) {
        try {
            return Path.of(name).toRealPath();
        } catch (InvalidPathException e) {
            throw new UsageException(name + ": " + IoErrors.describe(e));
        } catch (IOException e) {
            return Path.of(name).toAbsolutePath().normalize(); // it is not there yet
        }
    }
}
