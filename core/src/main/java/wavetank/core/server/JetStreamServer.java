package wavetank.core.server;

import java.util.List;
import java.util.SortedMap;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.stream.Storage;
import wavetank.core.consumer.Acknowledgment;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.WallClock;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.PeerRemover;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.AdvisoryPublisher;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.env.ApiCounters;
import wavetank.core.server.env.ClusterInfoFactory;
import wavetank.core.server.env.NodeRegistry;
import wavetank.core.server.env.PlacementOverride;
import wavetank.core.server.env.ServerDirectory;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerRuntime;
import wavetank.core.server.env.ServerSockets;
import wavetank.core.server.env.ServerSpec;
import wavetank.core.server.env.StatszScheduler;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.server.env.TransferSubjects;
import wavetank.core.server.handler.ApiContext;
import wavetank.core.server.handler.ApiDispatcher;
import wavetank.core.server.handler.BackupApi;
import wavetank.core.server.handler.ConsumerApi;
import wavetank.core.server.handler.InfoGatherer;
import wavetank.core.server.handler.StreamApi;
import wavetank.core.server.handler.SystemApi;
import wavetank.core.server.meta.LeaderClusterView;
import wavetank.core.server.meta.MetaController;
import wavetank.core.server.monitor.ConnectionEvents;
import wavetank.core.server.monitor.GatewaySelector;
import wavetank.core.server.monitor.MonitorService;
import wavetank.core.server.monitor.ServerReporter;
import wavetank.core.server.replica.AccountUsageTracker;
import wavetank.core.server.replica.AssetInfoFactory;
import wavetank.core.server.replica.HostedConsumer;
import wavetank.core.server.replica.RestoreManager;
import wavetank.core.server.replica.StreamManager;
import wavetank.core.source.SourceMessage;
import wavetank.core.stream.PublishRequest;

/**
 * One simulated nats-server process. It wires the server's components together and routes incoming messages to them;
 * all output goes through its {@link ServerRuntime}. A restart creates a new instance over the same {@link ServerDisk}.
 */
public final class JetStreamServer implements StreamManager.ReplicaHost {
    private final ServerSpec spec;
    private final ServerRuntime runtime;
    private final ServerDisk disk;
    private final AdvisoryPublisher advisories;
    private final ServerContext env;
    private final NodeRegistry nodes;
    private final AssetInfoFactory infos;
    private final StreamManager streamManager;
    private final MetaController meta;
    private final LeaderClusterView clusterView;
    private final ApiContext api;
    private final ApiDispatcher dispatcher;
    private final ConsumerApi consumers;
    private final PeerRemover remover;
    private final InfoGatherer gatherer;
    private final ServerReporter reporter;
    private final MonitorService monitor;
    private final AccountUsageTracker usage;
    private final ConnectionEvents connections;
    private final StatszScheduler statsz;
    private final TransferSubjects transferSubjects = new TransferSubjects();
    private final RestoreManager restores;

    public JetStreamServer(
            ServerSpec spec,
            ServerDirectory directory,
            SortedMap<String, AccountConfig> accounts,
            ServerDisk disk,
            WallClock clock,
            RandomSource random,
            ServerRuntime runtime) {
        this.spec = spec;
        this.runtime = runtime;
        this.disk = disk;
        this.advisories = new AdvisoryPublisher(spec, runtime, clock, random);
        this.env = new ServerContext(spec.index(), runtime, clock, random, advisories.auditingOutbox());
        this.nodes = new NodeRegistry(directory);
        MetaState state = new MetaState();
        this.infos =
                new AssetInfoFactory(spec.release(), env, state, new ClusterInfoFactory(spec, env, nodes, directory));
        this.streamManager = new StreamManager(this);
        this.meta = new MetaController(this, spec, directory, nodes, state, streamManager);
        ApiCounters counters = new ApiCounters(spec.release().apiLevel, this::usageChanged);
        this.usage = new AccountUsageTracker(env, runtime, streamManager, counters);
        this.clusterView = new LeaderClusterView(spec, env, nodes, meta, streamManager);
        this.api = new ApiContext(
                spec, env, runtime, nodes, directory, accounts, streamManager, meta, clusterView, infos, counters);
        this.reporter = new ServerReporter(api, usage);
        this.monitor = new MonitorService(api, reporter);
        this.connections = new ConnectionEvents(api, advisories, reporter);
        this.gatherer = new InfoGatherer(api);
        this.remover = new PeerRemover(clusterView);
        StreamApi streams = new StreamApi(api, remover, gatherer);
        this.consumers = new ConsumerApi(api, gatherer, streams);
        this.restores = new RestoreManager(api, advisories, this, transferSubjects);
        this.dispatcher = new ApiDispatcher(
                api,
                streams,
                consumers,
                new SystemApi(api, reporter, monitor),
                connections,
                new BackupApi(api, advisories, transferSubjects),
                restores);
        this.statsz = new StatszScheduler(env, this::sendStatsz);
    }

