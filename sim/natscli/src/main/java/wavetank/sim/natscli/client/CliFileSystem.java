package wavetank.sim.natscli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Access to the files that a command line names, for example with {@code --config}. */
public interface CliFileSystem {
    boolean exists(String path);

    String read(String path) throws IOException;

    void write(String path, String text) throws IOException;

    byte[] readBytes(String path) throws IOException;

    void writeBytes(String path, byte[] bytes) throws IOException;

    /** Returns the absolute, normalized path. */
    String absolutePath(String path);

    boolean isDirectory(String path);

    /** Returns the names of a directory's entries, sorted. */
    List<String> list(String path) throws IOException;

    /** Creates a directory and any missing parents. Succeeds if it already exists. */
    void createDirectories(String path) throws IOException;

    /** Returns the local file system, with paths relative to the working directory. */
    static CliFileSystem local() {
        return new CliFileSystem() {
            @Override
            public boolean exists(String path) {
                return Files.exists(Path.of(path));
            }

            @Override
            public String read(String path) throws IOException {
                return Files.readString(Path.of(path));
            }

            @Override
            public void write(String path, String text) throws IOException {
                Files.writeString(Path.of(path), text);
            }

            @Override
            public byte[] readBytes(String path) throws IOException {
                return Files.readAllBytes(Path.of(path));
            }

            @Override
            public void writeBytes(String path, byte[] bytes) throws IOException {
                Files.write(Path.of(path), bytes);
            }

            @Override
            public String absolutePath(String path) {
                return Path.of(path).toAbsolutePath().normalize().toString();
            }

            @Override
            public boolean isDirectory(String path) {
                return Files.isDirectory(Path.of(path));
            }

            @Override
            public List<String> list(String path) throws IOException {
                try (Stream<Path> content = Files.list(Path.of(path))) {
                    return content.map(entry -> String.valueOf(entry.getFileName()))
                            .sorted()
                            .toList();
                }
            }

            @Override
            public void createDirectories(String path) throws IOException {
                Files.createDirectories(Path.of(path));
            }
        };
    }
}
