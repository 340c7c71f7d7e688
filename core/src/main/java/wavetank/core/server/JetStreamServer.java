package wavetank.core.server;

import java.util.List;
import java.util.SortedMap;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.consumer.Acknowledgment;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.WallClock;
import wavetank.core.meta.NatsReassignmentPolicy;
import wavetank.core.meta.ReassignmentPolicy;
import wavetank.core.meta.TextbookReassignmentPolicy;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.AdvisoryPublisher;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.env.ApiResponder;
import wavetank.core.server.env.ClusterInfoFactory;
import wavetank.core.server.env.NodeRegistry;
import wavetank.core.server.env.PlacementOverride;
import wavetank.core.server.env.ServerDirectory;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerRuntime;
import wavetank.core.server.env.ServerServices;
import wavetank.core.server.env.ServerSockets;
import wavetank.core.server.env.ServerSpec;
import wavetank.core.server.env.StatszScheduler;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.server.env.TransferSubjects;
import wavetank.core.server.handler.ApiContext;
import wavetank.core.server.handler.ApiDispatcher;
import wavetank.core.server.handler.InfoGatherer;
import wavetank.core.server.meta.AssignmentFailureHandler;
import wavetank.core.server.meta.LeaderClusterView;
import wavetank.core.server.meta.MetaController;
import wavetank.core.server.meta.MetaGroup;
import wavetank.core.server.meta.MetaMembership;
import wavetank.core.server.monitor.ConnectionEvents;
import wavetank.core.server.monitor.GatewaySelector;
import wavetank.core.server.monitor.MonitorService;
import wavetank.core.server.monitor.ServerReporter;
import wavetank.core.server.monitor.ServerStatus;
import wavetank.core.server.replica.AccountUsageTracker;
import wavetank.core.server.replica.AssetInfoFactory;
import wavetank.core.server.replica.HostedConsumer;
import wavetank.core.server.replica.HostedStream;
import wavetank.core.server.replica.ReplicaRegistry;
import wavetank.core.server.replica.StreamManager;
import wavetank.core.source.SourceMessage;
import wavetank.core.stream.PublishRequest;

/**
 * One simulated nats-server process. It wires the server's components together and routes incoming messages to them;
 * all output goes through its {@link ServerRuntime}. A restart creates a new instance over the same {@link ServerDisk}.
 */
public final class JetStreamServer {
    private final ServerSpec spec;
    private final ServerRuntime runtime;
    private final ServerContext env;
    private final AdvisoryPublisher advisories;
    private final NodeRegistry nodes;
    private final TransferSubjects transferSubjects = new TransferSubjects();
    private final StatszScheduler statsz;
    private final String statszSubject;

    private final ReplicaRegistry replicas;
    private final AccountUsageTracker usage;
    private final StreamManager streamManager;

    private final MetaGroup meta;
    private final LeaderClusterView clusterView;
    private final MetaMembership membership;
    private final AssignmentFailureHandler failures;
    private final MetaController controller;

    private final ServerStatus status;
    private final ServerReporter reporter;
    private final MonitorService monitor;
    private final ConnectionEvents connections;

    private final InfoGatherer infoGatherer;
    private final ApiDispatcher dispatcher;
    private final ServerInspector inspector;

    /** Whether the server is shutting down or in lame-duck mode. */
    private boolean stopping;

    /**
     * Creates a server process. Call {@link #start} in the same event.
     *
     * @param accounts the configured accounts, by name
     */
    public JetStreamServer(
            ServerSpec spec,
            ServerDirectory directory,
            SortedMap<String, AccountConfig> accounts,
            ServerDisk disk,
            WallClock clock,
            RandomSource random,
            ServerRuntime runtime) {
        this.spec = spec;
        this.statszSubject = "$SYS.SERVER." + spec.id() + ".STATSZ";
        this.runtime = runtime;
        this.advisories = new AdvisoryPublisher(spec, runtime, clock, random);
        this.env = new ServerContext(spec.index(), runtime, clock, random, advisories.auditingOutbox());
        this.nodes = new NodeRegistry(directory);
        this.statsz = new StatszScheduler(env, this::sendStatsz);
        ApiResponder responder = new ApiResponder(env.outbox(), spec.release().apiLevel, this::onResponseCounted);
        ServerServices services = new ServerServices(
                spec, env, runtime, disk, directory, nodes, accounts, advisories, responder, transferSubjects);
        ReassignmentPolicy policy = runtime.profile().changesPeersOnlyThroughLog()
                ? new TextbookReassignmentPolicy()
                : new NatsReassignmentPolicy();

        // State shared by the other components.
        this.meta = new MetaGroup(env, nodes, policy);
        this.replicas = new ReplicaRegistry(runtime, this::onReservationChanged);
        this.usage = new AccountUsageTracker(services, replicas, meta);
        this.clusterView = new LeaderClusterView(spec, env, nodes, meta, replicas, this::isDraining);
        ClusterInfoFactory clusterInfoFactory = new ClusterInfoFactory(spec, env, nodes, directory);
        AssetInfoFactory assetInfoFactory = new AssetInfoFactory(spec.release(), env, meta.state(), clusterInfoFactory);

        // The components that change that state.
        this.failures = new AssignmentFailureHandler(services, meta);
        this.membership = new MetaMembership(services, meta, policy, clusterView);
        this.streamManager = new StreamManager(
                services,
                replicas,
                meta,
                policy,
                clusterView,
                assetInfoFactory,
                usage,
                failures,
                this::onRaftNodeClosed);
        this.controller = new MetaController(
                services, meta, policy, membership, failures, replicas, streamManager, clusterInfoFactory);

        // Monitoring and request handling.
        this.status =
                new ServerStatus(services, replicas, meta, controller.snapshots(), assetInfoFactory, () -> stopping);
        this.reporter = new ServerReporter(status, usage);
        this.monitor = new MonitorService(status, reporter);
        this.connections = new ConnectionEvents(services, status, reporter);
        ApiContext api = new ApiContext(services, replicas, meta, clusterView, assetInfoFactory);
        this.infoGatherer = new InfoGatherer(api);
        this.dispatcher = new ApiDispatcher(
                api, policy, membership, streamManager.directGets(), infoGatherer, reporter, monitor, connections);
        this.inspector = new ServerInspector(api, nodes, meta, clusterView, replicas, streamManager);
    }

