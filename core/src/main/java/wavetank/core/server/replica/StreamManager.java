package wavetank.core.server.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.stream.Storage;
import wavetank.core.meta.ClusterView;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.ConsumerPlanner;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.ReassignmentPolicy;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerServices;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.stream.StreamNode;

/**
 * Manages this server's stream replicas. It creates, updates and removes them according to the meta group's
 * assignments, and responds to the requesting clients (NATS {@code processClusterCreateStream},
 * {@code processClusterUpdateStream}).
 */
public final class StreamManager {
    private final ServerServices server;
    private final ReplicaRegistry replicas;
    private final MetaProposer meta;
    private final AccountUsageTracker usage;
    private final AssignmentFailureListener failureListener;
    private final StorageLimiter limiter;
    private final RaftNodeManager raftNodes;
    private final MigrationDriver migration;
    private final RetentionEnforcer retention;
    private final DirectGetService directGets;
    private final SourceManager sources;
    private final ConsumerManager consumers;
    private final StreamEventHandler eventHandler;
    private final RestoreManager restores;
    private final ReplicaShutdown shutdown;

    /**
     * Creates the manager and the other components of the replica layer.
     *
     * @param clusterView used to place the consumers of a restored stream
     * @param onNodeClosed called when a Raft node closes itself, with the name of its stream, or an empty string for a
     *     consumer's node
     */
    public StreamManager(
            ServerServices server,
            ReplicaRegistry replicas,
            MetaProposer meta,
            ReassignmentPolicy policy,
            ClusterView clusterView,
            AssetInfoFactory infoFactory,
            AccountUsageTracker usage,
            AssignmentFailureListener failureListener,
            Consumer<String> onNodeClosed) {
        this.server = server;
        this.replicas = replicas;
        this.meta = meta;
        this.usage = usage;
        this.failureListener = failureListener;
        this.limiter = new StorageLimiter(server, replicas, meta);
        this.raftNodes = new RaftNodeManager(server, policy, limiter, onNodeClosed);
        this.migration = new MigrationDriver(server, replicas, meta, policy);
        this.retention = new RetentionEnforcer(server, replicas);
        this.directGets = new DirectGetService(server, replicas);
        this.sources = new SourceManager(server, replicas, meta, this::consumers);
        this.consumers =
                new ConsumerManager(server, replicas, meta, infoFactory, raftNodes, migration, retention, sources);
        this.eventHandler = new StreamEventHandler(
                server,
                replicas,
                infoFactory,
                usage,
                limiter,
                raftNodes,
                migration,
                retention,
                sources,
                directGets,
                this::reset);
        this.restores = new RestoreManager(
                server,
                replicas,
                meta,
                infoFactory,
                limiter,
                raftNodes,
                new ConsumerPlanner(clusterView),
                failureListener,
                new RestoredReplicaFactory());
        this.shutdown = new ReplicaShutdown(server, replicas, raftNodes, sources, restores);
    }

    public ConsumerManager consumers() {
        return consumers;
    }

    public DirectGetService directGets() {
        return directGets;
    }

    public SourceManager sources() {
        return sources;
    }

    public ReplicaShutdown shutdown() {
        return shutdown;
    }

    /** Returns whether the server stores more than its limit for the storage type. */
    public boolean exceedsLimit(Storage storage) {
        return limiter.quota(storage).isExceeded();
    }

    // ---- creating and updating

    /**
     * Applies a new or changed assignment of a stream to this server.
     *
     * @param isUpdate whether the meta log entry updates the stream rather than assigning it
     * @param recovering whether the assignment is being replayed during recovery, in which case no client is
     *     waiting for a response
     */
    public void assign(StreamAssignment assignment, boolean isUpdate, boolean recovering) {
        HostedStream hosted = replicas.stream(assignment.account(), assignment.name());
        if (hosted != null && !isUpdate && !recovering) {
            server.log(
                    LogLevel.WARN,
                    "JetStream cluster detected duplicate assignment for stream \"" + assignment.name()
                            + "\" for account \"" + assignment.account() + "\"");
        }
        if (hosted == null) {
            if (!restores.interceptAssignment(assignment, recovering)) {
                create(assignment, recovering);
            }
        } else if (!isUpdate && !recovering && hasSameConfigAndGroup(hosted.assignment, assignment)) {
            replicas.reassign(hosted, assignment);
            eventHandler.respondWithInfo(hosted, "stream_create_response", false);
        } else {
            reassign(hosted, assignment, isUpdate, recovering);
        }
    }

