package wavetank.core.server.handler;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Outbox;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamState;
import wavetank.core.api.subject.Subjects;
import wavetank.core.backup.BackupSender;
import wavetank.core.backup.StreamBackup;
import wavetank.core.meta.ApiResult;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.replica.HostedStream;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/** Handler that sends clients a backup of a stream led by this server (NATS {@code jsStreamSnapshotRequest}). */
final class BackupApi {
    private static final String TYPE = "stream_snapshot_response";
    private static final String ACK_PREFIX = "$JS.SNAPSHOT.ACK.";

    private final ApiContext api;

    /** Keys ({@link ServerDisk#key}) of the streams being backed up. A stream allows one backup at a time. */
    private final SortedSet<String> inProgress = new TreeSet<>();

    BackupApi(ApiContext api) {
        this.api = api;
    }

    /**
     * Handles a backup request. Only the stream leader responds, so in a cluster a request for an unknown stream times
     * out.
     */
    void backUp(ApiCall call, String name) {
        HostedStream hosted = api.replicas.stream(call.client().account(), name);
        boolean isLeader = hosted != null && hosted.node().isLeader();
        if (!isLeader && api.spec.isClustered()) {
            return;
        }
        ApiError error = validate(call, hosted);
        if (error != null) {
            api.fail(call, TYPE, error);
        } else if (hosted != null && call.request() instanceof ApiRequest.StreamBackup request) {
            send(call, hosted, request);
        }
    }

    private @Nullable ApiError validate(ApiCall call, @Nullable HostedStream hosted) {
        return ApiResult.firstError(
                () -> api.apiLevelError(call),
                () -> api.isJetStreamEnabled(call.client().account()) ? null : ApiErrors.NOT_ENABLED_FOR_ACCOUNT,
                () -> call.request() instanceof ApiRequest.Empty ? ApiErrors.BAD_REQUEST : null,
                () -> hosted == null ? ApiErrors.STREAM_NOT_FOUND : null,
                () -> api.malformedError(call),
                () -> hasInvalidDeliverSubject(call) ? ApiErrors.SNAPSHOT_DELIVER_SUBJECT_INVALID : null,
                () -> hosted == null ? null : snapshotError(hosted));
    }

    private static boolean hasInvalidDeliverSubject(ApiCall call) {
        return call.request() instanceof ApiRequest.StreamBackup request
                && !Subjects.isLiteral(request.deliverSubject());
    }

    private @Nullable ApiError snapshotError(HostedStream hosted) {
        if (hosted.assignment().config().storage() == Storage.MEMORY) {
            return ApiErrors.snapshotFailed("no impl");
        }
        return inProgress.contains(key(hosted)) ? ApiErrors.snapshotFailed("snapshot in progress") : null;
    }

    private static String key(HostedStream hosted) {
        return ServerDisk.key(hosted.assignment().account(), hosted.assignment().name());
    }

    private void send(ApiCall call, HostedStream hosted, ApiRequest.StreamBackup request) {
        String account = hosted.assignment().account();
        String stream = hosted.assignment().name();
        Instant start = now();
        StreamState state = api.assetInfoFactory.backupState(hosted);
        Iterator<byte[]> chunks = api.runtime
                .backupFormat()
                .write(buildBackup(hosted, !request.withoutConsumers()), api.env.clock(), api.env.now());
        api.respond(call, new ApiResponse.Backup(hosted.assignment().config(), state));
        api.server
                .advisories()
                .publish(account, new Advisory.BackupStarted(stream, state, call.client(), api.spec.domain()));
        String ackSubject = ACK_PREFIX + stream + "." + api.server.advisories().nextId();
        BackupSender sender = new BackupSender(
                api.env,
                new Outbox.Interest(account, request.deliverSubject(), ""),
                ackSubject,
                new BackupSender.Window(request.chunkSize(), request.windowSize()),
                chunks,
                () -> {
                    api.server.transferSubjects().unsubscribe(account, ackSubject);
                    inProgress.remove(key(hosted));
                    api.server
                            .advisories()
                            .publish(
                                    account,
                                    new Advisory.BackupCompleted(
                                            stream, start, now(), call.client(), api.spec.domain()));
                });
        api.server.transferSubjects().subscribe(account, ackSubject, (payload, reply) -> sender.onAck());
        inProgress.add(key(hosted));
        sender.start();
    }

    private Instant now() {
        return api.env.clock().at(api.env.now());
    }

    private static StreamBackup buildBackup(HostedStream hosted, boolean withConsumers) {
        StreamStore store = hosted.node().store();
        List<StoredMessage> messages = new ArrayList<>();
        for (StoredMessage message = store.next(store.firstSeq(), List.of());
                message != null;
                message = store.next(message.seq() + 1, List.of())) {
            messages.add(message);
        }
        return new StreamBackup(
                hosted.assignment().config(),
                hosted.created(),
                store.lastSeq(),
                store.lastTimeMicros(),
                messages,
                withConsumers ? fileBasedConsumers(hosted) : List.of());
    }

    /** Returns the file-based consumers. Memory-based consumers are not backed up. */
    private static List<StreamBackup.Consumer> fileBasedConsumers(HostedStream hosted) {
        List<StreamBackup.Consumer> consumers = new ArrayList<>();
        hosted.consumers().forEach((name, consumer) -> {
            if (!consumer.assignment().config().memStorage()) {
                consumers.add(new StreamBackup.Consumer(
                        name,
                        consumer.assignment().config(),
                        consumer.assignment().created(),
                        consumer.node().state().snapshot()));
            }
        });
        return consumers;
    }
}
