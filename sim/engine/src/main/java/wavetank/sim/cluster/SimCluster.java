package wavetank.sim.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.WallClock;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.server.ServerInspector;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.ServerDirectory;
import wavetank.sim.cluster.client.ClientLibrary;
import wavetank.sim.cluster.client.ClientLinks;
import wavetank.sim.cluster.client.ClientObserver;
import wavetank.sim.cluster.client.ClientRegistry;
import wavetank.sim.cluster.client.ClientTransport;
import wavetank.sim.cluster.client.ProtocolClient;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.cluster.client.SubjectRouter;
import wavetank.sim.cluster.host.CrashPoints;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.raft.DiskLatencyModel;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.OverloadModel;
import wavetank.sim.cluster.raft.RaftObserver;
import wavetank.sim.cluster.transport.ServerTransport;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Latency;
import wavetank.sim.net.LinkMatrix;

/**
 * A simulated NATS cluster, or several joined by gateways: servers, links, clients and faults under virtual time.
 *
 * <p>Times are virtual µs. This class is not thread-safe.
 */
public final class SimCluster {

    /** Maximum number of servers, because a peer set is a 64-bit mask. */
    public static final int MAX_SERVERS = Host.MAX_HOSTS;

    private ClusterSpec spec;
    private final LinkMatrix links;
    private final MultiRaftRuntime runtime;
    private final LinkFaults linkFaults;
    private final DiskController diskFaults;
    private final ServerDirectory directory;
    private final SortedMap<String, AccountConfig> accounts = new TreeMap<>();
    private final List<SimServer> servers = new ArrayList<>();
    private final SubjectRouter router;
    private final ClientRegistry clients;
    private final ClientLinks clientLinks;
    private final ClientTransport clientTransport;
    private final ServerTransport serverTransport;
    private final ProcessManager processes;

    /** Creates a cluster whose servers are all stopped, at virtual time 0. */
    public SimCluster(ClusterSpec spec) {
        assert spec.servers().size() <= MAX_SERVERS : spec.servers().size();
        this.spec = spec;
        for (ClusterSpec.Account account : spec.accounts()) {
            accounts.put(account.name(), new AccountConfig(account.name(), account.jetStream(), account.limits()));
        }
        accounts.put(
                AccountConfig.SYSTEM_ACCOUNT,
                new AccountConfig(AccountConfig.SYSTEM_ACCOUNT, false, AccountLimits.UNLIMITED));
        this.directory = new ServerDirectory(
                spec.servers().stream().map(ClusterSpec.Server::name).toList());

        RandomSource random = new RandomSource(spec.seed());
        this.links = new LinkMatrix(spec.servers().size(), spec.network().route());
        this.runtime = new MultiRaftRuntime(
                links,
                random,
                new DiskLatencyModel(random, spec.disk().write(), spec.disk().sync()));
        this.serverTransport = new ServerTransport(runtime, servers);

        EventLoop loop = runtime.loop();
        Latency clientLatency = spec.network().client();
        this.clientLinks = new ClientLinks(loop);
        this.clients = new ClientRegistry(loop, serverTransport, spec.epoch(), clientLatency);
        this.router = new SubjectRouter(loop, random, serverTransport, clients, List.copyOf(accounts.keySet()));
        this.clientTransport = new ClientTransport(runtime, clientLatency, clientLinks, clients, router);

        RouteManager routes = new RouteManager(runtime, serverTransport, router);
        ProcessLauncher launcher =
                new ProcessLauncher(runtime, serverTransport, clients, router, directory, accounts, spec.timings());
        this.processes = new ProcessManager(runtime, launcher, servers, routes, clientLinks, clients, router);
        this.linkFaults = new LinkFaults(runtime, routes, serverTransport, clientLinks, clients);
        this.diskFaults = new DiskController(runtime, random);

        spec.servers().forEach(this::createServer);
        setLatencies();
    }

    private SimServer createServer(ClusterSpec.Server server) {
        SimServer host = new SimServer(servers.size(), server, new WallClock(spec.epoch()), spec.profile(), runtime);
        servers.add(host);
        serverTransport.onServerAdded();
        router.onServerAdded();
        return host;
    }

    private Latency defaultLatency(SimServer from, SimServer to) {
        boolean sameCluster = from.cluster().equals(to.cluster());
        return sameCluster ? spec.network().route() : spec.network().gateway();
    }