    private static boolean hasSameConfigAndGroup(StreamAssignment a, StreamAssignment b) {
        return a.config().equals(b.config())
                && a.group().name().equals(b.group().name())
                && a.group().peers().equals(b.group().peers());
    }

    /**
     * Returns whether the server is over its {@code max_ha_assets} limit, and if so reports the failure to the meta
     * leader (NATS {@code createRaftGroup}).
     */
    private boolean rejectIfOverHaLimit(StreamAssignment assignment) {
        int limit = server.spec().maxHaAssets();
        if (limit <= 0 || !assignment.group().isReplicated() || server.runtime().memberCount() <= limit) {
            return false;
        }
        server.log(LogLevel.WARN, "Maximum HA Assets limit reached: " + limit);
        server.log(
                LogLevel.WARN,
                "Stream create failed for '" + assignment.account() + " > " + assignment.name()
                        + "': system limit reached");
        failureListener.onStreamFailed(assignment, ApiErrors.streamCreate("system limit reached"));
        return true;
    }

    private void create(StreamAssignment assignment, boolean recovering) {
        if (!recovering && rejectIfOverHaLimit(assignment)) {
            return;
        }
        HostedStream hosted = openReplica(assignment, recovering);
        if (assignment.group().isReplicated()) {
            RaftMember member = raftNodes.start(assignment.group(), recovering, hosted.node);
            hosted.node.attach(member);
            syncKnownPeers(member, assignment.group());
            hosted.sendStateWhenLeader = assignment.group().bootstrapPeer() == server.self();
        } else {
            meta.whenCurrent(() -> becomeLeaderIfUnreplicated(hosted));
        }
        activate(hosted);
    }

    /** Starts retention checks and usage accounting for a new replica. */
    private void activate(HostedStream hosted) {
        retention.startPeriodicCheck(hosted);
        usage.onChanged();
    }

    /**
     * Opens and registers a replica, reusing its files if they exist.
     *
     * @param responded true if no client is waiting for a response
     */
    private HostedStream openReplica(StreamAssignment assignment, boolean responded) {
        boolean existedOnDisk = server.disk().contains(assignment.account(), assignment.name());
        ServerDisk.StreamFiles files = server.disk().open(assignment, server.env()::now);
        StreamNode node = new StreamNode(
                server.env(),
                assignment.account(),
                assignment.config(),
                files.store(),
                (peer, message) -> server.runtime()
                        .send(peer, new SystemMessage.Catchup(assignment.account(), assignment.name(), message)),
                server.runtime().cronEvaluator(),
                eventHandler);
        HostedStream hosted = new HostedStream(assignment, node, files, responded);
        replicas.add(hosted, limiter.quota(assignment.config().storage()));
        if (existedOnDisk && !files.store().config().equals(assignment.config())) {
            node.update(assignment.config()); // the stream was updated while the server was down
        }
        return hosted;
    }

    private void becomeLeaderIfUnreplicated(HostedStream hosted) {
        if (replicas.contains(hosted) && !hosted.assignment.group().isReplicated()) {
            hosted.node.leadUnreplicated();
        }
    }

    /**
     * Updates a restarted node's peer set, which may predate the current assignment (NATS {@code setStreamAssignment}).
     */
    private static void syncKnownPeers(RaftMember member, GroupAssignment group) {
        if (member.view().desiredPeers() != group.peerSet()) {
            member.updateKnownPeers(group.peerSet());
        }
    }

    private void reassign(HostedStream hosted, StreamAssignment newAssignment, boolean isUpdate, boolean recovering) {
        GroupAssignment oldGroup = hosted.assignment.group();
        GroupAssignment newGroup = newAssignment.group();
        boolean configChanged =
                isUpdate && !recovering && !hosted.assignment.config().equals(newAssignment.config());
        boolean shouldRespond = !recovering && !newAssignment.reply().isNone();
        replicas.reassign(hosted, newAssignment);
        hosted.responded = true;
        hosted.files.updateIdentity(newAssignment);
        RaftMember member = hosted.node.memberOrNull();
        boolean wasUnreplicated = member == null;
        if (member != null && !oldGroup.name().equals(newGroup.name())) {
            server.log(
                    LogLevel.INFO,
                    "JetStream cluster detected stream remapping for '" + newAssignment.account() + " > "
                            + newAssignment.name() + "' from \"" + oldGroup.name() + "\" to \"" + newGroup.name()
                            + "\"");
            member.delete();
            member = null;
        }
        hosted.node.update(newAssignment.config());
        sources.reconcile(hosted);
        retention.startPeriodicCheck(hosted);
        if (!newGroup.isReplicated()) {
            if (member != null) {
                member.delete();
            }
            if (!wasUnreplicated) {
                hosted.node.leadUnreplicated();
            }
        } else if (member == null) {
            hosted.sendStateWhenLeader = true;
            hosted.node.attach(raftNodes.start(newGroup, recovering, hosted.node));
            replicas.updateSubscriptions(hosted);
            if (wasUnreplicated && shouldRespond) {
                eventHandler.respondWithInfo(hosted, "stream_update_response", false);
            }
        } else if (member.view().desiredPeers() != newGroup.peerSet()) {
            member.updateKnownPeers(newGroup.peerSet());
            if (!isUpdate) {
                member.proposeKnownPeers(newGroup.peerSet());
            }
        }
        if (hosted.node.isLeader()) {
            if (configChanged) {
                eventHandler.publishAdvisory(hosted, Advisory.ActionType.MODIFY);
            }
            if (shouldRespond) {
                eventHandler.respondWithInfo(hosted, "stream_update_response", false);
            }
            migration.schedule(hosted);
        }
    }

