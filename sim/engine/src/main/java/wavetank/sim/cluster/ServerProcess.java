package wavetank.sim.cluster;

import java.util.List;
import java.util.function.Consumer;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.backup.BackupFormat;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.env.ServerRuntime;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.schedule.CronEvaluator;
import wavetank.core.stream.store.StoredMessage;
import wavetank.sim.backup.BackupArchive;
import wavetank.sim.cluster.client.ConnectionRegistry;
import wavetank.sim.cluster.client.SourceTrafficPublisher;
import wavetank.sim.cluster.client.SubjectRouter;
import wavetank.sim.cluster.cron.CronUtilsEvaluator;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.host.ServiceTimes;
import wavetank.sim.cluster.raft.GroupMember;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.SimGroup;
import wavetank.sim.cluster.transport.ServerTransport;
import wavetank.sim.json.AdvisoryJson;
import wavetank.sim.json.ResponseWriter;

/**
 * One incarnation of a server process, from start to exit. It provides the runtime services that its
 * {@link JetStreamServer} uses. Scheduled tasks are dropped when the process ends.
 */
final class ServerProcess implements ServerRuntime {
    private final ServerTransport transport;
    private final SubjectRouter router;
    private final SimServer host;
    private final int incarnation;
    private final MultiRaftRuntime runtime;
    private final RaftTimings timings;
    private JetStreamServer server;
    private final long startedAt;
    private final ConnectionRegistry sockets;
    private final SourceTrafficPublisher sourceTraffic;
    private boolean hasHadRoute;

    /** Whether this process has started running its Raft nodes. */
    private boolean raftStarted;

    /** Creates the process of the host's current incarnation. */
    @SuppressWarnings("NullAway.Init") // the server is set by run(), which is called first
    ServerProcess(
            SimServer host,
            MultiRaftRuntime runtime,
            ServerTransport transport,
            SubjectRouter router,
            ConnectionRegistry sockets,
            RaftTimings timings) {
        this.host = host;
        this.incarnation = host.incarnation();
        this.runtime = runtime;
        this.transport = transport;
        this.router = router;
        this.sockets = sockets;
        this.timings = timings;
        this.startedAt = runtime.now();
        this.sourceTraffic = new SourceTrafficPublisher(router.interestTable(host.index()));
    }

    /**
     * Runs an action in the host's process. The action is deferred while the process is paused, and dropped if no
     * process is running.
     */
    static void runOn(SimServer host, Consumer<ServerProcess> action) {
        JetStreamServer running = host.serverOrNull();
        if (running != null) {
            host.runInProcess(() -> action.accept((ServerProcess) running.runtime()));
        }
    }

    void run(JetStreamServer newServer) {
        server = newServer;
        host.attach(server);
        if (transport.hosts().size() == 1) {
            schedule(ServiceTimes.BOOT, this::startRaftNodes);
        }
        server.start();
    }

    /** Handles a new route. The first route starts the Raft nodes. */
    void onRouteConnected(SimServer other) {
        sockets.onRouteConnected(other);
        if (!hasHadRoute) {
            hasHadRoute = true;
            long waited = Math.max(0, now() - startedAt - ServiceTimes.BOOT);
            long sinceLastPoll = waited % ServiceTimes.ROUTING_POLL;
            schedule(sinceLastPoll == 0 ? 0 : ServiceTimes.ROUTING_POLL - sinceLastPoll, this::startRaftNodes);
        }
        server.onPeerConnected(other.index(), other.cluster());
    }

    void onRouteDisconnected(SimServer other) {
        server.onPeerDisconnected(other.index());
        router.interestTable(host.index()).onRouteChange();
    }

    private void startRaftNodes() {
        raftStarted = true;
        for (GroupMember member : runtime.membersOf(host.index())) {
            if (member.hasFiles()) {
                member.startRunning();
            }
        }
    }

    // ---- time

    @Override
    public long now() {
        return runtime.now();
    }

    @Override
    public void schedule(long micros, Runnable task) {
        runtime.loop().at(now() + micros, () -> host.runInProcess(incarnation, task));
    }

    // ---- messaging

    @Override
    public RaftProfile profile() {
        return host.profile();
    }

    @Override
    public void broadcast(SystemMessage message) {
        for (Host other : transport.hosts()) {
            if (other != host) {
                send(other.index(), message);
            }
        }
    }

    @Override
    public void send(int to, SystemMessage message) {
        transport.sendSystem(host.index(), to, message);
    }

    @Override
    public void onSourceConsumerRequested(String account, ApiRequest.ConsumerCreate request) {
        sourceTraffic.publishConsumerCreate(account, request);
    }