    // ---- lifecycle

    /** Starts the server: joins the meta group, recovering its state from disk, and starts sending STATSZ reports. */
    public void start() {
        api.startedAt = env.now();
        nodes.updateSelf(spec, reporter.config(false), null, env.now());
        streamManager.connect(meta, restores);
        meta.start(remover);
        statsz.start();
        env.scheduler().schedule(NodeRegistry.SWEEP_PERIOD, this::sweep);
    }

    private void sweep() {
        nodes.markOrphansOffline(spec.index(), env.now());
        env.scheduler().schedule(NodeRegistry.SWEEP_PERIOD, this::sweep);
    }

    /** Handles a new connection to another server, which belongs to {@code cluster}. */
    public void routeUp(int peer, String cluster) {
        nodes.setConnected(peer, true);
        if (cluster.equals(spec.cluster())) {
            nodes.onRouteUp(peer, cluster, env.now());
        }
        statsz.sendSoon();
        usage.onChanged();
    }

    /** Handles a lost connection to another server. The server's node info is kept. */
    public void routeDown(int peer) {
        nodes.setConnected(peer, false);
        streamManager.sources().onPeerDisconnected(peer);
    }

    /**
     * Shuts down gracefully: transfers leaderships, notifies the other servers and stops JetStream. The process may
     * exit afterwards.
     */
    public void shutDown() {
        streamManager.shutdown().terminatePullRequests();
        transferLeaderships();
        publishLeavingAdvisory(false);
        runtime.broadcast(new SystemMessage.Shutdown(spec.id()));
        stopJetStream();
    }

    /**
     * Enters lame-duck mode: notifies the other servers and transfers leaderships.
     *
     * @return whether this server led any group; if so, the caller should wait a second before
     *     {@link #stopJetStream}
     */
    public boolean enterLameDuckMode() {
        publishLeavingAdvisory(true);
        runtime.broadcast(new SystemMessage.LameDuck(spec.id()));
        return transferLeaderships();
    }

    private void publishLeavingAdvisory(boolean lameDuck) {
        if (runtime.hasInterest(
                AdvisoryPublisher.SYSTEM_ACCOUNT, Advisory.ServerShutdown.subject(spec.id(), lameDuck))) {
            advisories.publish(
                    AdvisoryPublisher.SYSTEM_ACCOUNT, new Advisory.ServerShutdown(reporter.serverInfo(), lameDuck));
        }
    }

    private boolean transferLeaderships() {
        api.stopping = true;
        statsz.stop();
        boolean wasMetaLeader = meta.transferLeadership(clusterView.preferredLeader());
        boolean wasAssetLeader = streamManager.shutdown().transferLeaderships();
        return wasMetaLeader || wasAssetLeader;
    }

    /** Stops all Raft nodes and replicas. Their files are kept. */
    public void stopJetStream() {
        statsz.stop();
        streamManager.shutdown().stop();
        meta.stop();
    }

    // ---- incoming messages

    public void onSystemMessage(int from, SystemMessage message) {
        if (message instanceof SystemMessage.Statsz report) {
            onStatsz(from, report);
        } else if (message instanceof SystemMessage.StatszPing) {
            statsz.sendNow();
        } else if (message instanceof SystemMessage.Shutdown notice) {
            nodes.onShutdown(from, notice.id());
        } else if (message instanceof SystemMessage.LameDuck notice) {
            nodes.onShutdown(from, notice.id());
        } else if (message instanceof SystemMessage.AssignmentFailed failed) {
            onAssignmentFailed(failed);
        } else if (message instanceof SystemMessage.InfoQuery query) {
            gatherer.respond(query, response -> runtime.send(from, response));
        } else if (message instanceof SystemMessage.InfoResponse response) {
            gatherer.onResponse(response);
        } else if (message instanceof SystemMessage.Catchup sync) {
            streamManager.onCatchupMessage(from, sync.account(), sync.stream(), sync.message());
        } else if (message instanceof SystemMessage.Source source) {
            if (source.message() instanceof SourceMessage.CreateConsumer request) {
                consumers.createSourcingConsumer(source.account(), source.stream(), request.durable());
            }
            streamManager.sources().onMessage(from, source);
        } else if (message instanceof SystemMessage.AccountUsage usageReport) {
            usage.onRemoteUsage(from, usageReport);
        } else {
            throw new AssertionError(message);
        }
    }