    // ---- removing

    /** Removes a deleted stream and its consumers. */
    public void delete(String account, String stream) {
        remove(account, stream, RaftView.NO_PEER, true, consumer -> true);
    }

    /**
     * Removes the local replica of a stream that moved to other servers.
     *
     * @param preferred peer to transfer leadership to
     */
    public void removeLocalReplica(String account, String stream, int preferred) {
        remove(account, stream, preferred, false, consumer -> !survivesElsewhere(consumer));
    }

    /**
     * Returns whether a consumer continues on other servers. A durable consumer always moves with its stream, even if
     * its own new assignment arrives later.
     */
    private boolean survivesElsewhere(ConsumerAssignment consumer) {
        return consumer.config().isDurable() || (consumer.group().peerSet() & ~(1L << server.self())) != 0;
    }

    private void remove(
            String account,
            String stream,
            int preferred,
            boolean isStreamDeleted,
            Predicate<ConsumerAssignment> isConsumerDeleted) {
        restores.cancel(account, stream);
        HostedStream hosted = replicas.remove(account, stream);
        if (hosted == null) {
            return;
        }
        for (HostedConsumer consumer : List.copyOf(hosted.consumers.values())) {
            if (!isStreamDeleted) {
                raftNodes.maybeStopBeforeLeadershipTransfer(
                        ShutdownRace.CONSUMER_LEAVES_WITH_STREAM, consumer.node.memberOrNull());
            }
            String status = isConsumerDeleted.test(consumer.assignment) ? ConsumerManager.CONSUMER_DELETED : "";
            consumers.remove(hosted, consumer, RaftView.NO_PEER, status);
        }
        if (isStreamDeleted && hosted.node.isLeader()) {
            eventHandler.publishAdvisory(hosted, Advisory.ActionType.DELETE);
        }
        if (isStreamDeleted) {
            sources.removeSourcingConsumers(hosted.assignment);
        }
        sources.stop(hosted);
        hosted.node.stop();
        raftNodes.leave(hosted.node.memberOrNull(), preferred);
        server.disk().streams().remove(ServerDisk.key(account, stream));
        usage.onChanged();
    }

    /**
     * Makes a replica leave its group and recreates it from its assignment, unless it has been replaced in the
     * meantime.
     */
    private void reset(HostedStream hosted, boolean dropMessages) {
        StreamAssignment assignment = hosted.assignment;
        if (!replicas.contains(hosted)) {
            return;
        }
        List<ConsumerAssignment> consumerAssignments = new ArrayList<>();
        for (HostedConsumer consumer : List.copyOf(hosted.consumers.values())) {
            consumerAssignments.add(consumer.assignment);
            consumer.node.stop("");
            raftNodes.leave(consumer.node.memberOrNull(), RaftView.NO_PEER);
        }
        replicas.remove(assignment.account(), assignment.name());
        sources.stop(hosted);
        hosted.node.stop();
        raftNodes.leave(hosted.node.memberOrNull(), RaftView.NO_PEER);
        if (dropMessages) {
            server.disk().streams().remove(ServerDisk.key(assignment.account(), assignment.name()));
        }
        create(assignment, true);
        for (ConsumerAssignment consumer : consumerAssignments) {
            consumers.assign(consumer, true);
        }
    }

    /** Creates replicas for stream restores. The restore session, not the replica, responds to the client. */
    private final class RestoredReplicaFactory implements ReplicaFactory {
        @Override
        public HostedStream open(StreamAssignment assignment) {
            return openReplica(assignment, true);
        }

        @Override
        public void activate(HostedStream hosted) {
            StreamManager.this.activate(hosted);
        }
    }
}
