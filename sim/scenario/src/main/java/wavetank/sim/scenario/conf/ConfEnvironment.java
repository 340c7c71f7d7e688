package wavetank.sim.scenario.conf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;

/** What a configuration file may refer to beyond itself. */
public interface ConfEnvironment {
    /** The text of a file. */
    String read(String path) throws IOException;

    /** A variable of the environment. */
    Optional<String> variable(String name);

    /** Where a path leads that a file names: always from its own directory on, as in the server, also with a {@code /} in front. */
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

    /** The file system of this machine, relative to the working directory, and these variables. */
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
