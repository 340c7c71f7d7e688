package wavetank.core.server.replica;

import java.time.Instant;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.consumer.Acknowledgment;
import wavetank.core.consumer.ConsumerListener;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.consumer.ConsumerOp;
import wavetank.core.consumer.ConsumerSnapshot;
import wavetank.core.consumer.ConsumerState;
import wavetank.core.kernel.Micros;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.ConsumerPlanner;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.ServerServices;
import wavetank.core.source.SourceOutbox;

/**
 * Manages this server's consumer replicas. It creates, updates and removes them according to the meta group's
 * assignments, and turns their events into responses and advisories (NATS {@code processClusterCreateConsumer},
 * {@code processConsumerLeaderChange}).
 */
public final class ConsumerManager implements ConsumerListener {
    /** Status description sent to waiting pull requests when their consumer is deleted. */
    public static final String CONSUMER_DELETED = "Consumer Deleted";

    private final ServerServices server;
    private final ReplicaRegistry replicas;
    private final MetaProposer meta;
    private final AssetInfoFactory infoFactory;
    private final RaftNodeManager raftNodes;
    private final MigrationDriver migration;
    private final RetentionEnforcer retention;
    private final SourceManager sources;
    private final QuorumLossReporter quorumReporter;
    private final InactiveConsumerReaper inactiveReaper;

    ConsumerManager(
            ServerServices server,
            ReplicaRegistry replicas,
            MetaProposer meta,
            AssetInfoFactory infoFactory,
            RaftNodeManager raftNodes,
            MigrationDriver migration,
            RetentionEnforcer retention,
            SourceManager sources) {
        this.server = server;
        this.replicas = replicas;
        this.meta = meta;
        this.infoFactory = infoFactory;
        this.raftNodes = raftNodes;
        this.migration = migration;
        this.retention = retention;
        this.sources = sources;
        this.quorumReporter = new QuorumLossReporter(server.runtime());
        this.inactiveReaper = new InactiveConsumerReaper(server.env(), server.runtime(), replicas, meta);
    }

    /** Applies a new or changed assignment of a consumer to this server. */
    public void assign(ConsumerAssignment assignment, boolean recovering) {
        HostedStream stream = replicas.stream(assignment.account(), assignment.stream());
        if (stream == null) {
            return;
        }
        HostedConsumer hosted = stream.consumers.get(assignment.name());
        if (hosted != null) {
            update(stream, hosted, assignment, recovering);
            return;
        }
        ApiError creationError = assignment.creationError();
        if (creationError == null) {
            create(stream, assignment, recovering);
        } else {
            logCreationFailure(assignment, creationError);
        }
    }

    private void logCreationFailure(ConsumerAssignment assignment, ApiError creationError) {
        server.log(
                LogLevel.WARN,
                "Consumer create failed for '" + assignment.account() + " > " + assignment.stream() + " > "
                        + assignment.name() + "': " + creationError);
    }

    private void create(HostedStream stream, ConsumerAssignment assignment, boolean recovering) {
        ConsumerState state = stream.files.open(assignment);
        if (!recovering && assignment.state() instanceof ConsumerSnapshot initialState) {
            state.restore(initialState);
        }
        SourceOutbox sourceOutbox = assignment.config().sourcing() ? sources.newOutbox(assignment) : null;
        ServerContext env = server.env();
        ConsumerNode node = new ConsumerNode(
                sourceOutbox == null
                        ? env
                        : new ServerContext(env.server(), env.scheduler(), env.clock(), env.random(), sourceOutbox),
                assignment.account(),
                assignment.stream(),
                assignment.name(),
                assignment.config(),
                assignment.created(),
                stream.files.store(),
                state,
                this);
        HostedConsumer hosted = new HostedConsumer(assignment, node, sourceOutbox, recovering);
        stream.consumers.put(assignment.name(), hosted);
        if (assignment.group().isReplicated()) {
            node.attach(raftNodes.start(assignment.group(), recovering, node));
            hosted.sendStateWhenLeader = assignment.group().bootstrapPeer() == server.self();
        } else {
            if (ConsumerPlanner.replicas(assignment.config(), stream.assignment.config()) > 1) {
                node.forceStartAtFirstSeq();
            }
            meta.whenCurrent(() -> becomeLeaderIfUnreplicated(hosted));
        }
    }

    private void becomeLeaderIfUnreplicated(HostedConsumer hosted) {
        if (replicas.contains(hosted) && !hosted.assignment.group().isReplicated()) {
            hosted.node.becomeUnreplicatedLeader();
        }
    }