    // // ---- callbacks that forward to components created later in the constructor

    private void onResponseCounted() {
        usage.onChanged();
    }

    /** Sends a STATSZ report early, so that the meta leader sees the change in this server's reserved storage. */
    private void onReservationChanged() {
        if (spec.isClustered()) {
            statsz.sendSoon();
        }
    }

    private boolean isDraining(int peer) {
        return membership.isDraining(peer);
    }

    private void onRaftNodeClosed(String stream) {
        controller.onNodeClosed(stream);
    }

    // ---- lifecycle

    /** Starts the server: joins the meta group, recovering its state from disk, and starts sending STATSZ reports. */
    public void start() {

        nodes.updateSelf(spec, reporter.config(false), null, env.now());
        controller.start();
        statsz.start();
        env.scheduler().schedule(NodeRegistry.OFFLINE_CHECK_INTERVAL, this::checkForUnresponsiveServers);
    }

    private void checkForUnresponsiveServers() {
        nodes.markUnresponsiveServersOffline(spec.index(), env.now());
        env.scheduler().schedule(NodeRegistry.OFFLINE_CHECK_INTERVAL, this::checkForUnresponsiveServers);
    }

    /** Handles a new connection to another server, which belongs to {@code cluster}. */
    public void onPeerConnected(int peer, String cluster) {
        nodes.setConnected(peer, true);
        if (cluster.equals(spec.cluster())) {
            nodes.onRouteUp(peer, cluster, env.now());
        }
        statsz.sendSoon();
        usage.onChanged();
    }

    /** Handles a lost connection to another server. That server's entry in the {@link NodeRegistry} is kept. */
    public void onPeerDisconnected(int peer) {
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
        publishShutdownAdvisory(false);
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
        publishShutdownAdvisory(true);
        runtime.broadcast(new SystemMessage.LameDuck(spec.id()));
        return transferLeaderships();
    }

    private void publishShutdownAdvisory(boolean lameDuck) {
        if (runtime.hasInterest(AccountConfig.SYSTEM_ACCOUNT, Advisory.ServerShutdown.subject(spec.id(), lameDuck))) {
            advisories.publish(
                    AccountConfig.SYSTEM_ACCOUNT, new Advisory.ServerShutdown(reporter.nextServerInfo(), lameDuck));
        }
    }

    private boolean transferLeaderships() {
        stopping = true;
        statsz.stop();
        boolean wasMetaLeader = meta.transferLeadership(clusterView.preferredLeader());
        boolean wasAssetLeader = streamManager.shutdown().transferLeaderships();
        return wasMetaLeader || wasAssetLeader;
    }

