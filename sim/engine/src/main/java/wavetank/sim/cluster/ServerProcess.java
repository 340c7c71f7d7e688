package wavetank.sim.cluster;

import java.util.List;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.backup.BackupFormat;
import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.node.RaftNode;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.env.ServerRuntime;
import wavetank.core.server.env.SystemMessage;
import wavetank.sim.backup.BackupArchive;
import wavetank.sim.cluster.client.SourceTrafficPublisher;
import wavetank.sim.cluster.host.CrashPoints;
import wavetank.sim.cluster.host.ServiceTimes;
import wavetank.sim.cluster.raft.GroupMember;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.RaftEffectHandler;
import wavetank.sim.cluster.raft.SimGroup;
import wavetank.sim.json.AdvisoryJson;
import wavetank.sim.json.ResponseWriter;
import wavetank.sim.loop.EventLoop;

/**
 * One incarnation of a server process, and the runtime that its {@link JetStreamServer} sees. Tasks that it schedules
 * are dropped when it ends.
 */
final class ServerProcess implements ServerRuntime {
    private final SimCluster cluster;
    private final SimServer host;
    private final int incarnation;
    private final MultiRaftRuntime runtime;
    private final RandomSource random;
    private final RaftTimings timings;
    private JetStreamServer server;
    private final long startedAt;
    private final ConnectionRegistry sockets;
    private final SourceTrafficPublisher sourceTraffic;
    private boolean connected;

    /** Whether the loops of its Raft nodes have started. */
    private boolean raftStarted;

    @SuppressWarnings("NullAway.Init") // the server is set by run(), which is called first
    ServerProcess(
            SimCluster cluster, SimServer host, MultiRaftRuntime runtime, RandomSource random, RaftTimings timings) {
        this.cluster = cluster;
        this.host = host;
        this.incarnation = host.nextIncarnation();
        this.runtime = runtime;
        this.random = random;
        this.timings = timings;
        this.startedAt = runtime.now();
        this.sockets = new ConnectionRegistry(cluster, host);
        this.sourceTraffic = new SourceTrafficPublisher(cluster, host.index());
    }

    void run(JetStreamServer newServer) {
        server = newServer;
        host.onProcessStarted(this);
        if (cluster.servers().size() == 1) {
            schedule(ServiceTimes.BOOT, this::startRaftNodes);
        }
        server.start();
    }

    JetStreamServer server() {
        return server;
    }

    boolean isAlive() {
        return host.incarnation() == incarnation && host.isRunning();
    }

    /** Handles a new route. The first route starts the Raft nodes. */
    void onRouteConnected(SimServer other) {
        sockets.onRouteConnected(other);
        if (!connected) {
            connected = true;
            long waited = Math.max(0, now() - startedAt - ServiceTimes.BOOT);
            long sinceLastPoll = waited % ServiceTimes.ROUTING_POLL;
            schedule(sinceLastPoll == 0 ? 0 : ServiceTimes.ROUTING_POLL - sinceLastPoll, this::startRaftNodes);
        }
        server.routeUp(other.index(), other.cluster());
    }

    void onRouteDisconnected(SimServer other) {
        server.routeDown(other.index());
        cluster.interestTable(host.index()).onRouteChange();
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
        cluster.loop().at(now() + micros, () -> whenAwake(task));
    }

    /** Runs a task in this process: now, after it resumes, or never if it has ended. */
    void whenAwake(Runnable task) {
        if (!isAlive()) {
            return;
        }
        if (host.isPaused()) {
            host.addToBacklog(EventLoop.task(() -> whenAwake(task)));
        } else {
            CrashPoints.runCrashable(task);
        }
    }

    // ---- messaging

    @Override
    public RaftProfile profile() {
        return host.profile();
    }

    @Override
    public void broadcast(SystemMessage message) {
        for (SimServer other : cluster.servers()) {
            if (other != host) {
                send(other.index(), message);
            }
        }
    }

