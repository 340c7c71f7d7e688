package wavetank.core.server.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.stream.Storage;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftHost;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.server.env.AdvisoryPublisher;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerRuntime;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.server.meta.MetaController;
import wavetank.core.stream.PublishRequest;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.catchup.StreamSync;

/**
 * Manages this server's stream replicas. It creates, updates and removes them as the meta group assigns, and responds
 * to the requesting clients (NATS {@code processClusterCreateStream}, {@code processClusterUpdateStream}).
 */
public final class StreamManager {
    /** Services that the replica classes need from their server. */
    public interface ReplicaHost {
        ServerContext env();

        ServerRuntime world();

        ServerDisk disk();

        AssetInfoFactory infos();

        AdvisoryPublisher advisories();

        /** Sends a response and counts it. */
        void respond(String account, Inbox to, ApiResponse response);

        /** Counts an API call whose response is sent elsewhere. */
        void countResponse(String account);

        /** Signals that the stored bytes have changed. */
        void usageChanged();

        /** Signals that the reserved bytes have changed. */
        void reservationChanged();

        /** Returns whether storing {@code bytes} more would exceed the account's limit. */
        boolean isAccountFull(String account, Storage storage, long bytes);

        /** Returns the server's storage limit in bytes. */
        long limit(Storage storage);

        /** Steps down as meta leader, if this server is the meta leader. */
        void yieldMetaLeadership();

        boolean isClustered();

        /** Returns the maximum number of Raft nodes on this server, or 0 for no limit. */
        int maxHaAssets();

        /** Reports to the meta leader that this server could not create the stream. */
        void assignmentFailed(StreamAssignment assignment, ApiError error);

        /** Reports to the meta leader that this server could not create the consumer. */
        void assignmentFailed(ConsumerAssignment assignment, ApiError error);

        long onlineServers();

        /**
         * Signals that a Raft node could not write because the disk is full.
         *
         * @param stream name of the node's stream, or empty for any other node
         */
        void outOfSpace(String stream);
    }

    /** Time from a leader change to the new leader's first response, in virtual µs. Real servers take about 300 µs. */
    private static final long LEADER_STARTUP_DELAY = 250;

    private final ReplicaHost server;
    private final int self;
    private final MigrationDriver migration;
    private final QuorumLossReporter quorumReporter;
    private final RetentionEnforcer retention;
    private final ConsumerManager consumers;
    private final DirectGetService direct;
    private final SourceManager sourceManager;
    private final StreamEventHandler events;
    private final StorageLimiter resources;
    private final ReplicaRegistry streams;
    private final ReplicaShutdown shutdown;
    private @Nullable MetaController meta;
    private @Nullable RestoreManager restores;

    public StreamManager(ReplicaHost server) {
        this.server = server;
        this.self = server.env().server();
        this.migration = new MigrationDriver(server, this);
        this.quorumReporter = new QuorumLossReporter(server.world());
        this.retention = new RetentionEnforcer(server, this);
        this.consumers = new ConsumerManager(server, this, migration, quorumReporter, retention);
        this.direct = new DirectGetService(server, this);
        this.sourceManager = new SourceManager(server, this);
        this.resources = new StorageLimiter(server, this);
        this.streams = new ReplicaRegistry(resources, server::reservationChanged);
        this.shutdown = new ReplicaShutdown(server, this);
        this.events = new StreamEventHandler(server, this, migration, quorumReporter, retention);
    }

    public void connect(MetaController layer, RestoreManager restoreManager) {
        meta = layer;
        restores = restoreManager;
        migration.connect(layer);
        sourceManager.connect(layer);
        consumers.connect(layer);
    }

    /** Runs an action once this server's assignments are known to be current. */
    void whenMetaCurrent(Runnable action) {
        assert meta != null : self;
        meta.readBarrier().whenCurrent(action);
    }

    // ---- lookups

    public @Nullable HostedStream stream(String account, String stream) {
        return streams.get(account, stream);
    }

    public @Nullable HostedConsumer consumer(String account, String stream, String consumer) {
        HostedStream hosted = stream(account, stream);
        return hosted == null ? null : hosted.consumers.get(consumer);
    }

    public StorageLimiter resources() {
        return resources;
    }

    /** Applies an action to every local Raft node with the given storage type. */
    void forEachMember(Storage storage, Consumer<RaftMember> action) {
        for (HostedStream stream : streams()) {
            visit(stream.assignment.group(), stream.node.memberOrNull(), storage, action);
            for (HostedConsumer consumer : stream.consumers.values()) {
                visit(consumer.assignment.group(), consumer.node.memberOrNull(), storage, action);
            }
        }
    }

    private static void visit(
            GroupAssignment group, @Nullable RaftMember member, Storage storage, Consumer<RaftMember> action) {
        if (member != null && group.storage() == storage) {
            action.accept(member);
        }
    }