    private void setLatencies() {
        for (SimServer from : servers) {
            for (SimServer to : servers) {
                links.link(from.index(), to.index()).setLatency(defaultLatency(from, to));
            }
        }
        for (ClusterSpec.LinkLatency link : spec.network().links()) {
            links.link(directory.indexOfName(link.from()), directory.indexOfName(link.to()))
                    .setLatency(link.latency());
        }
    }

    // ---- accessors

    public ClusterSpec spec() {
        return spec;
    }

    /** Returns the servers in topology order. A server's position is its peer index. */
    public List<SimServer> servers() {
        return servers;
    }

    /** Returns the server with this name, or null. */
    public @Nullable SimServer server(String name) {
        int index = directory.indexOfName(name);
        return index < 0 ? null : servers.get(index);
    }

    /** Returns a live view of the server names, in topology order. */
    public List<String> serverNames() {
        return directory.names();
    }

    /** Returns the event loop that drives the cluster. */
    public EventLoop loop() {
        return runtime.loop();
    }

    public long now() {
        return runtime.now();
    }

    public RandomSource random() {
        return runtime.random();
    }

    MultiRaftRuntime runtime() {
        return runtime;
    }

    /** Returns a digest of all Raft state changes so far. */
    public long digest() {
        return runtime.digest();
    }

    /**
     * Sets whether the simulator may skip the heartbeats of idle Raft groups. This affects only the speed of the
     * simulation.
     */
    public void skipHeartbeats(boolean skip) {
        runtime.setSkipHeartbeats(skip);
    }

    /** Sets the observer, replacing any previous one. */
    public void setObserver(ClusterObserver observer) {
        boolean isNoOp = observer == ClusterObserver.NONE;
        runtime.setObserver(isNoOp ? RaftObserver.NONE : observer);
        router.setObserver(isNoOp ? ClientObserver.NONE : observer);
    }

    // ---- processes

    /** Starts all servers. */
    public void startAll() {
        for (SimServer server : servers) {
            start(server);
        }
    }

    /** Adds a server with an empty disk, starts it and connects it to the others. */
    public SimServer add(ClusterSpec.Server server) {
        assert servers.size() < MAX_SERVERS : server.name();
        spec = spec.with(server);
        directory.add(server.name());
        links.addServer(spec.network().route());
        SimServer host = createServer(server);

        for (SimServer other : servers) {
            links.link(host.index(), other.index()).setLatency(defaultLatency(host, other));
            links.link(other.index(), host.index()).setLatency(defaultLatency(other, host));
        }
        start(host);
        return host;
    }

    /** Starts a stopped server. */
    public void start(SimServer host) {
        processes.start(host);
    }

    /**
     * Simulates SIGKILL: the process ends immediately and its connections close. Data written to the operating system
     * survives.
     */
    public void kill(SimServer host) {
        processes.kill(host);
    }

    /**
     * Powers off the machine, whether or not a process is running. {@code unsyncedWrites} decides what happens to unsynced
     * writes. Peers are not notified; their connections stay open but dead until the server restarts.
     */
    public void powerOff(SimServer host, UnsyncedWritePolicy unsyncedWrites) {
        processes.powerOff(host, unsyncedWrites);
    }

    /** Simulates SIGTERM: the server transfers its leaderships, notifies its peers and exits. */
    public void stop(SimServer host) {
        processes.stop(host);
    }

    /** Immediately ends a process that is shutting down. */
    public void exitNow(SimServer host) {
        processes.exitNow(host);
    }

    /**
     * Enters lame-duck mode: the server refuses new clients, transfers its leaderships, waits a second if it had any,
     * and exits after disconnecting its clients.
     */
    public void enterLameDuckMode(SimServer host) {
        processes.enterLameDuckMode(host);
    }

    /** Simulates SIGSTOP: the process does nothing, and incoming messages are queued. */
    public void pause(SimServer host) {
        processes.pause(host);
    }

    /** Simulates SIGCONT: the process handles its queued messages in order, then its expired timers. */
    public void resume(SimServer host) {
        processes.resume(host);
    }

    /**
     * Returns the injector that crashes a server at a specific point while it handles an event, such as between two
     * disk writes.
     */
    public CrashPoints crashPoints() {
        return runtime.crashPoints();
    }

    ServerTransport serverTransport() {
        return serverTransport;
    }

    /** Returns the fault state of the links between servers and their clients. */
    public ClientLinks clientLinks() {
        return clientLinks;
    }

