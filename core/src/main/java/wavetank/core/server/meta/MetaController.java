package wavetank.core.server.meta;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.MetaSnapshot;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.ReassignmentPolicy;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftHost;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.core.raft.storage.RaftSnapshot;
import wavetank.core.server.env.ClusterInfoFactory;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.env.ServerServices;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.server.replica.ConsumerManager;
import wavetank.core.server.replica.HostedConsumer;
import wavetank.core.server.replica.HostedStream;
import wavetank.core.server.replica.ReplicaRegistry;
import wavetank.core.server.replica.StreamManager;

/**
 * The state machine of the meta group on one server (NATS {@code monitorCluster}, {@code applyMetaEntries}).
 *
 * <p>It applies each committed entry to the assignments and then, unless the node is recovering, to the local replicas.
 * After recovery it reconciles the replicas with the assignments in one pass. It is the only class that changes the
 * lifecycle and leadership state of {@link MetaGroup}.
 */
public final class MetaController implements StateMachine {
    private static final long ORPHAN_CHECK_AFTER = 30 * SECOND;

    /** Time that a meta leader waits for the leadership transfer before it disables JetStream. */
    private static final long LEADERSHIP_TRANSFER_WAIT = 2 * SECOND;

    private final ServerServices server;
    private final MetaGroup meta;
    private final MetaState state;
    private final ReassignmentPolicy policy;
    private final MetaMembership membership;
    private final AssignmentFailureHandler failures;
    private final ReplicaRegistry replicas;
    private final StreamManager streamManager;
    private final ClusterInfoFactory clusterInfoFactory;
    private final MetaSnapshotter snapshots;
    private final AssignmentReconciler reconciler;

    public MetaController(
            ServerServices server,
            MetaGroup meta,
            ReassignmentPolicy policy,
            MetaMembership membership,
            AssignmentFailureHandler failures,
            ReplicaRegistry replicas,
            StreamManager streamManager,
            ClusterInfoFactory clusterInfoFactory) {
        this.server = server;
        this.meta = meta;
        this.state = meta.state();
        this.policy = policy;
        this.membership = membership;
        this.failures = failures;
        this.replicas = replicas;
        this.streamManager = streamManager;
        this.clusterInfoFactory = clusterInfoFactory;
        this.snapshots = new MetaSnapshotter(server.env(), server.spec(), meta);
        this.reconciler = new AssignmentReconciler(server, state, replicas, streamManager);
    }

    /** Joins the meta group, recovering its state from disk or bootstrapping a new group. */
    public void start() {
        boolean bootstrap = !server.runtime().hasStorage(MetaGroup.NAME);
        server.log(LogLevel.INFO, bootstrap ? "JetStream cluster bootstrapping" : "JetStream cluster recovering state");
        RaftHost.MemberConfig config = new RaftHost.MemberConfig(
                MetaGroup.NAME, 1L << server.self(), server.spec().expectedMetaSize(), true, true, false, false);
        RaftMember member = server.runtime().startMember(config, this);
        meta.attach(member);
        if (!server.spec().isClustered()) {
            // // A real standalone server has no meta group and handles requests immediately.
            member.campaignImmediately();
        } else if (bootstrap) {
            member.campaign();
        }
        snapshots.start();
    }

    public MetaSnapshotter snapshots() {
        return snapshots;
    }

    // ---- applying

    @Override
    public void apply(long now, long index, EntryBatch entries) {
        boolean membershipChanged = false;
        snapshots.onBatchCommitted(entries);
        for (int i = 0; i < entries.entryCount() && !meta.hasStopped(); i++) {
            Entry entry = entries.entry(i);
            if (entry instanceof Operation operation) {
                meta.inflight().onApplied((MetaEntry) operation);
                applyOperation(policy.resolve(state, (MetaEntry) operation));
            } else if (entry instanceof Entry.AddPeer add) {
                membershipChanged = true;
                if (!meta.isRecovering()) {
                    membership.onPeerAdded(add.peer());
                }
            } else if (entry instanceof Entry.RemovePeer remove) {
                membershipChanged = true;
                if (!meta.isRecovering()) {
                    onPeerRemoved(remove.peer());
                }
            }
        }
        if (!meta.hasStopped()) {
            snapshots.onBatchApplied(now, membershipChanged);
        }
    }

    private void onPeerRemoved(int peer) {
        membership.onPeerRemoved(peer);
        if (peer == server.self()) {
            // NATS disableJetStream: the meta state is deleted and stream data is kept.
            server.log(LogLevel.ERROR, "JetStream being DISABLED, our server was removed from the cluster");
            server.advisories().serverRemoved();
            disableJetStream(RaftMember::delete);
        }
    }

