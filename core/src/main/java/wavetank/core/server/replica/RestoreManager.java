package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.backup.StreamBackup;
import wavetank.core.meta.ApiResult;
import wavetank.core.meta.ConsumerPlanner;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.meta.StreamPlanner;
import wavetank.core.server.env.AdvisoryPublisher;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.TransferSubjects;
import wavetank.core.server.handler.ApiContext;

/**
 * Restores streams from backups. The meta leader assigns the stream, its preferred leader receives the backup from the
 * client ({@link StreamRestoreSession}), and the other replicas catch up from that leader (NATS
 * {@code jsStreamRestoreRequest}, {@code processStreamRestore}).
 */
public final class RestoreManager {
    private static final String TYPE = "stream_restore_response";

    /** Interval at which a consumer assignment is forwarded again, because a forwarded proposal can be lost. */
    private static final long RETRY_INTERVAL = SECOND;

    private final ApiContext api;
    private final AdvisoryPublisher advisories;
    private final StreamManager.ReplicaHost server;
    private final TransferSubjects transferSubjects;
    private final StreamPlanner streams;
    private final ConsumerPlanner consumers;

    /** Restores in progress, by {@link ServerDisk#key}. */
    private final SortedMap<String, StreamRestoreSession> inProgress = new TreeMap<>();

    public RestoreManager(
            ApiContext api,
            AdvisoryPublisher advisories,
            StreamManager.ReplicaHost server,
            TransferSubjects transferSubjects) {
        this.api = api;
        this.advisories = advisories;
        this.server = server;
        this.transferSubjects = transferSubjects;
        this.streams = new StreamPlanner(api.clusterView);
        this.consumers = new ConsumerPlanner(api.clusterView);
    }

    // ---- on the meta leader

    public void restore(ApiCall call, String name) {
        if (!api.meta.isLeader()) {
            return;
        }
        ApiError error = validate(call, name);
        if (error != null) {
            api.fail(call, TYPE, error);
        } else if (call.request() instanceof ApiRequest.StreamRestore request) {
            StreamConfigBuilder named = request.config().toBuilder().name(name);
            ApiResult<List<MetaEntry>> decision = streams.restore(
                    call.client(),
                    named.build(),
                    api.limits(call.client().account()),
                    call.reply().withoutAuditBody());
            if (decision instanceof ApiResult.Ok<List<MetaEntry>> ok) {
                api.meta.propose(ok.value());
            } else {
                api.fail(call, TYPE, ((ApiResult.Failed<List<MetaEntry>>) decision).error());
            }
        }
    }

    private @Nullable ApiError validate(ApiCall call, String name) {
        return ApiResult.firstError(
                () -> api.levelError(call),
                () -> api.isEnabled(call.client().account()) ? null : ApiErrors.NOT_ENABLED_FOR_ACCOUNT,
                () -> call.request() instanceof ApiRequest.Empty ? ApiErrors.BAD_REQUEST : null,
                () -> api.malformedError(call),
                () -> hasNameMismatch(call, name) ? ApiErrors.STREAM_MISMATCH : null,
                () -> name.contains("\\") || name.contains("/")
                        ? ApiErrors.STREAM_NAME_CONTAINS_PATH_SEPARATORS
                        : null);
    }

    private static boolean hasNameMismatch(ApiCall call, String name) {
        return call.request() instanceof ApiRequest.StreamRestore request
                && !request.config().name().isEmpty()
                && !request.config().name().equals(name);
    }

    // ---- on the stream's preferred leader

    /**
     * Starts or updates a restore if the stream has to wait for its backup. Returns true in that case, and the caller
     * must not create the replica.
     */
    boolean interceptAssignment(StreamAssignment assignment, boolean recovering) {
        String key = ServerDisk.key(assignment.account(), assignment.name());
        StreamRestoreSession existing = inProgress.get(key);
        if (existing != null) {
            existing.reassign(assignment);
            return true;
        }
        boolean isPreferred = assignment.group().preferred() == api.spec.index();
        boolean isOnDisk = server.disk().contains(assignment);
        if (recovering || !assignment.isRestored() || !isPreferred || isOnDisk) {
            return false;
        }
        StreamRestoreSession stream =
                new StreamRestoreSession(api, advisories, server, transferSubjects, this, assignment);
        inProgress.put(key, stream);
        stream.start();
        return true;
    }

    /** Forgets a restore that has succeeded or failed. */
    void onFinished(StreamAssignment assignment) {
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
    void assignConsumers(StreamAssignment stream, List<StreamBackup.Consumer> backedUp) {
        for (StreamBackup.Consumer consumer : backedUp) {
            ApiResult<List<MetaEntry>> decision =
                    consumers.restore(stream, consumer.name(), consumer.config(), consumer.created(), consumer.state());
            if (decision instanceof ApiResult.Ok<List<MetaEntry>> ok) {
                ok.value().forEach(entry -> assignConsumers(entry, consumer.name()));
            }
        }
    }

    private void assignConsumers(MetaEntry entry, String consumer) {
        api.meta.forward(entry);
        api.env.scheduler().schedule(RETRY_INTERVAL, () -> {
            boolean isHosted = api.streamManager.stream(entry.account(), entry.stream()) != null;
            if (isHosted && api.meta.state().consumer(entry.account(), entry.stream(), consumer) == null) {
                assignConsumers(entry, consumer);
            }
        });
    }

    /** Has the meta leader remove a stream whose restore failed. */
    void abandon(StreamAssignment assignment, ApiError error) {
        if (api.spec.isClustered()) {
            server.assignmentFailed(assignment.withRequest(assignment.client(), Inbox.NONE), error);
        } else {
            api.meta.forward(new MetaEntry.RemoveStream(assignment.client(), assignment.name(), Inbox.NONE));
        }
    }
}
