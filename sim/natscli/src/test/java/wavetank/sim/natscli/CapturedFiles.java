package wavetank.sim.natscli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import wavetank.sim.natscli.client.CliFileSystem;
import wavetank.sim.testdata.GoldenFiles;

/** The file system that the captured commands saw: a two-line text file and the backups that the real CLI wrote. */
final class CapturedFiles implements CliFileSystem {
    private static final CliFileSystem LOCAL = CliFileSystem.local();
    private static final String DATA_DIRECTORY = "/data/";
    private static final String NOTE_FILE = DATA_DIRECTORY + "note.txt";
    private static final String BACKUPS = "natscli/oracle/28-backups/files/";
    private static final Path TEST_DATA = testDataRoot();

    private static Path testDataRoot() {
        try {
            return Path.of(Objects.requireNonNull(CapturedFiles.class.getResource("/aliases.tsv"))
                            .toURI())
                    .resolveSibling("");
        } catch (URISyntaxException e) {
            throw new AssertionError(e);
        }
    }

    private String goldenName(String path) {
        return BACKUPS + absolutePath(path).substring(DATA_DIRECTORY.length());
    }

    private String fixturePath(String path) {
        String name = goldenName(path);
        return TEST_DATA.resolve(GoldenFiles.aliases().getOrDefault(name, name)).toString();
    }

    @Override
    public boolean exists(String path) {
        return absolutePath(path).equals(NOTE_FILE)
                || LOCAL.exists(path)
                || absolutePath(path).startsWith(DATA_DIRECTORY) && LOCAL.exists(fixturePath(path));
    }

    @Override
    public boolean isDirectory(String path) {
        return LOCAL.isDirectory(fixturePath(path));
    }

    @Override
    public List<String> list(String path) throws IOException {
        String prefix = goldenName(path) + "/";
        Stream<String> aliases = GoldenFiles.aliases().keySet().stream()
                .filter(alias -> alias.startsWith(prefix))
                .map(alias -> alias.substring(prefix.length()).split("/", 2)[0]);
        return Stream.concat(LOCAL.list(fixturePath(path)).stream(), aliases)
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public String read(String path) throws IOException {
        return LOCAL.read(LOCAL.exists(path) ? path : fixturePath(path));
    }

    @Override
    public void write(String path, String text) throws IOException {
        LOCAL.write(path, text);
    }

    @Override
    public byte[] readBytes(String path) throws IOException {
        return absolutePath(path).equals(NOTE_FILE)
                ? "one\ntwo\n".getBytes(StandardCharsets.UTF_8)
                : LOCAL.readBytes(fixturePath(path));
    }

    /** Asserts that the bytes equal the file that the real CLI wrote, if it was captured. */
    @Override
    public void writeBytes(String path, byte[] bytes) throws IOException {
        assert absolutePath(path).startsWith(DATA_DIRECTORY) : path;
        if (bytes.length > 0 && LOCAL.exists(fixturePath(path))) {
            assertThat(bytes).as(path).isEqualTo(LOCAL.readBytes(fixturePath(path)));
        }
    }

    @Override
    public String absolutePath(String path) {
        return path.startsWith("/") ? path : DATA_DIRECTORY + path;
    }

    @Override
    public void createDirectories(String path) {
        assert absolutePath(path).startsWith(DATA_DIRECTORY) : path;
    }
}