    private void applyOperation(MetaEntry entry) {
        if (entry instanceof MetaEntry.AssignStream op) {
            state.put(op.assignment());
            applyToStreamReplica(op.assignment(), false);
        } else if (entry instanceof MetaEntry.UpdateStream op) {
            if (state.stream(entry.account(), entry.stream()) != null) {
                state.put(op.assignment());
                applyToStreamReplica(op.assignment(), true);
            }
        } else if (entry instanceof MetaEntry.RemoveStream op) {
            removeStream(op);
        } else if (entry instanceof MetaEntry.AssignConsumer op) {
            assignConsumer(op.assignment());
        } else if (entry instanceof MetaEntry.RemoveConsumer op) {
            removeConsumer(op);
        } else if (!(entry instanceof MetaEntry.AdvanceMigration)) {
            throw new AssertionError(entry);
        }
    }

    private void applyToStreamReplica(StreamAssignment assignment, boolean update) {
        if (meta.isRecovering()) {
            return;
        }
        if (assignment.group().hasReplicaOn(server.self())) {
            streamManager.assign(assignment, update, false);
        } else {
            streamManager.removeLocalReplica(
                    assignment.account(), assignment.name(), assignment.group().preferred());
        }
    }

    /**
     * Applies a consumer assignment. If the consumer cannot be created, its preferred leader reports the failure to the
     * meta leader, unless the consumer was already assigned.
     */
    private void assignConsumer(ConsumerAssignment assignment) {
        ApiError creationError = assignment.creationError();
        boolean skipReport = creationError == null
                || meta.isRecovering()
                || assignment.group().preferred() != server.self()
                || state.consumer(assignment.account(), assignment.stream(), assignment.name()) != null;
        if (state.put(assignment)) {
            applyToConsumerReplica(assignment);
            if (creationError != null && !skipReport) {
                failures.onConsumerFailed(assignment, creationError);
            }
        }
    }

    private void applyToConsumerReplica(ConsumerAssignment assignment) {
        if (meta.isRecovering()) {
            return;
        }
        if (assignment.group().hasReplicaOn(server.self())) {
            streamManager.consumers().assign(assignment, false);
        } else {
            streamManager
                    .consumers()
                    .removeLocalReplica(
                            assignment.account(),
                            assignment.stream(),
                            assignment.name(),
                            assignment.group().preferred());
        }
    }

    /**
     * Applies a stream deletion (NATS {@code processClusterDeleteStream}). Normally the stream leader responds to the
     * client. If the group never had a leader, every member responds. If all members are offline, the meta leader
     * responds.
     */
    private void removeStream(MetaEntry.RemoveStream op) {
        StreamAssignment removed = state.removeStream(op.account(), op.stream());
        if (removed == null || meta.isRecovering()) {
            return;
        }
        HostedStream hosted = replicas.stream(op.account(), op.stream());
        boolean responds = hosted == null
                ? meta.isLeader()
                        && server.nodes().areAllOffline(removed.group().peerSet())
                : hosted.node().isLeader() || neverHadLeader(hosted.node().memberOrNull());
        streamManager.delete(op.account(), op.stream());
        if (responds) {
            server.responder()
                    .respondIfRequested(op.account(), op.reply(), new ApiResponse.Success("stream_delete_response"));
        }
    }

    /**
     * Applies a consumer deletion (NATS {@code processClusterDeleteConsumer}). Normally the consumer leader responds to
     * the client, so there is no response if the consumer is leaderless. If all members are offline, the meta leader
     * responds.
     */
    private void removeConsumer(MetaEntry.RemoveConsumer op) {
        ConsumerAssignment assignment = state.consumer(op.account(), op.stream(), op.consumer());
        if (assignment == null || !assignment.group().name().equals(op.group())) {
            return;
        }
        state.removeConsumer(op.account(), op.stream(), op.consumer());
        if (meta.isRecovering()) {
            return;
        }
        HostedConsumer hosted = replicas.consumer(op.account(), op.stream(), op.consumer());
        boolean responds = hosted == null
                ? respondsForUnhostedConsumer(assignment)
                : hosted.node().isLeader();
        streamManager.consumers().delete(op.account(), op.stream(), op.consumer(), ConsumerManager.CONSUMER_DELETED);
        if (responds) {
            server.responder()
                    .respondIfRequested(op.account(), op.reply(), new ApiResponse.Success("consumer_delete_response"));
        }
    }

    /**
     * Returns whether this server responds to the deletion of a consumer that it does not host. It does so as the only
     * member of a consumer whose creation failed, or as the meta leader if all of the consumer's servers are offline.
     */
    private boolean respondsForUnhostedConsumer(ConsumerAssignment removed) {
        GroupAssignment group = removed.group();
        return removed.creationError() == null
                ? meta.isLeader() && server.nodes().areAllOffline(group.peerSet())
                : group.isSoleMember(server.self());
    }

    private static boolean neverHadLeader(@Nullable RaftMember group) {
        return group != null && !group.view().hadLeader();
    }

    // ---- recovery

