package wavetank.core.raft.storage;

import org.jspecify.annotations.Nullable;

/** Injected write failures of one member. */
final class WriteFaults {
    /** The error message of a write failure that was injected with {@link #failNext}. */
    private static final String IO_ERROR = "input/output error";

    /** The error with which all writes fail, or null. */
    @Nullable
    String error;

    /** The kind of write that fails next, or null. */
    private @Nullable WriteKind failingKind;

    private int remainingFailures;

    void failNext(WriteKind kind, int count) {
        failingKind = kind;
        remainingFailures = count;
    }

    /** Returns whether no failure is active or pending. */
    boolean allowsAllWrites() {
        return error == null && remainingFailures == 0;
    }

    /** Attempts a write of the given kind. If it fails, all later writes fail too. */
    void attempt(WriteKind kind) {
        if (error == null && nextWriteFails(kind)) {
            error = IO_ERROR;
        }
    }

    /** Returns whether a write of the given kind fails now, consuming one injected failure. */
    boolean nextWriteFails(WriteKind kind) {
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