    /** Returns whether a client can connect to the server. */
    public boolean isReachable(SimServer server) {
        return server.acceptsClients() && !clientLinks.isCut(server.index());
    }

    /** Returns the first server, in topology order, that clients can reach. */
    public Optional<SimServer> firstReachable() {
        return servers().stream().filter(this::isReachable).findFirst();
    }

    /** Returns the injector for server overload. */
    public OverloadModel overload() {
        return runtime.overload();
    }

    /** Returns the injector for disk faults. */
    public DiskController diskFaults() {
        return diskFaults;
    }

    /** Sets whether the server's disk is full. All writes to a full disk fail. */
    public void setDiskFull(SimServer host, boolean full) {
        host.setDiskFull(full);
    }

    /** Deletes the store directory of a stopped server. */
    public void wipe(SimServer host) {
        assert !host.isRunning() : host.name() + " is running";
        host.wipe();
    }

    /**
     * Returns whether every server has received a statistics report (STATSZ) from every server. Replica placement
     * requires these reports.
     */
    public boolean haveAllServersReported() {
        for (SimServer server : servers) {
            ServerInspector inspector = server.inspectorOrNull();
            for (SimServer other : servers) {
                if (inspector == null || !inspector.hasStatsFor(other.index())) {
                    return false;
                }
            }
        }
        return true;
    }

    // ---- links

    /** Returns the injector for network faults. */
    public LinkFaults linkFaults() {
        return linkFaults;
    }

    /** Returns whether the link is cut, or healed but still waiting for its next retransmission. */
    public boolean isBlocked(SimServer from, SimServer to) {
        return links.link(from.index(), to.index()).isBlocked(now());
    }

    /** Returns whether the connection from one server to another is open. */
    public boolean isConnected(SimServer from, SimServer to) {
        return links.isConnected(from.index(), to.index());
    }

    // ---- clients

    /** Connects a client to a running server. */
    public SimClient connect(SimServer server, String account, String user) {
        return connect(server, account, user, ClientLibrary.NONE);
    }

    /**
     * Connects a client to a running server.
     *
     * @param library the client library that the client reports to the server
     */
    public SimClient connect(SimServer server, String account, String user, ClientLibrary library) {
        return clientTransport.connect(nextConnectionId(), server, account, user, library);
    }

    /** Allocates the id of a connection that has not authenticated yet. */
    public long nextConnectionId() {
        return clients.nextId();
    }

    /** Returns the user's account, or null if the user is unknown or the password is wrong. */
    public @Nullable String accountOf(String user, String password) {
        if (ClusterSpec.ADMIN.hasCredentials(user, password)) {
            return AccountConfig.SYSTEM_ACCOUNT;
        }
        for (ClusterSpec.Account account : spec.accounts()) {
            for (ClusterSpec.User candidate : account.users()) {
                if (candidate.hasCredentials(user, password)) {
                    return account.name();
                }
            }
        }
        return null;
    }

    /**
     * Connects a client that speaks the NATS protocol.
     *
     * @param connection an id from {@link #nextConnectionId}
     * @param receiver receives the messages of the client's subscriptions
     */
    public ProtocolClient connectProtocolClient(
            long connection,
            SimServer server,
            String account,
            String user,
            ClientLibrary library,
            ProtocolClient.Receiver receiver,
            boolean echo,
            boolean wantsNoResponders) {
        return clientTransport
                .connect(connection, server, account, user, library)
                .attachProtocol(receiver, echo, wantsNoResponders);
    }

    /**
     * Runs an action in the server's process. The action is deferred while the process is paused, and dropped if no
     * process is running.
     */
    public void runInProcess(SimServer server, Runnable action) {
        server.runInProcess(action);
    }

    /** Publishes a message from the client's server in the client's account. */
    public void publish(ProtocolClient client, String subject, byte[] body) {
        SimClient identity = client.identity();
        router.publishToSubscribers(identity.server(), identity.account(), subject, Headers.NONE, Payload.of(body));
    }

    /** Returns the other servers that have an open connection to this one. */
    public List<SimServer> connectedTo(SimServer server) {
        return servers.stream()
                .filter(other -> other != server && links.isConnected(server.index(), other.index()))
                .toList();
    }

    /** Returns the accounts by name. */
    public SortedMap<String, AccountConfig> accounts() {
        return accounts;
    }
}
