package wavetank.core.backup;

import java.util.Iterator;
import wavetank.core.kernel.WallClock;

/** The binary encoding of stream backups. */
public interface BackupFormat {
    /** Encodes a backup lazily as a sequence of byte arrays. {@code now} is the time of the backup in virtual µs. */
    Iterator<byte[]> write(StreamBackup backup, WallClock clock, long now);

    /** Creates an incremental decoder. {@code clock} converts the backup's timestamps to simulation time. */
    Reader reader(WallClock clock);

    /** An incremental decoder for one backup. */
    interface Reader {
        /**
         * Consumes the next bytes. Returns an empty string on success, or the error text if decoding has failed and no
         * more input is accepted.
         */
        String accept(byte[] bytes);

        /** Ends the input and returns the result. */
        Content finish();
    }

    /** The result of decoding a backup. */
    sealed interface Content {
        record Valid(StreamBackup backup) implements Content {}

        /** A backup that cannot be restored. {@code error} is the text that nats-server reports. */
        record Corrupt(String error) implements Content {}
    }
}
