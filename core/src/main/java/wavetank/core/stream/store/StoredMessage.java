package wavetank.core.stream.store;

import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.Storage;

/**
 * An immutable stream message, shared among replicas. {@code timeMicros} is the leader's wall-clock time in µs since
 * the start of the run.
 */
public record StoredMessage(long seq, String subject, Headers headers, Payload payload, long timeMicros) {
    private static final int FILE_OVERHEAD = 30;
    private static final int FILE_HEADER_LENGTH = 4;
    private static final int MEMORY_OVERHEAD = 16;

    /**
     * Returns the bytes that a store accounts for this message (NATS {@code fileStoreMsgSizeRaw},
     * {@code memStoreMsgSizeRaw}).
     */
    public int size(Storage storage) {
        return size(storage, subject, headers, payload);
    }

    public StoredMessage withSubject(String newSubject) {
        return newSubject.equals(subject) ? this : new StoredMessage(seq, newSubject, headers, payload, timeMicros);
    }

    public static int size(Storage storage, String subject, Headers headers, Payload payload) {
        int data = subject.length() + headers.size() + payload.size();
        if (storage == Storage.MEMORY) {
            return MEMORY_OVERHEAD + data;
        }
        return FILE_OVERHEAD + data + (headers.isEmpty() ? 0 : FILE_HEADER_LENGTH);
    }
}
