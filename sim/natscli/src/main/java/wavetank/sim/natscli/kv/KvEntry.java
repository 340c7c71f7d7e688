package wavetank.sim.natscli.kv;

import java.time.Instant;
import wavetank.core.api.common.Payload;

/**
 * One revision of a key in a key-value bucket.
 *
 * @param value empty for a delete marker, or if only headers were requested
 */
record KvEntry(String bucket, String key, long revision, Instant created, Operation operation, Payload value) {
    /** The operation that created the revision. */
    enum Operation {
        PUT,
        DELETE,
        PURGE
    }

    /** Returns whether this revision is a value rather than a delete or purge marker. */
    boolean hasValue() {
        return operation == Operation.PUT;
    }
}
