package wavetank.sim.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.Outbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.WallClock;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.ServerInspector;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.ServerDirectory;
import wavetank.core.stream.PublishRequest;
import wavetank.sim.cluster.client.ClientLibrary;
import wavetank.sim.cluster.client.ClientLinks;
import wavetank.sim.cluster.client.ClientTransport;
import wavetank.sim.cluster.client.InterestTable;
import wavetank.sim.cluster.client.ProtocolClient;
import wavetank.sim.cluster.client.RoutedMessage;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.cluster.client.SubjectRouter;
import wavetank.sim.cluster.host.CrashPoints;
import wavetank.sim.cluster.raft.DiskLatencyModel;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.OverloadModel;
import wavetank.sim.cluster.transport.ServerTransport;
import wavetank.sim.cluster.transport.ServiceMessageFilter;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Latency;
import wavetank.sim.net.LinkMatrix;

/**
 * A simulated NATS cluster, or several joined by gateways: servers, links, clients and faults under virtual time.
 *
 * <p>Times are virtual µs. This class is not thread-safe.
 */
public final class SimCluster {
    /** Random bits that select the median of a distribution. */
    public static final long MEDIAN_BITS = 1L << 63;

    /** Maximum number of servers, because a peer set is a 64-bit mask. */
    public static final int MAX_SERVERS = 64;

    /** The group number used in random draws that belong to no Raft group. */
    public static final int NO_GROUP = -1;

    private ClusterSpec spec;
    private final RandomSource random;
    private final LinkMatrix links;
    private final MultiRaftRuntime runtime;
    private final LinkFaults linkFaults;
    private final DiskController diskFaults;
    private final ServerDirectory directory;
    private final SortedMap<String, AccountConfig> accounts = new TreeMap<>();
    private final List<SimServer> servers = new ArrayList<>();
    private final List<InterestTable> interestTables = new ArrayList<>();
    private final SubjectRouter router = new SubjectRouter(this);
    private final ClientLinks clientLinks = new ClientLinks(this);
    private final ClientTransport clientTransport = new ClientTransport(this, router);
    private final ServerTransport serverTransport;
    private final ProcessManager processes;

    public SimCluster(ClusterSpec spec) {
        assert spec.servers().size() <= MAX_SERVERS : spec.servers().size();
        this.spec = spec;
        this.random = new RandomSource(spec.seed());
        int count = spec.servers().size();
        this.links = new LinkMatrix(count, spec.network().route());
        this.runtime = new MultiRaftRuntime(
                links,
                random,
                new DiskLatencyModel(random, spec.disk().write(), spec.disk().sync()));
        this.linkFaults = new LinkFaults(this, runtime);
        this.diskFaults = new DiskController(runtime, random);
        this.directory = new ServerDirectory(
                spec.servers().stream().map(ClusterSpec.Server::name).toList());
        this.serverTransport = new ServerTransport(this, count);
        this.processes = new ProcessManager(this, directory, router);
        spec.servers().forEach(this::createServer);
        for (ClusterSpec.Account account : spec.accounts()) {
            accounts.put(account.name(), new AccountConfig(account.name(), account.jetStream(), account.limits()));
        }
        accounts.put(
                SubjectRouter.SYSTEM_ACCOUNT,
                new AccountConfig(SubjectRouter.SYSTEM_ACCOUNT, false, AccountLimits.UNLIMITED));
        setLatencies();
    }