    public ReplicaShutdown shutdown() {
        return shutdown;
    }

    public ConsumerManager consumers() {
        return consumers;
    }

    public DirectGetService directGets() {
        return direct;
    }

    public SourceManager sources() {
        return sourceManager;
    }

    /** Returns a snapshot of all stream replicas, sorted by account and name. */
    public List<HostedStream> streams() {
        return streams.all();
    }

    Collection<HostedStream> mirrorsOf(String account, String stream) {
        return streams.mirrorsOf(account, stream);
    }

    /** Returns the bytes stored on this server, by account. */
    SortedMap<String, Long> bytes(Storage storage) {
        return storage == Storage.FILE && isAwaitingAssignments()
                ? server.disk().bytes()
                : streams.bytes(storage);
    }

    /**
     * Returns whether the process has loaded its streams from disk but has not yet recovered their assignments (NATS
     * {@code EnableJetStream}).
     */
    public boolean isAwaitingAssignments() {
        return meta != null && meta.isRecovering() && streams().isEmpty();
    }

    /** Returns the totals of the streams on disk. */
    public ServerDisk.DiskSummary diskSummary() {
        return server.disk().summary();
    }

    /** Returns the bytes reserved by streams that have a {@code max_bytes} limit. */
    public long reserved(Storage storage) {
        return streams.reserved(storage);
    }

    /** Returns whether a stream led by this server captures the subject. */
    public boolean hasInterest(String account, String subject) {
        return streams.findLeader(account, subject) != null;
    }

    /** Returns whether a stream led by this server has exactly this subject in its configuration. */
    public boolean hasLiteralInterest(String account, String subject) {
        return streams.hasLiteralInterest(account, subject);
    }

    /** Passes a message to the local stream leader, if any, that captures {@code target}. */
    public void publish(String account, String target, PublishRequest publish) {
        HostedStream hosted = streams.findLeader(account, target);
        if (hosted != null) {
            hosted.node.onPublish(publish);
        }
    }

    public void onCatchupMessage(int from, String account, String stream, StreamSync message) {
        HostedStream hosted = stream(account, stream);
        if (hosted != null) {
            hosted.node.onSync(from, message);
        }
    }

    // ---- streams

    /**
     * Applies a new or changed assignment of a stream to this server.
     *
     * @param update whether the entry is an update rather than an assignment
     * @param recovering whether the assignment is being recovered, so that no client is waiting for a response
     */
    public void assign(StreamAssignment assignment, boolean update, boolean recovering) {
        HostedStream hosted = stream(assignment.account(), assignment.name());
        if (hosted != null && !update && !recovering) {
            server.world()
                    .log(
                            LogLevel.WARN,
                            "JetStream cluster detected duplicate assignment for stream \"" + assignment.name()
                                    + "\" for account \"" + assignment.account() + "\"");
        }
        if (hosted == null) {
            if (!restores().interceptAssignment(assignment, recovering)) {
                create(assignment, recovering);
            }
        } else if (!update && !recovering && isSame(hosted.assignment, assignment)) {
            streams.reassign(hosted, assignment);
            respondWithInfo(hosted, "stream_create_response", false);
        } else {
            update(hosted, assignment, update, recovering);
        }
    }

    private RestoreManager restores() {
        RestoreManager existing = restores;
        assert existing != null : self;
        return existing;
    }

    private static boolean isSame(StreamAssignment a, StreamAssignment builder) {
        return a.config().equals(builder.config())
                && a.group().name().equals(builder.group().name())
                && a.group().peers().equals(builder.group().peers());
    }

    /**
     * Returns whether the server is over its {@code max_ha_assets} limit, and if so reports the failure to the meta
     * leader (NATS {@code createRaftGroup}).
     */
    private boolean isOverLimit(StreamAssignment assignment) {
        int limit = server.maxHaAssets();
        if (limit <= 0 || !assignment.group().isReplicated() || server.world().memberCount() <= limit) {
            return false;
        }
        server.world().log(LogLevel.WARN, "Maximum HA Assets limit reached: " + limit);
        server.world()
                .log(
                        LogLevel.WARN,
                        "Stream create failed for '" + assignment.account() + " > " + assignment.name()
                                + "': system limit reached");
        server.assignmentFailed(assignment, ApiErrors.streamCreate("system limit reached"));
        return true;
    }

    private void create(StreamAssignment assignment, boolean recovering) {
        if (!recovering && isOverLimit(assignment)) {
            return;
        }
        HostedStream hosted = openReplica(assignment, recovering);
        if (assignment.group().isReplicated()) {
            RaftMember member = startMember(assignment.group(), recovering, hosted.node);
            hosted.node.attach(member);
            syncKnownPeers(member, assignment.group());
            hosted.sendStateWhenLeader = assignment.group().bootstrapPeer() == self;
        } else {
            whenMetaCurrent(() -> leadUnreplicated(hosted));
        }
        activate(hosted);
    }

