package wavetank.sim.natscli.kv;

import java.time.Instant;
import wavetank.core.api.common.Payload;

/**
 * What a Key-Value bucket says of a key at one revision.
 *
 * @param value empty after a deletion, and where only keys were asked for
 */
public record KvEntry(String bucket, String key, long revision, Instant created, Operation operation, Payload value) {
    /** How the revision came to be. */
    public enum Operation {
        PUT,
        DELETE,
        PURGE
    }

    /** Whether the key has a value. */
    public boolean hasValue() {
        return operation == Operation.PUT;
    }
}