    @Override
    public void applySnapshot(long now, RaftSnapshot snapshot) {
        MetaSnapshot received = (MetaSnapshot) snapshot.state();
        MetaState snapshotState = new MetaState();
        received.streams().forEach(snapshotState::put);
        received.consumers().forEach(snapshotState::put);
        for (StreamAssignment existing : state.streams()) {
            if (snapshotState.stream(existing.account(), existing.name()) == null) {
                state.removeStream(existing.account(), existing.name());
            } else {
                removeMissingConsumers(existing, snapshotState);
            }
        }
        received.streams().forEach(state::put);
        received.consumers().forEach(state::put);
        if (!meta.isRecovering()) {
            reconciler.reconcile();
            snapshots.snapshot(true);
        }
    }

    private void removeMissingConsumers(StreamAssignment stream, MetaState snapshotState) {
        for (ConsumerAssignment existing : List.copyOf(state.consumers(stream.account(), stream.name()))) {
            if (snapshotState.consumer(existing.account(), existing.stream(), existing.name()) == null) {
                state.removeConsumer(existing.account(), existing.stream(), existing.name());
            }
        }
    }

    @Override
    public void onRecovered(long now) {
        finishRecovery();
        snapshots.snapshot(true);
        server.env().scheduler().schedule(ORPHAN_CHECK_AFTER, this::removeOrphanedFilesIfHealthy);
    }

    @Override
    public void onCatchupChange(long now, boolean active) {
        if (active) {
            meta.setRecovering(true);
        } else if (meta.isRecovering()) {
            finishRecovery();
        }
    }

    private void finishRecovery() {
        meta.setRecovering(false);
        if (!meta.hasStopped()) {
            reconciler.reconcile();
        }
    }

    /**
     * Deletes the files of streams and consumers that are no longer assigned. This is done only if the meta node is
     * healthy, because only then does it know all assignments.
     */
    private void removeOrphanedFilesIfHealthy() {
        RaftMember member = meta.memberOrNull();
        if (member != null
                && !meta.isLeaderless()
                && member.view().isHealthy(server.env().now())) {
            reconciler.removeOrphans();
        }
    }

    // ---- leadership

    @Override
    public void onLeadershipChange(long now, boolean isLeader, long term) {
        membership.onLeadershipChange();
        meta.onLeadershipChange(isLeader, term);
        if (isLeader) {
            server.log(LogLevel.INFO, "Self is new JetStream cluster metadata leader");
            RaftView view = meta.member().view();
            server.advisories()
                    .domainLeaderElected(server.directory().id(server.self()), () -> clusterInfoFactory.members(view));
            server.runtime().broadcast(new SystemMessage.StatszPing());
            snapshots.snapshot(false);
        } else {
            logNewLeader();
        }
    }

    private void logNewLeader() {
        RaftMember member = meta.memberOrNull();
        int leader = member == null ? RaftView.NO_PEER : member.view().leader();
        if (leader == RaftView.NO_PEER) {
            server.log(LogLevel.INFO, "JetStream cluster no metadata leader");
            return;
        }
        NodeInfo node = server.nodes().get(leader);
        server.log(
                LogLevel.INFO,
                node == null
                        ? "JetStream cluster new remote metadata leader"
                        : "JetStream cluster new metadata leader: "
                                + server.directory().name(leader) + "/" + node.cluster());
    }

    // ---- stopping

    @Override
    public void onClosed(long now) {
        onNodeClosed("");
    }

    /**
     * Handles any Raft node on this server that has closed itself. If the disk is full, JetStream is disabled until the
     * next restart and all state is kept (NATS {@code handleOutOfSpace}).
     *
     * @param stream name of the node's stream, or empty for any other node
     */
    public void onNodeClosed(String stream) {
        if (server.disk().isFull()) {
            server.env().scheduler().schedule(0, () -> onOutOfSpace(stream));
        }
    }

    private void onOutOfSpace(String stream) {
        if (!meta.hasStopped()) {
            String resourceKind = stream.isEmpty() ? "" : "File ";
            server.log(LogLevel.ERROR, "JetStream out of " + resourceKind + "resources, will be DISABLED");
            server.advisories().outOfStorage(stream);
            disableJetStream(RaftMember::stop);
        }
    }

    /**
     * Disables JetStream. Once a leadership transfer, if any, has had time to finish, stops all replicas and closes the
     * meta node with {@code closeAction}.
     */
    private void disableJetStream(Consumer<RaftMember> closeAction) {
        RaftMember member = meta.member();
        boolean wasLeader = meta.isLeader();
        meta.disable();
        if (wasLeader) {
            server.log(LogLevel.WARN, "JetStream initiating meta leader transfer");
            member.stepDown(RaftView.NO_PEER, server.nodes().online());
        }
        server.env().scheduler().schedule(wasLeader ? LEADERSHIP_TRANSFER_WAIT : 0, () -> {
            streamManager.shutdown().disable();
            closeAction.accept(member);
        });
    }

    /** Stops the meta node because the server is shutting down. Its files are kept. */
    public void stop() {
        meta.stop();
    }
}
