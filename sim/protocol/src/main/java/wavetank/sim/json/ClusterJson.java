package wavetank.sim.json;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.core.api.monitor.MetaSnapshotInfo;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/**
 * JSON mapping of Raft group status (assets and meta group) and of API errors. The server and the {@code nats} CLI use
 * the same layout.
 */
final class ClusterJson {
    private ClusterJson() {}

    static void writeCluster(GoJsonWriter out, ClusterInfo cluster) {
        out.stringUnlessEmpty("name", cluster.name());
        out.stringUnlessEmpty("raft_group", cluster.raftGroup());
        out.stringUnlessEmpty("leader", cluster.leader());
        out.timeUnlessZero("leader_since", cluster.leaderSince());
        out.boolUnlessFalse("system_account", cluster.systemAccount());
        out.stringUnlessEmpty("traffic_account", cluster.trafficAccount());
        out.objectsUnlessEmpty("replicas", cluster.replicas(), ClusterJson::writePeer);
    }

    static @Nullable ClusterInfo readCluster(@Nullable JsonObject in) {
        return in == null
                ? null
                : new ClusterInfo(
                        in.string("name"),
                        in.string("raft_group"),
                        in.string("leader"),
                        in.time("leader_since"),
                        in.bool("system_account"),
                        in.string("traffic_account"),
                        readPeers(in));
    }

    static void writePeer(GoJsonWriter out, PeerInfo peer) {
        out.string("name", peer.name());
        out.bool("current", peer.current());
        out.boolUnlessFalse("offline", peer.offline());
        out.number("active", peer.activeNanos());
        out.numberUnlessZero("lag", peer.lag());
        out.string("peer", peer.peer());
    }

    private static List<PeerInfo> readPeers(JsonObject in) {
        List<PeerInfo> peers = new ArrayList<>();
        for (JsonObject peer : in.objects("replicas")) {
            peers.add(new PeerInfo(
                    peer.string("name"),
                    peer.bool("current"),
                    peer.bool("offline"),
                    peer.number("active"),
                    peer.number("lag"),
                    peer.string("peer")));
        }
        return peers;
    }

    static void writeMeta(GoJsonWriter out, MetaClusterInfo meta) {
        out.stringUnlessEmpty("name", meta.name());
        out.stringUnlessEmpty("leader", meta.leader());
        out.stringUnlessEmpty("peer", meta.peer());
        List<PeerInfo> replicas = meta.replicas();
        out.objectsUnlessEmpty("replicas", replicas == null ? List.of() : replicas, ClusterJson::writePeer);
        out.number("cluster_size", meta.clusterSize());
        out.number("pending", meta.pending());
        out.number("pending_requests", meta.pendingRequests());
        out.number("pending_infos", meta.pendingInfos());
        MetaSnapshotInfo snapshot = meta.snapshot();
        if (snapshot == null) {
            out.nullValue("snapshot");
        } else {
            out.object("snapshot", nested -> writeSnapshot(nested, snapshot));
        }
    }

    private static void writeSnapshot(GoJsonWriter out, MetaSnapshotInfo snapshot) {
        out.number("pending_entries", snapshot.pendingEntries());
        out.number("pending_size", snapshot.pendingSize());
        out.time("last_time", snapshot.lastTime());
        out.numberUnlessZero("last_duration", snapshot.lastDurationNanos());
    }

    static @Nullable MetaClusterInfo readMeta(@Nullable JsonObject in) {
        return in == null
                ? null
                : new MetaClusterInfo(
                        in.string("name"),
                        in.string("leader"),
                        in.string("peer"),
                        in.has("replicas") ? readPeers(in) : null,
                        in.integer("cluster_size"),
                        in.integer("pending"),
                        in.integer("pending_requests"),
                        in.integer("pending_infos"),
                        readSnapshot(in.object("snapshot")));
    }

    private static @Nullable MetaSnapshotInfo readSnapshot(@Nullable JsonObject in) {
        return in == null
                ? null
                : new MetaSnapshotInfo(
                        in.number("pending_entries"),
                        in.number("pending_size"),
                        in.time("last_time"),
                        in.number("last_duration"));
    }

    static void writeError(GoJsonWriter out, ApiError error) {
        out.number("code", error.code());
        out.numberUnlessZero("err_code", error.errCode());
        out.stringUnlessEmpty("description", error.description());
    }

    static @Nullable ApiError readError(@Nullable JsonObject in) {
        return in == null ? null : new ApiError(in.integer("code"), in.integer("err_code"), in.string("description"));
    }
}
