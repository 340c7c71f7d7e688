package wavetank.core.server.monitor;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountInfo;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.common.Page;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.monitor.AccountDetail;
import wavetank.core.api.monitor.ApiStats;
import wavetank.core.api.monitor.ConsumerRaftGroup;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.GatewayStat;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.JetStreamLimits;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.JszOptions;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.core.api.monitor.RouteStat;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.monitor.ServerStats;
import wavetank.core.api.monitor.StreamDetail;
import wavetank.core.api.stream.Storage;
import wavetank.core.kernel.NameHash;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftView;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.server.env.ServerSockets;
import wavetank.core.server.env.ServerSpec;
import wavetank.core.server.meta.MetaGroup;
import wavetank.core.server.replica.AccountUsageTracker;
import wavetank.core.server.replica.HostedConsumer;
import wavetank.core.server.replica.HostedStream;

/** Builds a server's JSZ, STATSZ and account info reports. */
public final class ServerReporter {
    /**
     * Capability flags of a JetStream server. NATS reads them once at startup, so they remain set after JetStream is
     * disabled (NATS {@code internalSendLoop}).
     */
    private static final int JETSTREAM_FLAGS = 7;

    private static final int DEFAULT_LIMIT = 1_024;

    /** Reported resident memory in bytes, typical of a small idle server. */
    static final long PROCESS_MEMORY = 20 << 20;

    static final int CORES = 2;

    /** Number of pooled connections per route, the NATS default. */
    static final int ROUTE_POOL_SIZE = 3;

    /** Number of connections per route: the pool plus the system account's dedicated connection. */
    static final int CONNECTIONS_PER_ROUTE = ROUTE_POOL_SIZE + 1;

    private final ServerStatus status;
    private final AccountUsageTracker usage;
    private long messagesSent;

    public ServerReporter(ServerStatus status, AccountUsageTracker usage) {
        this.status = status;
        this.usage = usage;
    }

    // ---- identity and configuration

    /** Returns the {@code server} field for a system message, and advances the sequence number in it. */
    public ServerInfo nextServerInfo() {
        ServerSpec spec = status.spec();
        return new ServerInfo(
                spec.name(),
                spec.host(),
                spec.id(),
                spec.cluster(),
                spec.domain(),
                spec.release().toString(),
                spec.tags(),
                true,
                JETSTREAM_FLAGS,
                ++messagesSent,
                status.wallTime());
    }

    public JetStreamConfig config(boolean includeStoreDirectory) {
        ServerSpec spec = status.spec();
        return new JetStreamConfig(
                spec.maxMemory(),
                spec.maxStorage(),
                includeStoreDirectory ? "/data/" + spec.name() + "/jetstream" : "",
                spec.syncIntervalNanos(),
                spec.syncAlways(),
                spec.domain(),
                true,
                spec.uniqueTag(),
                true);
    }

    public JetStreamUsage usage() {
        return new JetStreamUsage(
                usage.localBytes(Storage.MEMORY),
                usage.localBytes(Storage.FILE),
                status.reservedBytes(Storage.MEMORY),
                status.reservedBytes(Storage.FILE),
                enabledAccountCount(),
                status.spec().isClustered() ? status.raftNodeCount() : 0,
                status.apiStats());
    }

    private int enabledAccountCount() {
        int enabled = 0;
        for (AccountConfig account : status.accounts().values()) {
            enabled += account.jetStream() ? 1 : 0;
        }
        return enabled;
    }

    // ---- JSZ

    /** Returns the JSZ data, or null if the request is for the meta leader only and this server is not the leader. */
    public @Nullable JetStreamInfo jetStream(JszOptions options) {
        if (options.leaderOnly() && !status.isMetaLeader()) {
            return null;
        }
        RaftView meta = status.metaNode();
        return meta == null ? disabledInfo() : enabledInfo(meta, options);
    }

    /** Returns the all-zero JSZ data of a server whose JetStream is disabled. */
    private JetStreamInfo disabledInfo() {
        return new JetStreamInfo(
                new JetStreamUsage(0, 0, 0, 0, 0, 0, new ApiStats(0, 0, 0, 0)),
                status.spec().id(),
                status.wallTime(),
                true,
                new JetStreamConfig(0, 0, "", 0, false, "", false, "", false),
                new JetStreamLimits(0, 0, 0, 0),
                0,
                0,
                0,
                0,
                0,
                0,
                null,
                List.of(),
                0);
    }

