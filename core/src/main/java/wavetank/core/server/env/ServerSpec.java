package wavetank.core.server.env;

import java.time.Instant;
import java.util.List;
import wavetank.core.api.stream.Storage;

/**
 * Configuration of one server process.
 *
 * @param index the server's index in the simulation, 0 to 63, which is also its peer index in every group
 * @param release the NATS version that the server reports
 * @param cluster cluster name; empty for a standalone server, which is simulated with a single-member meta group
 *     that clients cannot see
 * @param expectedMetaSize cluster size assumed for the first meta election, derived from the configured routes and
 *     gateways
 * @param maxMemory JetStream memory limit in bytes
 * @param maxStorage JetStream file storage limit in bytes
 * @param syncIntervalNanos interval between syncs of message stores
 * @param maxHaAssets maximum number of Raft nodes, or 0 for no limit
 * @param metaCompact number of applied entries above which the meta log is compacted, or 0 for no threshold
 * @param metaCompactSize size of the applied entries, in bytes, above which the meta log is compacted, or 0 for no
 *     threshold
 * @param started start time of the process on its own wall clock
 */
public record ServerSpec(
        int index,
        String name,
        ServerRelease release,
        String cluster,
        String host,
        String id,
        List<String> tags,
        String domain,
        int expectedMetaSize,
        long maxMemory,
        long maxStorage,
        long syncIntervalNanos,
        boolean syncAlways,
        int maxHaAssets,
        String uniqueTag,
        long metaCompact,
        long metaCompactSize,
        Instant started) {
    public boolean isClustered() {
        return !cluster.isEmpty();
    }

    /** Returns the JetStream limit for a storage type, in bytes. */
    public long maxBytes(Storage storage) {
        return storage == Storage.FILE ? maxStorage : maxMemory;
    }
}