    private void update(
            HostedStream stream, HostedConsumer hosted, ConsumerAssignment newAssignment, boolean recovering) {
        GroupAssignment oldGroup = hosted.assignment.group();
        GroupAssignment newGroup = newAssignment.group();
        hosted.assignment = newAssignment;
        hosted.createAdvisoryDone =
                !repeatsCreateAdvisory(oldGroup, newGroup) && (hosted.createAdvisoryDone || hosted.responded);
        hosted.responded =
                recovering || newAssignment.reply().isNone() || (hosted.responded && !hosted.node.isLeader());
        stream.files.open(newAssignment);
        if (hosted.node.update(newAssignment.config())) {
            retention.onInterestLost(stream);
        }
        RaftMember member = hosted.node.memberOrNull();
        boolean wasUnreplicated = member == null;
        if (member != null && !oldGroup.name().equals(newGroup.name())) {
            member.delete();
            member = null;
        }
        if (!newGroup.isReplicated()) {
            if (member != null) {
                member.delete();
            }
            if (!wasUnreplicated) {
                hosted.node.becomeUnreplicatedLeader();
            }
        } else if (member == null) {
            hosted.sendStateWhenLeader = true;
            hosted.node.attach(raftNodes.start(newGroup, recovering, hosted.node));
        } else {
            if (member.view().desiredPeers() != newGroup.peerSet()) {
                member.updateKnownPeers(newGroup.peerSet());
                member.proposeKnownPeers(newGroup.peerSet());
            }
            if (newGroup.peers().size() > oldGroup.peers().size() && hosted.node.isLeader()) {
                hosted.node.sendSnapshot();
            }
        }
        if (hosted.node.isLeader()) {
            respond(hosted);
            migration.schedule(hosted);
            sources.notifyDownstream(hosted);
        }
    }

    /**
     * Returns whether an update publishes a create advisory again, which is the case for an unreplicated consumer in a
     * cluster (NATS {@code clearResponded}).
     */
    private boolean repeatsCreateAdvisory(GroupAssignment oldGroup, GroupAssignment newGroup) {
        return server.spec().isClustered() && !oldGroup.isReplicated() && !newGroup.isReplicated();
    }

    private void respond(HostedConsumer hosted) {
        Inbox reply = hosted.assignment.reply();
        if (!hosted.responded && !reply.isNone()) {
            raftNodes.afterLeaderStartup(() -> {
                server.responder()
                        .respondIfRequested(
                                hosted.assignment.account(),
                                reply,
                                new ApiResponse.Consumer(
                                        "consumer_create_response", infoFactory.initialConsumerInfo(hosted)));
                if (!hosted.createAdvisoryDone) {
                    hosted.createAdvisoryDone = true;
                    publishAdvisory(hosted, Advisory.ActionType.CREATE);
                    hosted.node.notifyIfPaused();
                }
            });
        } else {
            hosted.node.clearInitialInfo();
            if (!hosted.responded && hosted.assignment.state() != null) {
                publishAdvisory(hosted, Advisory.ActionType.CREATE);
            }
        }
        hosted.responded = true;
    }

    /**
     * Removes a deleted consumer.
     *
     * @param status description sent to waiting pull requests, or empty to send none
     */
    public void delete(String account, String stream, String consumer, String status) {
        HostedStream hostedStream = replicas.stream(account, stream);
        HostedConsumer hostedConsumer = hostedStream == null ? null : hostedStream.consumers.get(consumer);
        if (hostedStream != null && hostedConsumer != null) {
            remove(hostedStream, hostedConsumer, RaftView.NO_PEER, status);
            retention.onInterestLost(hostedStream);
        } else if (hostedStream != null && hostedStream.files.remove(consumer)) {
            retention.onInterestLost(hostedStream);
        }
    }

    /**
     * Removes the local replica of a consumer that moved to other servers.
     *
     * @param preferred peer to transfer leadership to
     */
    public void removeLocalReplica(String account, String stream, String consumer, int preferred) {
        HostedStream hostedStream = replicas.stream(account, stream);
        HostedConsumer hostedConsumer = hostedStream == null ? null : hostedStream.consumers.get(consumer);
        if (hostedStream != null && hostedConsumer != null) {
            remove(hostedStream, hostedConsumer, preferred, "");
        }
    }

    /**
     * Stops a replica and deletes its state.
     *
     * @param preferred peer to transfer leadership to
     * @param status if not empty, the consumer is deleted and waiting pull requests receive this description
     */
    void remove(HostedStream stream, HostedConsumer consumer, int preferred, String status) {
        String name = consumer.assignment.name();
        if (!status.isEmpty() && consumer.node.isLeader()) {
            publishAdvisory(consumer, Advisory.ActionType.DELETE);
        }
        stream.consumers.remove(name);
        consumer.node.stop(status);
        raftNodes.leave(consumer.node.memberOrNull(), preferred);
        stream.files.remove(name);
    }

    private void publishAdvisory(HostedConsumer hosted, Advisory.ActionType action) {
        server.advisories()
                .consumerAction(
                        hosted.assignment.account(), hosted.assignment.stream(), hosted.assignment.name(), action);
    }

