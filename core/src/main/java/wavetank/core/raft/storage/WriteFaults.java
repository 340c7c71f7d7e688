package wavetank.core.raft.storage;

import org.jspecify.annotations.Nullable;

/** Writes of one member that fail, or have failed. */
final class WriteFaults {
    /** What a write says that fails by itself. */
    private static final String IO_ERROR = "input/output error";

    /** Why nothing can be written, or null. */
    @Nullable
    String error;

    /** What fails to be written the next few times. */
    private @Nullable WriteKind failingKind;

    private int remainingFailures;

    void failNext(WriteKind kind, int count) {
        failingKind = kind;
        remainingFailures = count;
    }

    /** Whether no write fails. */
    boolean isClear() {
        return error == null && remainingFailures == 0;
    }

    /** A write of that kind is made, after which none is if it fails. */
    void attempt(WriteKind kind) {
        if (error == null && fails(kind)) {
            error = IO_ERROR;
        }
    }

    /** Whether a write of that kind that is made now fails. */
    boolean fails(WriteKind kind) {
        if (failingKind != kind || remainingFailures == 0) {
            return error != null;
        }
        remainingFailures--;
        return true;
    }

    WriteFaults copy() {
        WriteFaults copy = new WriteFaults();
        copy.error = error;
        copy.failingKind = failingKind;
        copy.remainingFailures = remainingFailures;
        return copy;
    }
}
