package wavetank.sim.scenario.conf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;

/** The files and environment variables that a configuration file can reference. */
public interface ConfEnvironment {
    /** Returns the contents of a file. */
    String read(String path) throws IOException;

    /** Returns the value of an environment variable, or empty if it is not set. */
    Optional<String> variable(String name);

    /**
     * Resolves {@code path} against the directory of {@code file}. As in nats-server, this also applies to paths with a
     * leading {@code /}.
     */
    static String resolveSibling(String file, String path) {
        try {
            Path directory = Path.of(file).getParent();
            String relative = path.replaceFirst("^/+", "");
            return (directory == null ? Path.of(relative) : directory.resolve(relative))
                    .normalize()
                    .toString();
        } catch (InvalidPathException e) {
            return path;
        }
    }

    /** Returns an environment backed by the real file system and the given variables. */
    static ConfEnvironment onDisk(SortedMap<String, String> variables) {
        return new ConfEnvironment() {
            @Override
            public String read(String path) throws IOException {
                try {
                    return Files.readString(Path.of(path));
                } catch (InvalidPathException e) {
                    throw new IOException("no such file", e);
                }
            }

            @Override
            public Optional<String> variable(String name) {
                return Optional.ofNullable(variables.get(name));
            }
        };
    }
}