    // ---- replica events

    @Override
    public void onLeaderChanged(ConsumerNode node, boolean isLeader) {
        HostedConsumer hosted = replicas.consumer(node.account(), node.stream(), node.name());
        if (hosted == null) {
            return;
        }
        RaftMember member = node.memberOrNull();
        if (!isLeader) {
            if (member != null && member.view().leader() != RaftView.NO_PEER) {
                hosted.responded = true;
            }
            quorumReporter.reportIfQuorumLost(
                    member,
                    "consumer '" + node.account() + " > " + node.stream() + " > " + node.name()
                            + "' has NO quorum, stalled.",
                    () -> server.advisories()
                            .consumerQuorumLost(
                                    node.account(), node.stream(), node.name(), () -> infoFactory.members(member)));
            return;
        }
        if (member != null || hosted.assignment.config().isDurable()) {
            server.log(
                    LogLevel.INFO,
                    "JetStream cluster new consumer leader for '" + node.account() + " > " + node.stream() + " > "
                            + node.name() + "'");
        }
        if (member != null) {
            server.advisories()
                    .consumerLeaderElected(
                            node.account(), node.stream(), node.name(), () -> infoFactory.members(member));
        }
        if (hosted.sendStateWhenLeader && member != null) {
            hosted.sendStateWhenLeader = false;
            node.sendSnapshot();
        }
        respond(hosted);
        migration.schedule(hosted);
        sources.notifyDownstream(hosted);
    }

    @Override
    public void onAcknowledged(ConsumerNode node, long streamSeq) {
        HostedStream hosted = replicas.stream(node.account(), node.stream());
        if (hosted != null) {
            retention.onAcknowledged(hosted, streamSeq);
        }
    }

    @Override
    public void onInactive(ConsumerNode node) {
        HostedConsumer hosted = replicas.consumer(node.account(), node.stream(), node.name());
        if (hosted != null) {
            inactiveReaper.remove(hosted);
        }
    }

    @Override
    public void onMaxDeliveriesExceeded(ConsumerNode node, long streamSeq, int deliveries) {
        publishAdvisory(node, new Advisory.MaxDeliver(node.stream(), node.name(), streamSeq, deliveries, ""));
    }

    @Override
    public void onNak(ConsumerNode node, Acknowledgment ack) {
        publishAdvisory(
                node,
                new Advisory.Nak(node.stream(), node.name(), ack.consumerSeq(), ack.streamSeq(), ack.deliveries(), ""));
    }

    @Override
    public void onTerminated(ConsumerNode node, Acknowledgment ack) {
        publishAdvisory(
                node,
                new Advisory.Terminated(
                        node.stream(),
                        node.name(),
                        ack.consumerSeq(),
                        ack.streamSeq(),
                        ack.deliveries(),
                        ack.reason(),
                        ""));
    }

    @Override
    public void onAckSampled(ConsumerNode node, Acknowledgment ack, long ackDelayMicros) {
        publishAdvisory(
                node,
                new Advisory.ConsumerAck(
                        node.stream(),
                        node.name(),
                        ack.consumerSeq(),
                        ack.streamSeq(),
                        ackDelayMicros * Micros.NANOS_PER_MICRO,
                        ack.deliveries(),
                        ""));
    }

    @Override
    public void onPauseChanged(ConsumerNode node, boolean paused, Instant until) {
        publishAdvisory(node, new Advisory.ConsumerPause(node.stream(), node.name(), paused, until, ""));
    }

    @Override
    public void onPinned(ConsumerNode node, String group, String client) {
        publishAdvisory(
                node, new Advisory.ConsumerPinned(node.account(), node.stream(), node.name(), group, client, ""));
    }

    @Override
    public void onUnpinned(ConsumerNode node, String group, String reason) {
        publishAdvisory(
                node, new Advisory.ConsumerUnpinned(node.account(), node.stream(), node.name(), group, reason, ""));
    }

    private void publishAdvisory(ConsumerNode node, Advisory advisory) {
        server.advisories().publish(node.account(), advisory);
    }

    @Override
    public void onReset(ConsumerNode node, ConsumerOp.Reset reset) {
        HostedConsumer hosted = replicas.consumer(node.account(), node.stream(), node.name());
        if (hosted != null && hosted.sourceOutbox != null) {
            hosted.sourceOutbox.onConsumerReset();
        }
        if (hosted != null && !reset.reply().isNone()) {
            ConsumerInfo info = infoFactory.consumer(hosted, true);
            server.responder()
                    .respondIfRequested(
                            node.account(), reset.reply(), new ApiResponse.ConsumerReset(info, reset.nextSeq()));
        }
    }

    @Override
    public void onClosed(ConsumerNode node) {
        raftNodes.onClosed("");
    }
}
