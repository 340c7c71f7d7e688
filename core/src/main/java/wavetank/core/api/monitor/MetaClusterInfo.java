package wavetank.core.api.monitor;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.PeerInfo;

/**
 * One server's view of the meta group (NATS {@code MetaClusterInfo}).
 *
 * @param name cluster of the responding server
 * @param leader server name, or empty if unknown
 * @param peer peer id of the leader
 * @param replicas the other members; null unless the responding server is the leader
 * @param clusterSize the member count from which the quorum is computed
 */
public record MetaClusterInfo(
        String name,
        String leader,
        String peer,
        @Nullable List<PeerInfo> replicas,
        int clusterSize,
        int pending,
        int pendingRequests,
        int pendingInfos,
        @Nullable MetaSnapshotInfo snapshot) {}
