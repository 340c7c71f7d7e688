package wavetank.sim.nats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The files beside which the tool was captured: one of two lines, and the backups that it made; whatever else was written. */
final class CapturedFiles implements Files {
    private static final Files MACHINE = Files.onDisk();
    private static final String FOLDER = "/data/";
    private static final String NOTE = FOLDER + "note.txt";
    private static final Path BACKUPS = backups();

    private static Path backups() {
        try {
            return Path.of(Objects.requireNonNull(CapturedFiles.class.getResource("/natscli/oracle/28-backups/files"))
                    .toURI());
        } catch (URISyntaxException e) {
            throw new AssertionError(e);
        }
    }

    private String kept(String path) {
        return BACKUPS.resolve(absolute(path).substring(FOLDER.length())).toString();
    }

    @Override
    public boolean exists(String path) {
        return absolute(path).equals(NOTE)
                || MACHINE.exists(path)
                || absolute(path).startsWith(FOLDER) && MACHINE.exists(kept(path));
    }

    @Override
    public boolean isDirectory(String path) {
        return MACHINE.isDirectory(kept(path));
    }

    @Override
    public List<String> list(String path) throws IOException {
        return MACHINE.list(kept(path));
    }

    @Override
    public String read(String path) throws IOException {
        return MACHINE.read(MACHINE.exists(path) ? path : kept(path));
    }

    @Override
    public void write(String path, String text) throws IOException {
        MACHINE.write(path, text);
    }

    @Override
    public byte[] readBytes(String path) throws IOException {
        return absolute(path).equals(NOTE)
                ? "one\ntwo\n".getBytes(StandardCharsets.UTF_8)
                : MACHINE.readBytes(kept(path));
    }

    /** What the real tool wrote must be written here, too. */
    @Override
    public void writeBytes(String path, byte[] bytes) throws IOException {
        assert absolute(path).startsWith(FOLDER) : path;
        if (bytes.length > 0 && MACHINE.exists(kept(path))) {
            assertThat(bytes).as(path).isEqualTo(MACHINE.readBytes(kept(path)));
        }
    }

    @Override
    public String absolute(String path) {
        return path.startsWith("/") ? path : FOLDER + path;
    }

    @Override
    public void makeDirectory(String path) {
        assert absolute(path).startsWith(FOLDER) : path;
    }
}