    /** Starts retention checks and usage accounting for a new replica. */
    void activate(HostedStream hosted) {
        retention.startPeriodicCheck(hosted);
        server.usageChanged();
    }

    /**
     * Opens and registers a replica, reusing its files if they exist.
     *
     * @param responded true if no client is waiting for a response
     */
    HostedStream openReplica(StreamAssignment assignment, boolean responded) {
        boolean existedOnDisk = server.disk().contains(assignment.account(), assignment.name());
        ServerDisk.StreamFiles files = server.disk().open(assignment, server.env()::now);
        StreamNode node = new StreamNode(
                server.env(),
                assignment.account(),
                assignment.config(),
                files.store(),
                (peer, message) -> server.world()
                        .send(peer, new SystemMessage.Catchup(assignment.account(), assignment.name(), message)),
                events);
        HostedStream hosted = new HostedStream(assignment, node, files, responded);
        streams.add(hosted);
        if (existedOnDisk && !files.store().config().equals(assignment.config())) {
            node.update(assignment.config()); // the stream was updated while the server was down
        }
        return hosted;
    }

    private void leadUnreplicated(HostedStream hosted) {
        StreamAssignment assignment = hosted.assignment;
        if (stream(assignment.account(), assignment.name()) == hosted
                && !assignment.group().isReplicated()) {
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

    RaftMember startMember(GroupAssignment group, boolean recovering, StateMachine driver) {
        RaftHost.MemberConfig start = new RaftHost.MemberConfig(
                group.name(),
                group.bootstrapPeers(),
                Long.bitCount(group.bootstrapPeers()),
                group.storage() == Storage.FILE,
                recovering,
                group.scaleUp() && group.bootstrapPeer() != self,
                false);
        RaftMember member = server.world().startMember(start, driver);
        resources.onMemberStarted(member, group.storage());
        if (group.preferred() == self && member.view().term() == 0) {
            member.campaignImmediately();
        }
        if (member.view().profile().changesPeersOnlyThroughLog()) {
            member.updateKnownPeers(group.peerSet());
        }
        return member;
    }

    private void update(HostedStream hosted, StreamAssignment next, boolean update, boolean recovering) {
        GroupAssignment before = hosted.assignment.group();
        GroupAssignment after = next.group();
        boolean isChanged = update && !recovering && !hosted.assignment.config().equals(next.config());
        boolean responds = !recovering && !next.reply().isNone();
        notifyInterestChanged(hosted);
        streams.reassign(hosted, next);
        notifyInterestChanged(hosted);
        hosted.responded = true;
        hosted.files.updateIdentity(next);
        RaftMember member = hosted.node.memberOrNull();
        boolean wasUnreplicated = member == null;
        if (member != null && !before.name().equals(after.name())) {
            server.world()
                    .log(
                            LogLevel.INFO,
                            "JetStream cluster detected stream remapping for '" + next.account() + " > " + next.name()
                                    + "' from \"" + before.name() + "\" to \"" + after.name() + "\"");
            member.delete();
            member = null;
        }
        hosted.node.update(next.config());
        sourceManager.reconcile(hosted);
        retention.startPeriodicCheck(hosted);
        if (!after.isReplicated()) {
            if (member != null) {
                member.delete();
            }
            if (!wasUnreplicated) {
                hosted.node.leadUnreplicated();
            }
        } else if (member == null) {
            hosted.sendStateWhenLeader = true;
            hosted.node.attach(startMember(after, recovering, hosted.node));
            if (wasUnreplicated && responds) {
                respondWithInfo(hosted, "stream_update_response", false);
            }
        } else if (member.view().desiredPeers() != after.peerSet()) {
            member.updateKnownPeers(after.peerSet());
            if (!update) {
                member.proposeKnownPeers(after.peerSet());
            }
        }
        if (hosted.node.isLeader()) {
            if (isChanged) {
                publishAdvisory(hosted, Advisory.ActionType.MODIFY);
            }
            if (responds) {
                respondWithInfo(hosted, "stream_update_response", false);
            }
            migration.schedule(hosted);
        }
    }

    private void notifyInterestChanged(HostedStream hosted) {
        if (hosted.node.isLeader()) {
            server.world()
                    .onInterestChanged(
                            hosted.assignment.account(),
                            hosted.assignment.config().subjects());
        }
    }

    void respondWithInfo(HostedStream hosted, String type, boolean created) {
        Inbox reply = hosted.assignment.reply();
        if (!reply.isNone()) {
            server.respond(
                    hosted.assignment.account(),
                    reply,
                    new ApiResponse.Stream(type, server.infos().forCreateOrUpdate(hosted), created, null));
        }
        if (created) {
            publishAdvisory(hosted, Advisory.ActionType.CREATE);
        }
    }

    private void publishAdvisory(HostedStream hosted, Advisory.ActionType action) {
        server.advisories().streamAction(hosted.assignment.account(), hosted.assignment.name(), action);
    }

    /** Removes a deleted stream and its consumers. */
    public void delete(String account, String stream) {
        remove(account, stream, RaftView.NO_PEER, true, consumer -> true);
    }

    /**
     * Removes the local replica of a stream that moved to other servers.
     *
     * @param preferred peer to transfer leadership to
     */
    public void release(String account, String stream, int preferred) {
        remove(account, stream, preferred, false, consumer -> !survivesElsewhere(consumer));
    }

    /**
     * Returns whether a consumer continues on other servers. A durable always follows its stream, even if its own
     * assignment arrives later.
     */
    private boolean survivesElsewhere(ConsumerAssignment consumer) {
        return consumer.config().isDurable() || (consumer.group().peerSet() & ~(1L << self)) != 0;
    }

    private void remove(
            String account,
            String stream,
            int preferred,
            boolean isStreamDeleted,
            Predicate<ConsumerAssignment> isDeleted) {
        restores().cancel(account, stream);
        HostedStream hosted = streams.remove(account, stream);
        if (hosted == null) {
            return;
        }
        notifyInterestChanged(hosted);
        for (HostedConsumer consumer : List.copyOf(hosted.consumers.values())) {
            if (!isStreamDeleted) {
                stopIfRaceLost(ShutdownRace.CONSUMER_LEAVES_WITH_STREAM, consumer.node.memberOrNull());
            }
            String status = isDeleted.test(consumer.assignment) ? ConsumerManager.CONSUMER_DELETED : "";
            consumers.remove(hosted, consumer, RaftView.NO_PEER, status);
        }
        if (isStreamDeleted && hosted.node.isLeader()) {
            publishAdvisory(hosted, Advisory.ActionType.DELETE);
        }
        if (isStreamDeleted) {
            sourceManager.removeSourcingConsumers(hosted.assignment);
        }
        sourceManager.stop(hosted);
        hosted.node.stop();
        leaveGroup(hosted.node.memberOrNull(), preferred);
        server.disk().streams().remove(ServerDisk.key(account, stream));
        server.usageChanged();
    }

    void leaveGroup(@Nullable RaftMember member, int preferred) {
        if (member != null) {
            if (member.view().isLeader()) {
                member.stepDown(preferred, server.onlineServers());
            }
            member.delete();
        }
    }

    /** Closes a leader's node without a leadership transfer if the transfer loses the race. */
    void stopIfRaceLost(ShutdownRace race, @Nullable RaftMember member) {
        if (member != null && member.view().isLeader() && !race.transferSucceeds(server.env(), member)) {
            member.stop();
        }
    }

    /** Runs an action after the time that a new leader needs to set up its subscriptions. */
    void afterLeaderStartup(Runnable action) {
        server.env().scheduler().schedule(LEADER_STARTUP_DELAY, action);
    }

    /** Drops all in-memory replicas. Their files are kept. */
    void clear() {
        restores().stop();
        streams.clear();
    }

    // ---- callbacks from replicas

    List<PeerInfo> members(@Nullable RaftMember member) {
        return member == null ? List.of() : server.infos().clusters().members(member.view());
    }

    /**
     * Makes a replica leave its group and recreates it from its assignment, unless it has been replaced in the
     * meantime.
     */
    void reset(HostedStream hosted, boolean dropMessages) {
        StreamAssignment assignment = hosted.assignment;
        if (stream(assignment.account(), assignment.name()) != hosted) {
            return;
        }
        List<ConsumerAssignment> consumerAssignments = new ArrayList<>();
        for (HostedConsumer consumer : List.copyOf(hosted.consumers.values())) {
            consumerAssignments.add(consumer.assignment);
            consumer.node.stop("");
            leaveGroup(consumer.node.memberOrNull(), RaftView.NO_PEER);
        }
        streams.remove(assignment.account(), assignment.name());
        sourceManager.stop(hosted);
        hosted.node.stop();
        leaveGroup(hosted.node.memberOrNull(), RaftView.NO_PEER);
        if (dropMessages) {
            server.disk().streams().remove(ServerDisk.key(assignment.account(), assignment.name()));
        }
        create(assignment, true);
        for (ConsumerAssignment consumer : consumerAssignments) {
            consumers.assign(consumer, true);
        }
    }

    /**
     * Handles a Raft node that closed itself because it was removed from its group or cannot write.
     *
     * @param stream name of the node's stream, or empty for any other node
     */
    public void onMemberClosed(String stream) {
        if (server.disk().isFull()) {
            server.outOfSpace(stream);
        }
    }
}
