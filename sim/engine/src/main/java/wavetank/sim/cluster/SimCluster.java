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

/** A cluster, or several joined by gateways, in one process: servers, links, clients, faults, under virtual time. */
public final class SimCluster {
    /** Random bits that pick the middle of a distribution. */
    public static final long MEDIAN_BITS = 1L << 63;

    /** More servers than that have no place in a set of peers. */
    public static final int MAX_SERVERS = 64;

    /** Group number of everything that belongs to no group, in draws of latencies. */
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

    // ---- what there is

    public ClusterSpec spec() {
        return spec;
    }

    /** The servers, in topology order; the place in the list is the peer index. */
    public List<SimServer> servers() {
        return servers;
    }

    /** The server of that name, or null. */
    public @Nullable SimServer server(String name) {
        int index = directory.indexOfName(name);
        return index < 0 ? null : servers.get(index);
    }

    /** Their names, in the same order; grows with the cluster. */
    public List<String> names() {
        return directory.names();
    }

    /** The loop that moves it. */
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

    /** Over all that has changed in its groups so far. */
    public long digest() {
        return runtime.digest();
    }

    /** RAFT messages delivered so far. */
    public long raftMessageCount() {
        return runtime.messageCount();
    }

    /** Whether heartbeats of groups at rest may be skipped where nobody would see it: nothing but the time it takes depends on it. */
    public void skipHeartbeats(boolean skip) {
        runtime.setSkipHeartbeats(skip);
    }

    /** Sets who watches. */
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

    /** One server more, with an empty disk; it is started at once and finds the others. */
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

    /** Starts a server that does not run. */
    public void start(SimServer host) {
        processes.start(host);
    }

    /** SIGKILL: the process is gone at once, its connections break, its files stay as the operating system has them. */
    public void kill(SimServer host) {
        processes.kill(host);
    }

    /**
     * The machine stops, whether a process runs on it or not: what was written and not synced is lost, or not, as {@code mode} says. Others
     * hear nothing: their connections to it are there, and dead, until it starts again.
     */
    public void powerOff(SimServer host, UnsyncedWritePolicy mode) {
        processes.powerOff(host, mode);
    }

    /** SIGTERM: leaders hand over, the others are told, the process ends. */
    public void stop(SimServer host) {
        processes.stop(host);
    }

    /** Ends a process that is on its way out, at once. */
    public void exitNow(SimServer host) {
        processes.exitNow(host);
    }

    /** Lame-duck mode: it takes no more clients, hands over, waits a second if it led anything, and ends when its clients have gone. */
    public void lameDuck(SimServer host) {
        processes.lameDuck(host);
    }

    /** SIGSTOP: nothing happens in it, what comes waits. */
    public void pause(SimServer host) {
        processes.pause(host);
    }

    /** SIGCONT: what has come is taken in order, then what has run out meanwhile. */
    public void resume(SimServer host) {
        processes.resume(host);
    }

    /** Two servers that are not connected find each other soon. */
    void dial(SimServer a, SimServer b) {
        processes.dial(a, b);
    }

    /** Does something in a server's process, if there is one: now, or when it wakes up. */
    void inProcess(SimServer host, Consumer<ServerProcess> action) {
        ServerProcess process = process(host);
        if (process != null) {
            process.whenAwake(() -> action.accept(process));
        }
    }

    private @Nullable ServerProcess process(SimServer host) {
        JetStreamServer server = host.serverOrNull();
        return server == null ? null : (ServerProcess) server.world();
    }

    /** Where servers die in the middle of what they do. */
    public CrashPoints crashPoints() {
        return runtime.crashPoints();
    }

    /** What servers say to each other outside of groups. */
    public ServerTransport serverTransport() {
        return serverTransport;
    }

    /** What clients and their servers say to each other. */
    public ClientTransport clientTransport() {
        return clientTransport;
    }

    /** Between servers and their clients. */
    public ClientLinks clientLinks() {
        return clientLinks;
    }

    /** Whether a client that dials that server gets through. */
    public boolean isReachable(SimServer server) {
        return server.acceptsClients() && !clientLinks.isCut(server.index());
    }

    /** The clients that are connected to a server, in the order in which they came. */
    List<SimClient> clientsOf(SimServer host) {
        ServerProcess process = process(host);
        return process == null ? List.of() : process.sockets().connectedClients();
    }

    /** Which servers have too much to do. */
    public OverloadModel overload() {
        return runtime.overload();
    }

    /** What disks do to files, and how they fail. */
    public DiskController diskFaults() {
        return diskFaults;
    }

    /** From now on nothing can be written to that server's disk, or again. */
    public void setDiskFull(SimServer host, boolean full) {
        host.setDiskFull(full);
    }