    private JetStreamInfo enabledInfo(RaftView meta, JszOptions options) {
        ServerDisk.DiskSummary onDisk = usage.recoveringDiskSummary();
        int streams = onDisk.streams();
        int streamLeaders = onDisk.streams();
        int consumers = onDisk.consumers();
        int consumerLeaders = onDisk.consumers();
        long messages = onDisk.messages();
        long bytes = onDisk.bytes();
        for (HostedStream stream : status.streams()) {
            streams++;
            streamLeaders += stream.node().isLeader() ? 1 : 0;
            messages += stream.node().store().messages();
            bytes += stream.node().store().bytes();
            for (HostedConsumer consumer : stream.consumers().values()) {
                consumers++;
                consumerLeaders += consumer.node().isLeader() ? 1 : 0;
            }
        }
        return new JetStreamInfo(
                usage(),
                status.spec().id(),
                status.wallTime(),
                false,
                config(true),
                limits(),
                streams,
                options.raft() ? streamLeaders : 0,
                consumers,
                options.raft() ? consumerLeaders : 0,
                messages,
                bytes,
                metaCluster(meta, false),
                accountDetails(options),
                enabledAccountCount());
    }

    JetStreamLimits limits() {
        return new JetStreamLimits(0, 0, status.spec().maxHaAssets(), 0);
    }

    /**
     * Returns the meta cluster block, or null on a standalone server.
     *
     * @param useGroupName whether a follower reports the group name instead of the cluster name, as STATSZ does
     */
    @Nullable
    MetaClusterInfo metaCluster(RaftView meta, boolean useGroupName) {
        if (!status.spec().isClustered()) {
            return null;
        }

        boolean isLeader = status.isMetaLeader();
        String leader = status.infoFactory().clusterInfoFactory().leaderName(meta);
        String peer = meta.leader() == RaftView.NO_PEER
                ? NameHash.of("")
                : status.directory().id(meta.leader());
        return new MetaClusterInfo(
                useGroupName && !isLeader ? MetaGroup.NAME : status.spec().cluster(),
                leader,
                peer,
                isLeader ? status.infoFactory().clusterInfoFactory().metaReplicas(meta) : null,
                meta.clusterSize(),
                0,
                0,
                0,
                status.metaSnapshotInfo(meta));
    }

    private List<AccountDetail> accountDetails(JszOptions options) {
        boolean includeAccounts = options.accounts() || options.streams() || options.consumers();
        List<AccountDetail> details = new ArrayList<>();
        if (!options.account().isEmpty()) {
            AccountConfig account = status.accounts().get(options.account());
            if (account != null && account.jetStream()) {
                details.add(account(account, options));
            }
        } else if (includeAccounts) {
            for (AccountConfig account : status.accounts().values()) {
                if (account.jetStream()) {
                    details.add(account(account, options));
                }
            }
            int limit = options.limit() == 0 ? DEFAULT_LIMIT : options.limit();
            details = Page.at(options.offset(), details.size(), limit).slice(details);
        }
        return List.copyOf(details);
    }

    AccountDetail account(AccountConfig account, JszOptions options) {
        JetStreamUsage accountUsage = new JetStreamUsage(
                usage.accountBytes(account.name(), Storage.MEMORY),
                usage.accountBytes(account.name(), Storage.FILE),
                account.limits().maxMemory(),
                account.limits().maxStorage(),
                0,
                0,
                usage.apiStats(account.name(), 0));
        boolean includeStreams = options.streams() || options.consumers();
        return new AccountDetail(
                account.name(), account.name(), accountUsage, includeStreams ? streams(account, options) : null);
    }

    private List<StreamDetail> streams(AccountConfig account, JszOptions options) {
        List<StreamDetail> details = new ArrayList<>();
        for (HostedStream hosted : status.streams()) {
            boolean included = !options.streamLeaderOnly() || hosted.node().isLeader();
            if (included && hosted.assignment().account().equals(account.name())) {
                details.add(stream(hosted, options));
            }
        }
        return List.copyOf(details);
    }

    private StreamDetail stream(HostedStream hosted, JszOptions options) {
        StreamAssignment assignment = hosted.assignment();
        boolean isClustered = status.spec().isClustered();
        boolean includeRaft = options.raft() && isClustered;
        List<ConsumerInfo> consumers = new ArrayList<>();
        List<ConsumerRaftGroup> groups = new ArrayList<>();
        for (HostedConsumer consumer : hosted.consumers().values()) {
            ConsumerInfo info = status.infoFactory().consumer(consumer, false);
            consumers.add(options.config() ? info : info.withConfig(ConsumerConfig.NONE));
            groups.add(raftGroup(consumer.assignment()));
        }
        return new StreamDetail(
                assignment.name(),
                assignment.created(),
                isClustered
                        ? status.infoFactory().cluster(hosted)
                        : status.infoFactory().clusterInfoFactory().withSelfAsLeader(),
                options.config() ? assignment.config() : null,
                hosted.node().state(false, "").withConsumerCount(consumers.size()),
                options.consumers() ? List.copyOf(consumers) : null,
                hosted.mirrorInfo(),
                hosted.sourceInfos(),
                includeRaft ? assignment.group().name() : "",
                includeRaft && options.consumers() ? List.copyOf(groups) : List.of());
    }

