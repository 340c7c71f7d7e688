package wavetank.sim.cli.support;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/**
 * Descriptions of I/O errors in the wording of the operating system. The messages of some JDK exceptions contain only
 * the file name.
 */
public final class IoErrors {
    private IoErrors() {}

    public static String describe(Exception e) {
        if (e instanceof NoSuchFileException) {
            return "No such file or directory";
        }
        if (e instanceof AccessDeniedException) {
            return "Permission denied";
        }
        String reason = e instanceof FileSystemException fileError ? fileError.getReason() : null;
        return reason == null ? String.valueOf(e.getMessage()) : reason;
    }
}