    private void onStatsz(int from, SystemMessage.Statsz report) {
        if (nodes.onStatsz(from, report, env.now())) {
            statsz.sendSoon();
        }
    }

    private void onAssignmentFailed(SystemMessage.AssignmentFailed failed) {
        if (meta.isLeader() && meta.onAssignmentRejected(failed)) {
            String asset = failed.consumer().isEmpty() ? "stream" : "consumer";
            String type = asset + (failed.update() ? "_update_response" : "_create_response");
            api.respond(failed.account(), failed.reply(), new ApiResponse.Failed(type, failed.error(), null));
        }
    }

    /** Publishes the events for a new client connection. */
    public void clientConnected(ClientInfo client) {
        connections.onConnected(client);
    }

    /**
     * Publishes the events for a closed client connection.
     *
     * @param sent traffic from this server to the client
     * @param received traffic from the client to this server
     */
    public void clientDisconnected(ClientInfo client, DataStats sent, DataStats received, String reason) {
        connections.onDisconnected(client, sent, received, reason);
    }

    /** Handles a {@code $JS.API} or {@code $SYS.REQ} request. A stopping server ignores it. */
    public void onApiRequest(ApiCall call) {
        if (!api.stopping) {
            dispatcher.dispatch(call);
        }
    }

    /** Returns whether this server subscribes to the {@code $SYS.REQ} subject. */
    public boolean hasService(String subject) {
        return dispatcher.hasService(subject);
    }

    /** Returns whether a stream led by this server captures the subject. */
    public boolean hasInterest(String account, String subject) {
        return streamManager.hasInterest(account, subject);
    }

    /** Returns whether a stream led by this server has exactly this subject in its configuration. */
    public boolean hasLiteralInterest(String account, String subject) {
        return streamManager.hasLiteralInterest(account, subject);
    }

    /** Returns whether this server leads the consumer. Only the leader receives pull requests and acknowledgments. */
    public boolean leadsConsumer(String account, String stream, String consumer) {
        HostedConsumer hosted = streamManager.consumer(account, stream, consumer);
        return hosted != null && hosted.node.isLeader();
    }

    /** Returns whether this server leads the consumer and subscribes to its acknowledgments. */
    public boolean acceptsAcks(String account, String stream, String consumer) {
        HostedConsumer hosted = streamManager.consumer(account, stream, consumer);
        return hosted != null && hosted.node.acceptsAcks();
    }

    /** Returns whether a replica on this server serves direct gets for the stream. */
    public boolean servesDirectGets(String account, String stream) {
        return streamManager.directGets().isServed(account, stream);
    }

    /**
     * Passes a message to the local stream leader, if any, that captures {@code target}.
     *
     * @param target the routing subject, which differs from the message's own subject for a consumer delivery
     */
    public void onPublish(String account, String target, PublishRequest publish) {
        streamManager.publish(account, target, publish);
    }

    /** Returns whether a backup or restore on this server subscribes to the subject. */
    public boolean hasTransferInterest(String account, String subject) {
        return transferSubjects.find(account, subject) != null;
    }

    public void onTransfer(String account, String subject, Payload payload, Inbox reply) {
        TransferSubjects.TransferHandler receiver = transferSubjects.find(account, subject);
        if (receiver != null) {
            receiver.onMessage(payload, reply);
        }
    }

    /** Passes a client's acknowledgment to the local consumer replica, if any. */
    public void onAck(String account, String stream, String consumer, Acknowledgment ack, Inbox reply) {
        HostedConsumer hosted = streamManager.consumer(account, stream, consumer);
        if (hosted != null) {
            hosted.node.onAck(ack, reply);
        }
    }