    /** Stops all Raft nodes and replicas. Their files are kept. */
    public void stopJetStream() {
        statsz.stop();
        streamManager.shutdown().stop();
        controller.stop();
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
            failures.onReport(failed);
        } else if (message instanceof SystemMessage.InfoQuery query) {
            infoGatherer.respond(query, response -> runtime.send(from, response));
        } else if (message instanceof SystemMessage.InfoResponse response) {
            infoGatherer.onResponse(response);
        } else if (message instanceof SystemMessage.Catchup catchup) {
            onCatchup(from, catchup);
        } else if (message instanceof SystemMessage.Source source) {
            if (source.message() instanceof SourceMessage.CreateConsumer request) {
                dispatcher.onSourcingConsumerRequest(source.account(), source.stream(), request.durable());
            }
            streamManager.sources().onMessage(from, source);
        } else if (message instanceof SystemMessage.AccountUsage usageReport) {
            usage.onRemoteUsage(from, usageReport);
        } else {
            throw new AssertionError(message);
        }
    }

    private void onCatchup(int from, SystemMessage.Catchup catchup) {
        HostedStream hosted = replicas.stream(catchup.account(), catchup.stream());
        if (hosted != null) {
            hosted.node().onSync(from, catchup.message());
        }
    }

    private void onStatsz(int from, SystemMessage.Statsz report) {
        if (nodes.onStatsz(from, report, env.now())) {
            statsz.sendSoon();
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
        if (!stopping) {
            dispatcher.dispatch(call);
        }
    }

    /** Returns whether this server subscribes to the {@code $SYS.REQ} subject. */
    public boolean hasService(String subject) {
        return dispatcher.hasService(subject);
    }

    /** Returns whether this server leads the consumer. Only the leader receives pull requests and acknowledgments. */
    public boolean leadsConsumer(String account, String stream, String consumer) {
        HostedConsumer hosted = replicas.consumer(account, stream, consumer);
        return hosted != null && hosted.node().isLeader();
    }

    /** Returns whether this server leads the consumer and subscribes to its acknowledgments. */
    public boolean acceptsAcks(String account, String stream, String consumer) {
        HostedConsumer hosted = replicas.consumer(account, stream, consumer);
        return hosted != null && hosted.node().acceptsAcks();
    }

    /** Returns whether a replica on this server serves direct gets for the stream. */
    public boolean servesDirectGets(String account, String stream) {
        return streamManager.directGets().isServed(account, stream);
    }

    /**
     * Passes a message to the local stream leader, if any, whose stream subjects match {@code routingSubject}.
     *
     * @param routingSubject the subject to which the message was sent, which differs from the message's own subject
     *     if a consumer delivered it
     */
    public void onPublish(String account, String routingSubject, PublishRequest publish) {
        HostedStream hosted = replicas.findLeader(account, routingSubject);
        if (hosted != null) {
            hosted.node().onPublish(publish);
        }
    }

    /** Returns whether a backup or restore on this server subscribes to the subject. */
    public boolean hasTransferInterest(String account, String subject) {
        return transferSubjects.find(account, subject) != null;
    }

    /** Passes a message to the backup or restore, if any, that subscribes to the subject. */
    public void onTransfer(String account, String subject, Payload payload, Inbox reply) {
        TransferSubjects.TransferHandler handler = transferSubjects.find(account, subject);
        if (handler != null) {
            handler.onMessage(payload, reply);
        }
    }

    /** Passes a client's acknowledgment to the local consumer replica, if any. */
    public void onAck(String account, String stream, String consumer, Acknowledgment ack, Inbox reply) {
        HostedConsumer hosted = replicas.consumer(account, stream, consumer);
        if (hosted != null) {
            hosted.node().onAck(ack, reply);
        }
    }

    /** Passes a client's flow-control response, sent to {@code subject}, to the local consumer replica, if any. */
    public void onFlowControl(String account, String stream, String consumer, String subject, Headers headers) {
        HostedConsumer hosted = replicas.consumer(account, stream, consumer);
        if (hosted != null) {
            hosted.node().onFlowControl(subject, headers);
        }
    }

    private void sendStatsz() {
        boolean jetStreamEnabled = meta.memberOrNull() != null;
        JetStreamConfig config = reporter.config(false);
        JetStreamUsage stats = reporter.usage();
        SystemMessage.Statsz report = new SystemMessage.Statsz(
                spec.name(),
                spec.id(),
                spec.cluster(),
                spec.tags(),
                jetStreamEnabled ? config : null,
                jetStreamEnabled ? stats : null);
        nodes.updateSelf(spec, config, stats, env.now());
        runtime.broadcast(report);
        if (runtime.hasInterest(AccountConfig.SYSTEM_ACCOUNT, statszSubject)) {
            runtime.publish(
                    AccountConfig.SYSTEM_ACCOUNT,
                    statszSubject,
                    new ApiResponse.Statsz(reporter.nextServerInfo(), reporter.stats()));
        }
    }

    /** Overrides the random choices of this server's placement and step-down decisions until the next call. */
    public void setPlacementOverride(PlacementOverride override) {
        clusterView.setOverride(override);
    }

    public ServerSpec spec() {
        return spec;
    }

    public ServerRuntime runtime() {
        return runtime;
    }

    public MonitorService monitor() {
        return monitor;
    }

    // ---- inspection by the simulator

    /**
     * Returns the {@code server} field for a system message and increments this server's sequence number for such
     * messages.
     */
    public ServerInfo nextServerInfo() {
        return reporter.nextServerInfo();
    }

    /**
     * Returns the indexes of the servers to which this server has outbound gateway connections, one per remote cluster.
     */
    public List<Integer> outboundGatewayPeers() {
        return new GatewaySelector(status)
                .outbound().stream().map(ServerSockets.Peer::index).toList();
    }

    /** Returns a read-only view of this server's internal state. */
    public ServerInspector inspector() {
        return inspector;
    }
}