    @Override
    public void onSourceDelivery(String account, String deliverSubject, Delivery delivery) {
        sourceTraffic.publishDelivery(account, deliverSubject, delivery);
    }

    @Override
    public void reply(Inbox to, ApiResponse response) {
        router.respond(host.index(), to, response);
    }

    @Override
    public boolean deliver(Inbox to, Delivery delivery) {
        return router.deliver(host.index(), to, delivery);
    }

    @Override
    public Inbox inbox(String account, String subject) {
        return router.subjectInbox(host.index(), account, subject);
    }

    @Override
    public boolean hasExactInterest(Interest interest) {
        return router.hasExactInterest(host.index(), interest);
    }

    @Override
    public void subscribeStream(String account, List<String> subjects) {
        router.subscribeStream(host.index(), account, subjects);
    }

    @Override
    public void unsubscribeStream(String account, List<String> subjects) {
        router.unsubscribeStream(host.index(), account, subjects);
    }

    @Override
    public void addInterestListener(Interest interest, Runnable callback) {
        router.interestTable(host.index()).watch(interest, callback);
    }

    @Override
    public void removeInterestListener(Interest interest, Runnable callback) {
        router.interestTable(host.index()).unwatch(interest, callback);
    }

    @Override
    public BackupFormat backupFormat() {
        return new BackupArchive();
    }

    @Override
    public CronEvaluator cronEvaluator() {
        return new CronUtilsEvaluator();
    }

    @Override
    public ConnectionRegistry sockets() {
        return sockets;
    }

    @Override
    public boolean hasGateways() {
        return transport.hosts().stream().anyMatch(other -> !other.cluster().equals(host.cluster()));
    }

    @Override
    public boolean isConnected(Inbox to) {
        return router.isConnected(host.index(), to);
    }

    @Override
    public boolean hasInterest(String account, String subject) {
        return router.hasInterest(host.index(), account, subject);
    }

    @Override
    public boolean observesAdvisories() {
        return runtime.observer().observesAdvisories();
    }

    @Override
    public void observe(String account, Advisory advisory) {
        runtime.observer().onAdvisory(now(), account, advisory);
    }

    @Override
    public void publish(String account, Advisory.Event event) {
        publish(account, event.advisory().subject(), Headers.NONE, AdvisoryJson.write(event));
    }

    @Override
    public void publish(String account, String subject, Headers headers, Payload payload) {
        router.publish(host.index(), account, subject, headers, payload);
    }

    @Override
    public void publish(String account, String subject, ApiResponse report) {
        publish(account, subject, Headers.NONE, ResponseWriter.write(report));
    }

    @Override
    public void log(LogLevel level, String line) {
        runtime.observer().onLog(now(), host.name(), level, line);
    }

    @Override
    public void onMessageDiscarded(StreamNode replica, StoredMessage message) {
        runtime.observer().onMessageDiscarded(replica, message);
    }

    @Override
    public void onStreamRestored(StreamNode replica) {
        runtime.observer().onStreamRestored(now(), replica);
    }

    // ---- Raft

    @Override
    public RaftMember startMember(MemberConfig config, StateMachine stateMachine) {
        SimGroup group = runtime.getOrCreateGroup(config.group());
        RaftStorage storage = host.storage(config.group());
        boolean isNew = storage == null;
        if (storage == null) {
            storage = RaftStorage.bootstrap(config.bootstrapPeers(), config.bootstrapSize());
            host.putStorage(now(), config.group(), storage, config.fileBacked());
        } else {
            storage.rewriteUnreadablePeers(config.bootstrapPeers(), config.bootstrapSize());
        }
        RaftOptions options = new RaftOptions(
                group.id,
                host.index(),
                host.profile(),
                timings,
                config.recovering(),
                config.scaleUp(),
                config.observer());
        GroupMember member = runtime.startMember(group, host, options, storage, stateMachine);
        if (isNew) {
            createFiles(member);
        } else if (raftStarted) {
            member.startRunning();
        }
        return member;
    }

    /** Simulates creating a new member's files. The member receives no messages until they exist. */
    private void createFiles(GroupMember member) {
        member.beginCreatingFiles();
        schedule(runtime.disk().syncTime(member) + ServiceTimes.CREATE_GROUP_FILES, () -> {
            member.endCreatingFiles();
            if (raftStarted) {
                member.startRunning();
            }
        });
    }

    @Override
    public int memberCount() {
        return host.raftNodeCount();
    }

    @Override
    public boolean hasStorage(String group) {
        return host.storage(group) != null;
    }

    @Override
    public void deleteStorage(String group) {
        host.deleteStorage(group);
    }
}
