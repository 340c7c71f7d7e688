package wavetank.sim.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** The files of a stream's store directory as a tar archive has them. */
final class StoreDirectory {
    static final String META = "meta.inf";
    static final String SUM = "meta.sum";
    static final String MESSAGES = "msgs/";
    static final String BLOCK = ".blk";
    static final String INDEX = MESSAGES + "index.db";
    static final String CONSUMERS = "obs/";
    static final String STATE = "o.dat";

    private static final String OWNER = "nats";
    private static final int MODE = 0600;

    private StoreDirectory() {}

    /** One file as part of an archive. */
    static byte[] tarEntry(String name, byte[] content, Instant modified) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = openTar(bytes)) {
            TarArchiveEntry entry = new TarArchiveEntry(name);
            entry.setSize(content.length);
            entry.setMode(MODE);
            entry.setIds(0, 0);
            entry.setNames(OWNER, OWNER);
            entry.setLastModifiedTime(FileTime.from(modified));
            tar.putArchiveEntry(entry);
            tar.write(content);
            tar.closeArchiveEntry();
            return bytes.toByteArray(); // before the end, which only the last one has
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What stands behind the last part. */
    static byte[] tarTrailer() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = openTar(bytes)) {
            tar.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static TarArchiveOutputStream openTar(ByteArrayOutputStream out) {
        TarArchiveOutputStream tar = new TarArchiveOutputStream(out);
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        return tar;
    }

    /** All files of an archive by name. */
    static SortedMap<String, byte[]> read(InputStream archive) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (TarArchiveInputStream tar = new TarArchiveInputStream(archive)) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                files.put(entry.getName(), tar.readAllBytes());
            }
        }
        return files;
    }
}