    @Override
    public void send(int to, SystemMessage message) {
        cluster.serverTransport().sendSystem(host.index(), to, message);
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
        if (runtime.crashPoints().isCrashing(host.index())) {
            return;
        }
        if (response instanceof ApiResponse.PubAck ack && runtime.isObserved()) {
            runtime.observer().onPubAckSent(now(), host.index(), cluster.accountOf(to), to, ack);
        } else if (isMessageLookupResult(response) && runtime.isObserved()) {
            runtime.observer().onMessageLookup(now(), host.index(), to);
        }
        cluster.reply(host.index(), to, response);
    }

    @Override
    public boolean deliver(Inbox to, Delivery delivery) {
        if (runtime.isObserved() && delivery.consumer().isEmpty()) {
            runtime.observer().onMessageLookup(now(), host.index(), to);
        } else if (runtime.isObserved()) {
            runtime.observer().onDeliverySent(now(), host.index(), cluster.accountOf(to), delivery);
        }
        return cluster.deliver(host.index(), to, delivery);
    }

    private static boolean isMessageLookupResult(ApiResponse response) {
        return response instanceof ApiResponse.StoredMessage
                || response instanceof ApiResponse.Failed failed
                        && failed.error().equals(ApiErrors.NO_MESSAGE_FOUND);
    }

    @Override
    public Inbox inbox(String account, String subject) {
        return cluster.inbox(host.index(), account, subject);
    }

    @Override
    public boolean hasExactInterest(Interest interest) {
        return cluster.hasExactInterest(host.index(), interest);
    }

    @Override
    public void onInterestChanged(String account, List<String> subjects) {
        cluster.onStreamInterestChange(host.index(), account, subjects);
    }

    @Override
    public void addInterestListener(Interest interest, Runnable callback) {
        cluster.interestTable(host.index()).watch(interest, callback);
    }

    @Override
    public void removeInterestListener(Interest interest, Runnable callback) {
        cluster.interestTable(host.index()).unwatch(interest, callback);
    }

    @Override
    public BackupFormat backupFormat() {
        return new BackupArchive();
    }

    @Override
    public ConnectionRegistry sockets() {
        return sockets;
    }

    @Override
    public boolean hasGateways() {
        String own = host.spec().cluster();
        return cluster.servers().stream()
                .anyMatch(other -> !other.spec().cluster().equals(own));
    }

    @Override
    public boolean isConnected(Inbox to) {
        return cluster.isConnected(host.index(), to);
    }

    @Override
    public boolean hasInterest(String account, String subject) {
        return cluster.hasInterest(host.index(), account, subject);
    }

    @Override
    public void publish(String account, Advisory.Event notice) {
        cluster.publish(host.index(), account, notice.advisory().subject(), AdvisoryJson.write(notice));
    }

    @Override
    public void publish(String account, String subject, Headers headers, Payload payload) {
        cluster.publish(host.index(), account, subject, headers, payload);
    }

    @Override
    public void publish(String account, String subject, ApiResponse report) {
        cluster.publish(host.index(), account, subject, ResponseWriter.write(report));
    }

    @Override
    public void log(LogLevel level, String line) {
        runtime.observer().onLog(now(), host.name(), level, line);
    }

    // ---- Raft

    @Override
    public RaftMember startMember(MemberConfig start, StateMachine stateMachine) {
        SimGroup group = runtime.getOrCreateGroup(start.group());
        RaftStorage storage = host.storage(start.group());
        boolean isNew = storage == null;
        if (storage == null) {
            storage = RaftStorage.bootstrap(start.bootstrapPeers(), start.bootstrapSize());
            host.putStorage(now(), start.group(), storage, start.file());
        } else {
            storage.rewriteUnreadablePeers(start.bootstrapPeers(), start.bootstrapSize());
        }
        RaftOptions options = new RaftOptions(
                group.id, host.index(), host.profile(), timings, start.recovering(), start.scaleUp(), start.observer());
        RaftNode node = new RaftNode(options, storage, random);
        GroupMember member = new GroupMember(group, host, node, stateMachine);
        assert group.member(host.index()) == null : member + " runs already";
        runtime.add(member);
        RaftEffectHandler sink = runtime.sink();
        sink.setMember(member);
        node.start(now(), sink);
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
        return host.memberCount();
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
