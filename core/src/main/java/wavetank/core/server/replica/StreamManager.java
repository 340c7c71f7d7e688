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
 * The streams and consumers that one server holds replicas of: makes, changes and removes them as the meta group says, and answers those who asked
 * (NATS {@code processClusterCreateStream}, {@code processClusterUpdateStream} …; sections 9.1, 13 of the spec).
 */
public final class StreamManager {
    /** What the hosting needs of its server. */
    public interface ReplicaHost {
        ServerContext env();

        ServerRuntime world();

        ServerDisk disk();

        AssetInfoFactory infos();

        AdvisoryPublisher advisories();

        /** Answers a client and counts it. */
        void respond(String account, Inbox to, ApiResponse response);

        /** Counts a call that is answered in another way. */
        void countResponse(String account);

        /** What is stored has changed. */
        void usageChanged();

        /** Streams here may store more than before, or less. */
        void reservationChanged();

        /** Whether that account has no room for so many bytes more. */
        boolean isAccountFull(String account, Storage storage, long bytes);

        /** Bytes that JetStream may store here. */
        long limit(Storage storage);

        /** If the server leads the meta group, another one shall. */
        void yieldMetaLeadership();

        /** Whether it is one of a cluster. */
        boolean isClustered();

        /** RAFT nodes that may run here, 0 = any number. */
        int maxHaAssets();

        /** Tells the meta leader that this server could not create the stream. */
        void assignmentFailed(StreamAssignment assignment, ApiError error);

        /** Tells the meta leader that this server could not create the consumer. */
        void assignmentFailed(ConsumerAssignment assignment, ApiError error);

        long onlineServers();

        /** A RAFT node could not write because the disk is full: that of a stream, or, if the name is empty, another one. */
        void outOfSpace(String stream);
    }

    /** From the announcement of a leader to its first answer [measured: about 300 µs]. */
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

    /** Where entries go that a leader here wants in the meta group. */
    public void connect(MetaController layer, RestoreManager restoreManager) {
        meta = layer;
        restores = restoreManager;
        migration.connect(layer);
        sourceManager.connect(layer);
        consumers.connect(layer);
    }

    /** Alone with an asset, a server leads it as soon as it knows that it still is. */
    void whenMetaCurrent(Runnable action) {
        assert meta != null : self;
        meta.readBarrier().whenCurrent(action);
    }

    // ---- look-ups

    public @Nullable HostedStream stream(String account, String stream) {
        return streams.get(account, stream);
    }

    public @Nullable HostedConsumer consumer(String account, String stream, String consumer) {
        HostedStream hosted = stream(account, stream);
        return hosted == null ? null : hosted.consumers.get(consumer);
    }

    /** What JetStream may store here. */
    public StorageLimiter resources() {
        return resources;
    }

    /** All nodes here whose storage is of that kind. */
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

    /** How all of it ends. */
    public ReplicaShutdown shutdown() {
        return shutdown;
    }

    /** What becomes of the consumers of its streams. */
    public ConsumerManager consumers() {
        return consumers;
    }

    /** Who answers requests for messages besides leaders. */
    public DirectGetService directGets() {
        return direct;
    }

    /** Who copies its streams, and whom they copy. */
    public SourceManager sources() {
        return sourceManager;
    }

    /** All streams there are now, by account and name. */
    public List<HostedStream> streams() {
        return streams.all();
    }

    Collection<HostedStream> mirrorsOf(String account, String stream) {
        return streams.mirrorsOf(account, stream);
    }

    /** Bytes stored here, by account. */
    SortedMap<String, Long> bytes(Storage storage) {
        return storage == Storage.FILE && isAwaitingAssignments()
                ? server.disk().bytes()
                : streams.bytes(storage);
    }

    /** A process that has just started has restored what was on its disk, and does not know yet whether the meta group still wants it here (NATS {@code EnableJetStream}). */
    public boolean isAwaitingAssignments() {
        return meta != null && meta.isRecovering() && streams().isEmpty();
    }

    /** What it has restored. */
    public ServerDisk.DiskSummary diskSummary() {
        return server.disk().summary();
    }

    /** Bytes that the streams here may grow to, those without a limit apart. */
    public long reserved(Storage storage) {
        return streams.reserved(storage);
    }

    /** Whether a leader here takes what is published on that subject. */
    public boolean hasInterest(String account, String subject) {
        return streams.findLeader(account, subject) != null;
    }

    /** Whether a leader here listens on exactly that subject. */
    public boolean hasLiteralInterest(String account, String subject) {
        return streams.hasLiteralInterest(account, subject);
    }

    /** {@code target}: the subject that decides who gets it. */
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
     * The meta group assigns a stream to this server, or says again what it is.
     *
     * @param update whether the entry is an update (true) or an assignment
     * @param recovering whether it comes from the past: nobody waits for an answer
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

    /** NATS {@code createRaftGroup}: a server runs no more nodes than it may; the meta leader is told. */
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

    /** A new replica counts from now on. */
    void activate(HostedStream hosted) {
        retention.startPeriodicCheck(hosted);
        server.usageChanged();
    }

    /** A replica over what is on disk. {@code responded}: nobody waits to hear of it. */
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
            node.update(assignment.config()); // it was changed while the server was away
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

    /** NATS {@code setStreamAssignment}: a member that comes back knows the peers of its time, not those that were assigned since. */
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

    /** The stream is no more. */
    public void delete(String account, String stream) {
        remove(account, stream, RaftView.NO_PEER, true, consumer -> true);
    }

    /** The stream lives on other servers; {@code preferred}: who shall lead it instead. */
    public void release(String account, String stream, int preferred) {
        remove(account, stream, preferred, false, consumer -> !survivesElsewhere(consumer));
    }

    /** A durable goes where its stream goes, though its assignment may say so only later. */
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

    /** Closes a leader's node if it does not hand over in time. */
    void stopIfRaceLost(ShutdownRace race, @Nullable RaftMember member) {
        if (member != null && member.view().isLeader() && !race.transferSucceeds(server.env(), member)) {
            member.stop();
        }
    }

    /** What a new leader does first, subscribing and the like, takes it a moment. */
    void afterLeaderStartup(Runnable action) {
        server.env().scheduler().schedule(LEADER_STARTUP_DELAY, action);
    }

    /** Nothing is here any more but what is on disk. */
    void clear() {
        restores().stop();
        streams.clear();
    }

    // ---- what replicas ask for

    List<PeerInfo> members(@Nullable RaftMember member) {
        return member == null ? List.of() : server.infos().clusters().members(member.view());
    }

    /** A stream leaves its group and starts again from its assignment, if it is still the one. */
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

    /** A RAFT node has closed by itself: it was removed from its group, or cannot write. {@code stream}: whose it is, if it is a stream's. */
    public void onMemberClosed(String stream) {
        if (server.disk().isFull()) {
            server.outOfSpace(stream);
        }
    }
}
