package wavetank.sim.cli.support;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Why a file could not be used, as the operating system would say it: the messages of some exceptions are the file's name alone. */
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