    private static ConsumerRaftGroup raftGroup(ConsumerAssignment consumer) {
        return new ConsumerRaftGroup(consumer.name(), consumer.group().name());
    }

    // ---- STATSZ

    /** Returns the STATSZ data. Memory and CPU figures are those of a small real server. */
    public ServerStats stats() {
        RaftView meta = status.metaNode();
        ServerSockets sockets = status.sockets();
        DataStats sent = trafficSent(sockets);
        DataStats received = trafficReceived(sockets);
        return new ServerStats(
                status.spec().started(),
                PROCESS_MEMORY,
                CORES,
                0,
                sockets.clients().size(),
                sockets.totalConnections(),
                activeAccountCount(),
                new SubscriptionCounter(status).total(),
                sent,
                sent,
                received,
                received,
                0,
                routes(),
                gateways(),
                status.activeServerCount(),
                meta == null ? null : config(false),
                meta == null ? null : usage(),
                meta == null ? null : metaCluster(meta, true),
                limits());
    }

    /** Counts the system account and the accounts with a stream on this server. */
    private int activeAccountCount() {
        Set<String> accounts = new HashSet<>();
        for (HostedStream hosted : status.streams()) {
            accounts.add(hosted.assignment().account());
        }
        return 1 + accounts.size();
    }

    /** Returns the traffic received from clients. Traffic between servers is not counted. */
    static DataStats trafficReceived(ServerSockets sockets) {
        DataStats sum = sockets.receivedFromClosedClients();
        for (ServerSockets.Client client : sockets.clients()) {
            sum = sum.plus(client.in());
        }
        return sum;
    }

    /** Returns the traffic sent to clients. */
    static DataStats trafficSent(ServerSockets sockets) {
        DataStats sum = sockets.sentToClosedClients();
        for (ServerSockets.Client client : sockets.clients()) {
            sum = sum.plus(client.out());
        }
        return sum;
    }

    private List<RouteStat> routes() {
        List<RouteStat> routes = new ArrayList<>();
        for (int peer = 0; peer < status.directory().size(); peer++) {
            NodeInfo node = status.node(peer);
            if (node == null
                    || !status.isConnected(peer)
                    || peer == status.spec().index()) {
                continue;
            }
            if (node.cluster().equals(status.spec().cluster())) {
                for (int i = 0; i < CONNECTIONS_PER_ROUTE; i++) {
                    routes.add(new RouteStat(routes.size() + 1, node.name(), DataStats.NONE, DataStats.NONE, 0));
                }
            }
        }
        return List.copyOf(routes);
    }

    private List<GatewayStat> gateways() {
        GatewaySelector gatewaySelector = new GatewaySelector(status);
        List<String> inbound = gatewaySelector.inboundClusters();
        List<GatewayStat> gateways = new ArrayList<>();
        for (String cluster : gatewaySelector.outboundClusters()) {
            gateways.add(new GatewayStat(
                    gateways.size() + 1,
                    cluster,
                    DataStats.NONE,
                    DataStats.NONE,
                    Collections.frequency(inbound, cluster)));
        }
        return List.copyOf(gateways);
    }

    // ---- accounts

    /** Returns the data for {@code $JS.API.INFO}. */
    public AccountInfo accountInfo(String account) {
        AccountConfig config = status.accounts().get(account);
        AccountLimits limits = config == null ? AccountLimits.UNLIMITED : config.limits();
        int consumers = 0;
        Map<Storage, Long> reserved = new EnumMap<>(Storage.class);
        List<StreamAssignment> streams = status.assignments().streams(account);
        for (StreamAssignment stream : streams) {
            consumers += status.assignments().consumers(account, stream.name()).size();
            HostedStream hosted = status.stream(account, stream.name());
            if (hosted != null && !status.spec().isClustered()) {
                consumers += hosted.directConsumerCount();
            }
            reserved.merge(
                    stream.config().storage(), Math.max(0, stream.config().maxBytes()), Long::sum);
        }
        ApiStats stats = usage.apiStats(account, status.spec().release().apiLevel);
        return new AccountInfo(
                usage.accountBytes(account, Storage.MEMORY),
                usage.accountBytes(account, Storage.FILE),
                reserved.getOrDefault(Storage.MEMORY, 0L),
                reserved.getOrDefault(Storage.FILE, 0L),
                streams.size(),
                consumers,
                limits,
                status.spec().domain(),
                stats);
    }
}
