package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ApiError;
import wavetank.core.backup.StreamBackup;
import wavetank.core.meta.ApiResult;
import wavetank.core.meta.ConsumerPlanner;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerServices;

/**
 * Manages the restores for which this server is the stream's preferred leader. Each one runs as a
 * {@link StreamRestoreSession}; the other replicas catch up from this server afterwards (NATS
 * {@code processStreamRestore}).
 */
final class RestoreManager implements StreamRestoreSession.OutcomeListener {
    /** Interval at which a consumer assignment is forwarded again, because a forwarded proposal can be lost. */
    private static final long RETRY_INTERVAL = SECOND;

    private final ServerServices server;
    private final ReplicaRegistry replicas;
    private final MetaProposer meta;
    private final AssetInfoFactory infoFactory;
    private final StorageLimiter limiter;
    private final RaftNodeManager raftNodes;
    private final ConsumerPlanner planner;
    private final AssignmentFailureListener failureListener;
    private final ReplicaFactory factory;

    /** Restores in progress, by {@link ServerDisk#key}. */
    private final SortedMap<String, StreamRestoreSession> inProgress = new TreeMap<>();

    RestoreManager(
            ServerServices server,
            ReplicaRegistry replicas,
            MetaProposer meta,
            AssetInfoFactory infoFactory,
            StorageLimiter limiter,
            RaftNodeManager raftNodes,
            ConsumerPlanner planner,
            AssignmentFailureListener failureListener,
            ReplicaFactory factory) {
        this.server = server;
        this.replicas = replicas;
        this.meta = meta;
        this.infoFactory = infoFactory;
        this.limiter = limiter;
        this.raftNodes = raftNodes;
        this.planner = planner;
        this.failureListener = failureListener;
        this.factory = factory;
    }

    /**
     * Starts or updates a restore if the stream's backup has yet to be uploaded.
     *
     * @return true in that case; the caller must then not create the replica
     */
    boolean interceptAssignment(StreamAssignment assignment, boolean recovering) {
        String key = ServerDisk.key(assignment.account(), assignment.name());
        StreamRestoreSession existing = inProgress.get(key);
        if (existing != null) {
            existing.reassign(assignment);
            return true;
        }
        boolean isPreferred = assignment.group().preferred() == server.self();
        boolean isOnDisk = server.disk().contains(assignment);
        if (recovering || !assignment.awaitsRestore() || !isPreferred || isOnDisk) {
            return false;
        }
        StreamRestoreSession session =
                new StreamRestoreSession(server, meta, infoFactory, limiter, raftNodes, factory, this, assignment);
        inProgress.put(key, session);
        session.start();
        return true;
    }

    /** Unregisters a restore that has succeeded or failed. */
    private void unregister(StreamAssignment assignment) {
        inProgress.remove(ServerDisk.key(assignment.account(), assignment.name()));
    }

    /** Cancels the restore, if any, of a stream that was removed. */
    void cancel(String account, String stream) {
        StreamRestoreSession removed = inProgress.remove(ServerDisk.key(account, stream));
        if (removed != null) {
            removed.leave();
        }
    }

    /** Stops all restores. */
    void stop() {
        inProgress.values().forEach(StreamRestoreSession::stop);
        inProgress.clear();
    }

    /** Proposes assignments for the consumers in a restored stream's backup. */
    @Override
    public void onRestored(StreamAssignment stream, List<StreamBackup.Consumer> consumers) {
        unregister(stream);
        for (StreamBackup.Consumer consumer : consumers) {
            ApiResult<List<MetaEntry>> decision =
                    planner.restore(stream, consumer.name(), consumer.config(), consumer.created(), consumer.state());
            if (decision instanceof ApiResult.Ok<List<MetaEntry>> ok) {
                ok.value().forEach(entry -> forwardUntilAssigned(entry, consumer.name()));
            }
        }
    }

    private void forwardUntilAssigned(MetaEntry entry, String consumer) {
        meta.forward(entry);
        server.env().scheduler().schedule(RETRY_INTERVAL, () -> {
            boolean isHosted = replicas.stream(entry.account(), entry.stream()) != null;
            if (isHosted && meta.state().consumer(entry.account(), entry.stream(), consumer) == null) {
                forwardUntilAssigned(entry, consumer);
            }
        });
    }

    /** Requests that the meta leader remove a stream whose restore failed. */
    @Override
    public void onFailed(StreamAssignment assignment, ApiError error) {
        unregister(assignment);
        if (server.spec().isClustered()) {
            failureListener.onStreamFailed(assignment.withRequest(assignment.client(), Inbox.NONE), error);
        } else {
            meta.forward(new MetaEntry.RemoveStream(assignment.client(), assignment.name(), Inbox.NONE));
        }
    }
}