    /** Deletes the store directory of a server that does not run. */
    public void wipe(SimServer host) {
        assert !host.isRunning() : host.name() + " runs";
        runtime.wipe(host);
    }

    /** Whether every server knows every other one well enough to place something there. */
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

    /** What may go wrong on them. */
    public LinkFaults linkFaults() {
        return linkFaults;
    }

    /** The connection between two servers is closed at both ends. */
    void disconnect(SimServer a, SimServer b) {
        runtime.linkController().connect(a.index(), b.index(), false);
        inProcess(a, p -> p.onRouteDisconnected(b));
        inProcess(b, p -> p.onRouteDisconnected(a));
    }

    /** Whether a fault cuts the link from one server to another, or what it held back is still under way. */
    public boolean isBlocked(SimServer from, SimServer to) {
        return links.link(from.index(), to.index()).isBlocked(now());
    }

    /** Whether there is a connection from one server to another. */
    public boolean isConnected(SimServer from, SimServer to) {
        return links.isConnected(from.index(), to.index());
    }

    // ---- clients

    /** Connects a client to a server that runs. */
    public SimClient connect(SimServer server, String account, String user) {
        return connect(server, account, user, ClientLibrary.NONE);
    }

    /** Connects a client that says what it is to a server that runs. */
    public SimClient connect(SimServer server, String account, String user, ClientLibrary library) {
        return connect(nextConnectionId(), server, account, user, library);
    }

    /** The number of a connection that begins; who it is may be said later. */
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

    /** The account of a user with that password, or null: no such user, or another password. */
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

    /** Connects a client that subscribes and publishes; {@code receiver} gets what its subscriptions get. {@code connection}: from {@link #nextConnectionId}. */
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

    /** Does something in a server's process: now, or when it wakes up; not at all when none runs. */
    public void whenAwake(SimServer server, Runnable action) {
        inProcess(server, process -> action.run());
    }

    public boolean onSocketMessage(ProtocolClient client, RoutedMessage message) {
        runtime.observer().onClientSend(now(), client.identity().user(), message.subject());
        return router.onSocketMessage(client, message);
    }

    /** A message of the server that a client is connected to, in the client's account. */
    public void publish(ProtocolClient client, String subject, byte[] body) {
        interestTable(client.identity().server())
                .publish(null, client.identity().account(), RoutedMessage.of(subject, subject, "", Headers.NONE, body));
    }

    public InterestTable interestTable(int server) {
        return interestTables.get(server);
    }

    /** The number of the connection between two servers. */
    public int connection(int from, int to) {
        return links.link(from, to).connection();
    }

    /** Whether that connection is still there. */
    public boolean isConnectionOpen(int from, int to, int connection) {
        return links.isConnected(from, to) && connection(to, from) == connection;
    }

    /** The servers whose routes to this one are up, itself not among them. */
    public List<SimServer> connectedTo(SimServer server) {
        return servers.stream()
                .filter(other -> other != server && links.isConnected(server.index(), other.index()))
                .toList();
    }

    /** {@code reason}: in NATS's words. */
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

    /** Its server breaks the connection. */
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

    /** Whether anybody gets it. */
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

    /** Whose inbox that is; empty when nobody waits any more. */
    String accountOf(Inbox inbox) {
        return router.accountOf(inbox);
    }

    /** Whether a client is there still, as far as that server can know. */
    boolean isConnected(int from, Inbox to) {
        return router.isConnected(to) && (from == to.server() || links.isConnected(from, to.server()));
    }

    /** Whether somebody listens, or a stream keeps what is told on that subject. */
    boolean hasInterest(int from, String account, String subject) {
        return interestTable(from).hasInterest(account, subject) || router.hasStreamInterest(from, account, subject);
    }

    /** Whether somebody has subscribed to exactly that, or a stream that has it among its subjects. */
    boolean hasExactInterest(int from, Outbox.Interest interest) {
        return interestTable(from).hasExactInterest(interest)
                || (interest.queue().isEmpty()
                        && router.hasExactStreamInterest(from, interest.account(), interest.subject()));
    }

    /** A stream that is led at that server has begun to listen there, or has ceased to: word of it goes to those who want to know. */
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

    /** A message without headers of a server's own, to all who listen in that account, streams among them. */
    public void publish(int from, String account, String subject, Payload payload) {
        publish(from, account, subject, Headers.NONE, payload);
    }

    /** A message of a server's own, to all who listen in that account, streams among them. */
    void publish(int from, String account, String subject, Headers headers, Payload payload) {
        router.routeToSubscribers(from, account, subject, "", headers, payload);
        router.routeToStreams(from, account, subject, new PublishRequest(subject, headers, payload, Inbox.NONE));
    }

    /** The accounts, by name. */
    public SortedMap<String, AccountConfig> accounts() {
        return accounts;
    }
}