    /** Passes a client's flow-control response, sent to {@code subject}, to the local consumer replica, if any. */
    public void onFlowControl(String account, String stream, String consumer, String subject, Headers headers) {
        HostedConsumer hosted = streamManager.consumer(account, stream, consumer);
        if (hosted != null) {
            hosted.node.onFlowControl(subject, headers);
        }
    }

    private void sendStatsz() {
        boolean enabled = meta.memberOrNull() != null;
        SystemMessage.Statsz report = new SystemMessage.Statsz(
                spec.name(),
                spec.id(),
                spec.cluster(),
                spec.tags(),
                enabled ? reporter.config(false) : null,
                enabled ? reporter.usage() : null);
        nodes.updateSelf(spec, reporter.config(false), reporter.usage(), env.now());
        runtime.broadcast(report);
        String subject = "$SYS.SERVER." + spec.id() + ".STATSZ";
        if (runtime.hasInterest(AdvisoryPublisher.SYSTEM_ACCOUNT, subject)) {
            runtime.publish(
                    AdvisoryPublisher.SYSTEM_ACCOUNT,
                    subject,
                    new ApiResponse.Statsz(reporter.serverInfo(), reporter.stats()));
        }
    }

    /** Overrides the random choices of this server's placement and step-down decisions until the next call. */
    public void setPlacementOverride(PlacementOverride override) {
        clusterView.setOverride(override);
    }

    // ---- services for its components

    @Override
    public ServerContext env() {
        return env;
    }

    public ServerSpec spec() {
        return spec;
    }

    @Override
    public ServerRuntime world() {
        return runtime;
    }

    @Override
    public ServerDisk disk() {
        return disk;
    }

    @Override
    public AssetInfoFactory infos() {
        return infos;
    }

    @Override
    public AdvisoryPublisher advisories() {
        return advisories;
    }

    @Override
    public void respond(String account, Inbox to, ApiResponse response) {
        if (!to.isNone()) {
            api.respond(account, to, response);
        }
    }

    @Override
    public void countResponse(String account) {
        api.counters.record(account, false);
    }

    @Override
    public boolean isAccountFull(String account, Storage storage, long bytes) {
        long limit = api.limits(account).max(storage);
        return limit >= 0 && usage.accountBytes(account, storage) + bytes > limit;
    }

    @Override
    public long limit(Storage storage) {
        return storage == Storage.FILE ? spec.maxStorage() : spec.maxMemory();
    }

    @Override
    public void yieldMetaLeadership() {
        meta.yieldLeadership();
    }

    @Override
    public boolean isClustered() {
        return spec.isClustered();
    }

    @Override
    public int maxHaAssets() {
        return spec.maxHaAssets();
    }

    @Override
    public void assignmentFailed(StreamAssignment assignment, ApiError error) {
        reportToMetaLeader(new SystemMessage.AssignmentFailed(
                assignment.account(), assignment.name(), "", error, false, assignment.reply()));
    }

    @Override
    public void assignmentFailed(ConsumerAssignment assignment, ApiError error) {
        reportToMetaLeader(new SystemMessage.AssignmentFailed(
                assignment.account(), assignment.stream(), assignment.name(), error, false, assignment.reply()));
    }

    private void reportToMetaLeader(SystemMessage.AssignmentFailed failed) {
        if (meta.isLeader()) {
            env.scheduler().schedule(0, () -> onAssignmentFailed(failed));
        } else {
            runtime.broadcast(failed);
        }
    }

    @Override
    public void outOfSpace(String stream) {
        env.scheduler().schedule(0, () -> meta.outOfSpace(stream));
    }

    @Override
    public void usageChanged() {
        usage.onChanged();
    }

    /** Sends a STATSZ report early, so that the meta leader sees the new reservation. */
    @Override
    public void reservationChanged() {
        if (spec.isClustered()) {
            statsz.sendSoon();
        }
    }

    @Override
    public long onlineServers() {
        return nodes.online();
    }

    public MonitorService monitor() {
        return monitor;
    }

    // ---- inspection by the simulator

    /** Returns the sender block for a system message, and advances its sequence number. */
    public ServerInfo nextServerInfo() {
        return reporter.serverInfo();
    }

    /** Returns the targets of this server's outbound gateway connections, one per remote cluster. */
    public List<Integer> gateways() {
        return new GatewaySelector(api)
                .outbound().stream().map(ServerSockets.Peer::index).toList();
    }

    /** Returns a read-only view of this server's internal state. */
    public ServerInspector inspector() {
        return new ServerInspector(api);
    }
}
