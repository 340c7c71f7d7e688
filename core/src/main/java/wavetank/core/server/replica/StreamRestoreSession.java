package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.SECOND;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.Storage;
import wavetank.core.backup.BackupFormat;
import wavetank.core.backup.StreamBackup;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.server.env.ServerServices;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StoredMessage;

/**
 * One stream restore on the stream's preferred leader. The session acts as the Raft group's state machine while the
 * client uploads the backup. It then creates the replica and delegates to it, and the replica sends its state to the
 * followers (NATS {@code processStreamRestore}, {@code monitorStream}).
 */
final class StreamRestoreSession implements StateMachine {
    /** Listener for the end of a restore. Neither method is called if the restore is cancelled. */
    interface OutcomeListener {
        void onRestored(StreamAssignment stream, List<StreamBackup.Consumer> consumers);

        void onFailed(StreamAssignment stream, ApiError error);
    }

    private static final String RESPONSE_TYPE = "stream_create_response";
    private static final String CHUNK_SUBJECT_PREFIX = "$JS.SNAPSHOT.RESTORE.";

    /** The time without a chunk after which the restore is abandoned (NATS {@code activityInterval}). */
    private static final long CHUNK_TIMEOUT = 5 * SECOND;

    /**
     * Maximum distance from a backup's first sequence to its last. A store allocates one slot per sequence; at this
     * limit the slots take 128 MiB.
     */
    private static final long MAX_SEQUENCE_SPAN = 1L << 25;

    private final ServerServices server;
    private final MetaProposer meta;
    private final AssetInfoFactory infoFactory;
    private final StorageLimiter limiter;
    private final RaftNodeManager raftNodes;
    private final ReplicaFactory factory;
    private final OutcomeListener listener;

    private final BackupFormat.Reader reader;
    private StreamAssignment assignment;

    /** Subject to which the client sends chunks; empty until the subscription exists. */
    private String chunkSubject = "";

    private Instant startTime = ApiTime.ZERO;
    private long bytes;
    private long chunks;
    private boolean closed;
    private boolean isLeader;
    private long term;
    private @Nullable RaftMember member;

    /** The restored replica; null until the backup is complete. */
    private @Nullable StreamNode node;

    StreamRestoreSession(
            ServerServices server,
            MetaProposer meta,
            AssetInfoFactory infoFactory,
            StorageLimiter limiter,
            RaftNodeManager raftNodes,
            ReplicaFactory factory,
            OutcomeListener listener,
            StreamAssignment assignment) {
        this.server = server;
        this.meta = meta;
        this.infoFactory = infoFactory;
        this.limiter = limiter;
        this.raftNodes = raftNodes;
        this.factory = factory;
        this.listener = listener;
        this.assignment = assignment;
        this.reader = server.runtime().backupFormat().reader(server.env().clock());
    }

    void start() {
        if (assignment.group().isReplicated()) {
            member = raftNodes.start(assignment.group(), false, this);
        } else {
            isLeader = true;
            meta.whenCurrent(this::subscribe);
        }
    }

    /** Replaces the assignment while the restore is in progress. */
    void reassign(StreamAssignment newAssignment) {
        assignment = newAssignment;
    }

    // ---- receiving the backup

    private void subscribe() {
        if (closed || !chunkSubject.isEmpty()) {
            return;
        }
        startTime = now();
        server.advisories()
                .publish(
                        assignment.account(),
                        new Advisory.RestoreStarted(
                                assignment.name(),
                                assignment.client(),
                                server.spec().domain()));
        chunkSubject = CHUNK_SUBJECT_PREFIX + assignment.name() + "."
                + server.advisories().nextId();
        server.transferSubjects().subscribe(assignment.account(), chunkSubject, this::onChunk);
        server.responder()
                .respondIfRequested(assignment.account(), assignment.reply(), new ApiResponse.Restore(chunkSubject));
        scheduleChunkTimeout();
    }

    private Instant now() {
        return server.env().clock().at(server.env().now());
    }

    private void scheduleChunkTimeout() {
        long chunksWhenScheduled = chunks;
        server.env().scheduler().schedule(CHUNK_TIMEOUT, () -> {
            if (!closed && chunksWhenScheduled == chunks) {
                abandon(ApiErrors.restoreFailed("restore for stream " + displayName() + " is stalled"));
            }
        });
    }

    private String displayName() {
        return "'" + assignment.account() + " > " + assignment.name() + "'";
    }

    private void onChunk(Payload payload, Inbox reply) {
        chunks++;
        if (reply.isNone()) {
            fail("restore for stream " + displayName() + " requires reply subject for each chunk", reply);
        } else if (payload.size() == 0) {
            onLastChunk(reply);
        } else {
            String error = reader.accept(payload.toBytes());
            if (error.isEmpty()) {
                bytes += payload.size();
                server.env().outbox().reply(reply, new ApiResponse.Success(""));
                scheduleChunkTimeout();
            } else {
                fail(error, reply);
            }
        }
    }

