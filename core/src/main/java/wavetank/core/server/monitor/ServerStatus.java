package wavetank.core.server.monitor;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.monitor.ApiStats;
import wavetank.core.api.monitor.MetaSnapshotInfo;
import wavetank.core.api.stream.Storage;
import wavetank.core.kernel.RandomSource;
import wavetank.core.meta.MetaState;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.env.ServerDirectory;
import wavetank.core.server.env.ServerServices;
import wavetank.core.server.env.ServerSockets;
import wavetank.core.server.env.ServerSpec;
import wavetank.core.server.meta.MetaGroup;
import wavetank.core.server.meta.MetaSnapshotter;
import wavetank.core.server.replica.AssetInfoFactory;
import wavetank.core.server.replica.HostedStream;
import wavetank.core.server.replica.ReplicaRegistry;

/** Read-only view of a running server, from which all monitoring reports are built. */
public final class ServerStatus {
    private final ServerServices server;
    private final ReplicaRegistry replicas;
    private final MetaGroup meta;
    private final MetaSnapshotter snapshots;
    private final AssetInfoFactory infoFactory;
    private final BooleanSupplier stopping;

    public ServerStatus(
            ServerServices server,
            ReplicaRegistry replicas,
            MetaGroup meta,
            MetaSnapshotter snapshots,
            AssetInfoFactory infoFactory,
            BooleanSupplier stopping) {
        this.server = server;
        this.replicas = replicas;
        this.meta = meta;
        this.snapshots = snapshots;
        this.infoFactory = infoFactory;
        this.stopping = stopping;
    }

    // ---- the process

    ServerSpec spec() {
        return server.spec();
    }

    SortedMap<String, AccountConfig> accounts() {
        return server.accounts();
    }

    /** Returns the virtual time in µs. */
    long now() {
        return server.env().now();
    }

    /** Returns the current time on this server's wall clock. */
    Instant wallTime() {
        return wallTimeAt(now());
    }

    /** Converts a virtual time in µs to this server's wall clock. */
    Instant wallTimeAt(long micros) {
        return server.env().clock().at(micros);
    }

    /**
     * Returns the random source. Each value depends only on the seed and the keys passed in, so reading one does not
     * affect the simulation.
     */
    RandomSource random() {
        return server.env().random();
    }

    /** Returns whether the server is shutting down or in lame-duck mode. */
    boolean isStopping() {
        return stopping.getAsBoolean();
    }

    ServerSockets sockets() {
        return server.runtime().sockets();
    }

    ApiStats apiStats() {
        return server.responder().serverStats();
    }

    // ---- other servers

    ServerDirectory directory() {
        return server.directory();
    }

    /** Returns this server's record of a peer, or null if the peer is unknown. */
    @Nullable
    NodeInfo node(int peer) {
        return server.nodes().get(peer);
    }

    boolean isConnected(int peer) {
        return server.nodes().isConnected(peer);
    }

    int activeServerCount() {
        return server.nodes().activeServerCount();
    }

    // ---- the meta group

    /** Returns the meta group node, or null if JetStream is disabled. */
    @Nullable
    RaftView metaNode() {
        RaftMember member = meta.memberOrNull();
        return member == null ? null : member.view();
    }

    boolean isMetaLeader() {
        return meta.isLeader();
    }

    boolean isMetaRecovering() {
        return meta.isRecovering();
    }

    MetaState assignments() {
        return meta.state();
    }

    MetaSnapshotInfo metaSnapshotInfo(RaftView metaNode) {
        return snapshots.info(metaNode);
    }

    // ---- local replicas

    /** Returns the stream replicas, sorted by account and name. */
    List<HostedStream> streams() {
        return replicas.streams();
    }

    @Nullable
    HostedStream stream(String account, String stream) {
        return replicas.stream(account, stream);
    }

    long reservedBytes(Storage storage) {
        return replicas.reservedBytes(storage);
    }

    int raftNodeCount() {
        return server.runtime().memberCount();
    }

    AssetInfoFactory infoFactory() {
        return infoFactory;
    }
}
