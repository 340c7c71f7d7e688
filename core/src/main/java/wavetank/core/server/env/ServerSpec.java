package wavetank.core.server.env;

import java.time.Instant;
import java.util.List;

/**
 * How a server is configured.
 *
 * @param index its number in the simulation, 0 to 63; its peer index in every group
 * @param release its version
 * @param cluster empty for a server alone, whose JetStream is not clustered; here it is a meta group of one, which nobody sees
 * @param expectedMetaSize members that the first meta election counts with: routes and gateways configured
 * @param maxMemory JetStream's memory, bytes
 * @param maxStorage JetStream's file storage, bytes
 * @param syncIntervalNanos time between syncs of message stores
 * @param maxHaAssets RAFT nodes that it may run, 0 = no limit
 * @param metaCompact entries applied above which the meta group's log is compacted, 0 = always
 * @param metaCompactSize bytes of them, likewise
 * @param started when the process started, its own wall time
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
}
