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

/** The layout of a stream's store directory, and its tar encoding. */
final class StoreDirectory {
    static final String META_FILE = "meta.inf";
    static final String META_CHECKSUM_FILE = "meta.sum";
    static final String MESSAGES_DIR = "msgs/";
    static final String BLOCK_SUFFIX = ".blk";
    static final String INDEX_FILE = MESSAGES_DIR + "index.db";
    static final String CONSUMERS_DIR = "obs/";
    static final String CONSUMER_STATE_FILE = "o.dat";

    private static final String OWNER = "nats";
    private static final int MODE = 0600;

    private StoreDirectory() {}

    /** Returns the tar entry for one file. */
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
            return bytes.toByteArray(); // before close(), which would append the archive trailer
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the trailer that follows the last tar entry. */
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

    /** Returns the files of a tar archive, keyed by path. */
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