    private SimServer createServer(ClusterSpec.Server server) {
        SimServer host = new SimServer(servers.size(), server, new WallClock(spec.epoch()), spec.profile(), runtime);
        interestTables.add(new InterestTable(this, host.index()));
        servers.add(host);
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
    public List<String> names() {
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
        return random;
    }

    public MultiRaftRuntime runtime() {
        return runtime;
    }

    public LinkMatrix links() {
        return links;
    }

    /** Returns a digest of all Raft state changes so far. */
    public long digest() {
        return runtime.digest();
    }

    /** Returns the number of Raft messages delivered so far. */
    public long raftMessageCount() {
        return runtime.messageCount();
    }

    /** Sets whether idle groups may be quiesced. This affects only the speed of the simulation. */
    public void skipHeartbeats(boolean skip) {
        runtime.setSkipHeartbeats(skip);
    }

    /** Sets the observer, replacing any previous one. */
    public void setObserver(ClusterObserver observer) {
        runtime.setObserver(observer);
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
        serverTransport.grow(servers.size());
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
     * Sends SIGKILL: the process ends immediately and its connections close. Data written to the operating system
     * survives.
     */
    public void kill(SimServer host) {
        processes.kill(host);
    }

    /**
     * Powers off the machine, whether or not a process is running. {@code mode} decides what happens to unsynced
     * writes. Peers are not notified; their connections stay open but dead until the server restarts.
     */
    public void powerOff(SimServer host, UnsyncedWritePolicy mode) {
        processes.powerOff(host, mode);
    }

    /** Sends SIGTERM: the server transfers its leaderships, notifies its peers and exits. */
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
    public void lameDuck(SimServer host) {
        processes.lameDuck(host);
    }

    /** Sends SIGSTOP: the process does nothing, and incoming messages are queued. */
    public void pause(SimServer host) {
        processes.pause(host);
    }

    /** Sends SIGCONT: the process handles its queued messages in order, then its expired timers. */
    public void resume(SimServer host) {
        processes.resume(host);
    }

    /** Connects two servers after the dial delay. */
    void dial(SimServer a, SimServer b) {
        processes.dial(a, b);
    }

    /** Runs an action in the server's process: now, after it resumes, or never if no process is running. */
    void inProcess(SimServer host, Consumer<ServerProcess> action) {
        ServerProcess process = process(host);
        if (process != null) {
            process.whenAwake(() -> action.accept(process));
        }
    }

    private @Nullable ServerProcess process(SimServer host) {
        JetStreamServer server = host.serverOrNull();
        return server == null ? null : (ServerProcess) server.runtime();
    }

    /** Returns the injector for crashes in the middle of a step. */
    public CrashPoints crashPoints() {
        return runtime.crashPoints();
    }

    public ServerTransport serverTransport() {
        return serverTransport;
    }

    public ClientTransport clientTransport() {
        return clientTransport;
    }

    /** Returns the fault state of the links between servers and their clients. */
    public ClientLinks clientLinks() {
        return clientLinks;
    }

    /** Returns whether a client can connect to the server. */
    public boolean isReachable(SimServer server) {
        return server.acceptsClients() && !clientLinks.isCut(server.index());
    }

    /** Returns the server's clients in connection order. */
    List<SimClient> clientsOf(SimServer host) {
        ServerProcess process = process(host);
        return process == null ? List.of() : process.sockets().connectedClients();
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
        assert !host.isRunning() : host.name() + " runs";
        runtime.wipe(host);
    }

    /** Returns whether every server has a status report from every server, which placement requires. */
    public boolean haveAllServersReported() {
        for (SimServer server : servers) {
            ServerInspector insight = server.insightOrNull();
            for (SimServer other : servers) {
                if (insight == null || !insight.hasStatsFor(other.index())) {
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

    /** Closes the connection between two servers at both ends. */
    void disconnect(SimServer a, SimServer b) {
        runtime.linkController().connect(a.index(), b.index(), false);
        inProcess(a, p -> p.onRouteDisconnected(b));
        inProcess(b, p -> p.onRouteDisconnected(a));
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

    /** Connects a client that identifies its library to a running server. */
    public SimClient connect(SimServer server, String account, String user, ClientLibrary library) {
        return connect(nextConnectionId(), server, account, user, library);
    }

    /** Allocates the id of a connection that has not authenticated yet. */
    public long nextConnectionId() {
        return router.nextConnectionId();
    }

    private SimClient connect(long id, SimServer server, String account, String user, ClientLibrary library) {
        SimClient client = router.connect(id, server.index(), account, user, library);
        ServerProcess process = process(server);
        if (process != null) {
            process.sockets().onClientConnected(client);
        }
        inProcess(server, p -> p.server().clientConnected(router.clientInfo(client)));
        return client;
    }

    /** Returns the user's account, or null if the user is unknown or the password is wrong. */
    public @Nullable String accountOf(String user, String password) {
        if (ClusterSpec.ADMIN.hasCredentials(user, password)) {
            return SubjectRouter.SYSTEM_ACCOUNT;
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
        SimClient identity = connect(connection, server, account, user, library);
        ProtocolClient client = new ProtocolClient(this, identity, receiver, echo, wantsNoResponders);
        identity.attach(client);
        return client;
    }

    /** Runs an action in the server's process: now, after it resumes, or never if no process is running. */
    public void whenAwake(SimServer server, Runnable action) {
        inProcess(server, process -> action.run());
    }

    public boolean onSocketMessage(ProtocolClient client, RoutedMessage message) {
        runtime.observer().onClientSend(now(), client.identity().user(), message.subject());
        return router.onSocketMessage(client, message);
    }

    /** Publishes a message from the client's server in the client's account. */
    public void publish(ProtocolClient client, String subject, byte[] body) {
        interestTable(client.identity().server())
                .publish(null, client.identity().account(), RoutedMessage.of(subject, subject, "", Headers.NONE, body));
    }

    public InterestTable interestTable(int server) {
        return interestTables.get(server);
    }

    /** Returns the number of the current connection between two servers. */
    public int connection(int from, int to) {
        return links.link(from, to).connection();
    }

    /** Returns whether this connection is still open. */
    public boolean isConnectionOpen(int from, int to, int connection) {
        return links.isConnected(from, to) && connection(to, from) == connection;
    }

    /** Returns the other servers that have an open connection to this one. */
    public List<SimServer> connectedTo(SimServer server) {
        return servers.stream()
                .filter(other -> other != server && links.isConnected(server.index(), other.index()))
                .toList();
    }

    /**
     * Unregisters a closed client.
     *
     * @param reason the close reason as NATS reports it
     */
    public void onClientClosed(SimClient client, String reason) {
        router.removeClient(client);
        ServerProcess process = process(servers.get(client.server()));
        if (process != null && process.sockets().onClientClosed(client, reason)) {
            process.server()
                    .clientDisconnected(
                            router.clientInfo(client),
                            client.traffic().out(),
                            client.traffic().in(),
                            reason);
        }
    }

    /** Closes a client connection from the server side. */
    void dropClient(SimClient client, String reason) {
        onClientClosed(client, reason);
        client.onDisconnected();
    }

    void reply(int from, Inbox to, ApiResponse response) {
        if (to.isNone() || linkFaults.isDropped(ServiceMessageFilter.Kind.of(response), from, to.server())) {
            return;
        }
        if (to.isSubject()) {
            router.publish(from, to, response);
        } else {
            serverTransport.send(
                    from,
                    to.server(),
                    ServerTransport.SMALL_MESSAGE_BYTES,
                    () -> router.deliverResponse(from, to, response));
        }
    }

    /** Sends a consumer's message and returns whether it has a recipient. */
    boolean deliver(int from, Inbox to, Delivery delivery) {
        if (to.isSubject()) {
            return router.publish(from, to, delivery);
        } else if (!to.isNone()) {
            serverTransport.send(from, to.server(), delivery.size(), () -> router.deliver(from, to, delivery));
        }
        return true;
    }

    Inbox inbox(int server, String account, String subject) {
        return router.subjectInbox(server, account, subject);
    }

    /** Returns the account of the inbox, or an empty string if its client has disconnected. */
    String accountOf(Inbox inbox) {
        return router.accountOf(inbox);
    }

    /** Returns whether the inbox's client is still connected, as far as server {@code from} can tell. */
    boolean isConnected(int from, Inbox to) {
        return router.isConnected(to) && (from == to.server() || links.isConnected(from, to.server()));
    }

    /** Returns whether a client or a stream subscribes to the subject. */
    boolean hasInterest(int from, String account, String subject) {
        return interestTable(from).hasInterest(account, subject) || router.hasStreamInterest(from, account, subject);
    }

    /** Returns whether a client or a stream subscribes to exactly this subject. */
    boolean hasExactInterest(int from, Outbox.Interest interest) {
        return interestTable(from).hasExactInterest(interest)
                || (interest.queue().isEmpty()
                        && router.hasExactStreamInterest(from, interest.account(), interest.subject()));
    }

    /** Notifies the watchers that a stream leader has subscribed to or unsubscribed from these subjects. */
    void onStreamInterestChange(int from, String account, List<String> subjects) {
        for (SimServer server : servers) {
            for (String subject : subjects) {
                Outbox.Interest interest = new Outbox.Interest(account, subject, "");
                if (interestTable(server.index()).isWatched(interest)) {
                    serverTransport.sendToInterestTable(
                            from,
                            server.index(),
                            ServerTransport.SMALL_MESSAGE_BYTES,
                            table -> table.notifyWatchers(interest));
                }
            }
        }
    }

    /** Publishes a server's message without headers to the account's subscribers and streams. */
    public void publish(int from, String account, String subject, Payload payload) {
        publish(from, account, subject, Headers.NONE, payload);
    }

    /** Publishes a server's message to the account's subscribers and streams. */
    void publish(int from, String account, String subject, Headers headers, Payload payload) {
        router.routeToSubscribers(from, account, subject, "", headers, payload);
        router.routeToStreams(from, account, subject, new PublishRequest(subject, headers, payload, Inbox.NONE));
    }

    /** Returns the accounts by name. */
    public SortedMap<String, AccountConfig> accounts() {
        return accounts;
    }
}
