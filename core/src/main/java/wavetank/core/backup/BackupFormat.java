package wavetank.core.backup;

import java.util.Iterator;
import wavetank.core.kernel.WallClock;

/** How a backup is written as bytes, and read again. */
public interface BackupFormat {
    /** The bytes of a backup, piece by piece, each made when it is asked for. {@code now}: when it is written, virtual µs. */
    Iterator<byte[]> write(StreamBackup backup, WallClock clock, long now);

    /** Reads a backup that comes in pieces. {@code clock}: turns its times into those of the run. */
    Reader reader(WallClock clock);

    /** Takes the pieces of one backup. */
    interface Reader {
        /** The next bytes. Returns why no more are taken, or empty. */
        String accept(byte[] bytes);

        /** That was all. */
        Content finish();
    }

    /** What has been read. */
    sealed interface Content {
        record Valid(StreamBackup backup) implements Content {}

        /** {@code error}: what the real server says of such a backup. */
        record Corrupt(String error) implements Content {}
    }
}