    private void onLastChunk(Inbox reply) {
        BackupFormat.Content content = reader.finish();
        if (content instanceof BackupFormat.Content.Corrupt corrupt) {
            fail(corrupt.error(), reply);
            return;
        }
        StreamBackup backup = ((BackupFormat.Content.Valid) content).backup();
        if (!backup.config().name().equals(assignment.name())) {
            fail("stream names do not match", reply);
        } else if (backup.span() > MAX_SEQUENCE_SPAN) {
            fail(
                    "backup spans " + backup.span() + " sequences; the simulator supports at most " + MAX_SEQUENCE_SPAN,
                    reply);
        } else if (!isLeader) {
            fail("not leader", reply);
        } else if (!fitsStorageLimit(backup)) {
            fail(ApiErrors.STORAGE_RESOURCES_EXCEEDED, reply);
        } else {
            restore(backup, reply);
        }
    }

    /**
     * Returns whether the messages fit the server's storage limit. A real server also counts the backup's other files,
     * and fails as soon as the limit is passed.
     */
    private boolean fitsStorageLimit(StreamBackup backup) {
        Storage storage = assignment.config().storage();
        long size = 0;
        for (StoredMessage message : backup.messages()) {
            size += message.size(storage);
        }
        return limiter.quota(storage).hasCapacityFor(size);
    }

    // ---- success

    private void restore(StreamBackup backup, Inbox reply) {
        close();

        server.disk()
                .open(assignment, server.env()::now)
                .store()
                .restore(backup.messages(), backup.lastSeq(), backup.lastTimeMicros());
        HostedStream hosted = factory.open(assignment);
        server.runtime().onStreamRestored(hosted.node);
        hosted.restoredCreationTime = ApiTime.isZero(backup.created()) ? null : backup.created();
        publishCompleteAdvisory();
        server.responder()
                .respondIfRequested(
                        assignment.account(),
                        reply,
                        new ApiResponse.Stream(
                                RESPONSE_TYPE,
                                infoFactory.forRestore(
                                        hosted, backup.consumers().size()),
                                false,
                                null));
        startReplica(hosted);
        server.advisories().streamAction(assignment.account(), assignment.name(), Advisory.ActionType.CREATE);
        listener.onRestored(assignment, backup.consumers());
    }

    private void startReplica(HostedStream hosted) {
        RaftMember raftMember = member;
        node = hosted.node;
        factory.activate(hosted);
        if (raftMember == null) {
            hosted.node.leadUnreplicated();
        } else {
            hosted.node.attach(raftMember);
            hosted.sendStateWhenLeader = true;
            hosted.node.onLeadershipChange(server.env().now(), true, term);
        }
    }

    // ---- failure

    private void fail(String error, Inbox reply) {
        fail(ApiErrors.restoreFailed(error), reply);
    }

    private void fail(ApiError error, Inbox reply) {
        publishCompleteAdvisory();
        server.responder()
                .respondIfRequested(assignment.account(), reply, new ApiResponse.Failed(RESPONSE_TYPE, error, null));
        abandon(error);
    }

    private void abandon(ApiError error) {

        leave();
        listener.onFailed(assignment, error);
    }

    /** Stops receiving chunks and leaves the Raft group. */
    void leave() {
        close();
        raftNodes.leave(member, RaftView.NO_PEER);
    }

    void stop() {
        close();
        RaftMember raftMember = member;
        if (raftMember != null) {
            raftMember.stop();
        }
    }

    private void close() {
        closed = true;
        server.transferSubjects().unsubscribe(assignment.account(), chunkSubject);
    }

    private void publishCompleteAdvisory() {
        server.advisories()
                .publish(
                        assignment.account(),
                        new Advisory.RestoreCompleted(
                                assignment.name(),
                                startTime,
                                now(),
                                bytes,
                                assignment.client(),
                                server.spec().domain()));
    }

    // ---- state machine

    @Override
    public void onLeadershipChange(long now, boolean leader, long newTerm) {
        isLeader = leader;
        term = newTerm;
        StreamNode replica = node;
        if (replica != null) {
            replica.onLeadershipChange(now, leader, newTerm);
        } else if (leader) {
            subscribe();
        }
    }

    @Override
    public void apply(long now, long index, EntryBatch entries) {
        StreamNode replica = node;
        if (replica != null) {
            replica.apply(now, index, entries);
        }
    }

    @Override
    public void applySnapshot(long now, RaftSnapshot snapshot) {
        StreamNode replica = node;
        if (replica != null) {
            replica.applySnapshot(now, snapshot);
        }
    }

    @Override
    public void onRecovered(long now) {
        StreamNode replica = node;
        if (replica != null) {
            replica.onRecovered(now);
        }
    }

    @Override
    public void onClosed(long now) {
        StreamNode replica = node;
        if (replica != null) {
            replica.onClosed(now);
        }
    }
}
