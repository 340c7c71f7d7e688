package wavetank.sim.cluster;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.SECOND;

import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.env.ServerDirectory;
import wavetank.core.server.env.ServerSpec;
import wavetank.sim.cluster.client.SubjectRouter;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.cluster.host.ServiceTimes;
import wavetank.sim.cluster.raft.GroupMember;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.StorageLoss;
import wavetank.sim.net.LinkMatrix;

/**
 * Lifecycle of the server processes: starting, connecting, pausing and ending them, and the effects on their peers and
 * clients.
 */
final class ProcessManager {
    private static final long SHUTDOWN_FLUSH_TIME = 20 * MILLISECOND;
    private static final long LAME_DUCK_PAUSE = SECOND;

    private final SimCluster cluster;
    private final MultiRaftRuntime runtime;
    private final LinkMatrix links;
    private final RandomSource random;
    private final ServerDirectory directory;
    private final SubjectRouter router;
    private long idCounter;
    private long pauseCount;

    /** Id of the latest pause, by server. */
    private final long[] lastPauseId = new long[SimCluster.MAX_SERVERS];

    ProcessManager(SimCluster cluster, ServerDirectory directory, SubjectRouter router) {
        this.cluster = cluster;
        this.runtime = cluster.runtime();
        this.links = cluster.links();
        this.random = cluster.random();
        this.directory = directory;
        this.router = router;
    }

    /** Starts a stopped server. */
    void start(SimServer host) {
        assert !host.isRunning() : host.name() + " runs already";
        if (host.state() == ServerState.POWER_OFF) {
            breakConnections(host);
        }
        host.readFiles(cluster::now, line -> runtime.observer().onLog(cluster.now(), host.name(), LogLevel.WARN, line));
        ServerProcess process =
                new ServerProcess(cluster, host, runtime, random, cluster.spec().timings());
        JetStreamServer server = new JetStreamServer(
                serverSpec(host), directory, cluster.accounts(), host.disk(), host.clock(), random, process);
        host.startSyncing(cluster.now(), syncInterval(host), random);
        process.run(server);
        notifyStateChange(host);
        for (SimServer other : cluster.servers()) {
            if (other != host && other.isRunning()) {
                boolean sameCluster = other.cluster().equals(host.cluster());
                dial(host, other, sameCluster ? 0 : ServiceTimes.GATEWAY_DIAL_DELAY);
            }
        }
    }

    /** Returns the sync interval in µs; 0 means every write is synced. */
    private long syncInterval(SimServer host) {
        ClusterSpec.Options options = host.spec().options();
        boolean always = options.syncAlways() || host.profile().syncsEveryWrite();
        return always ? 0 : options.syncIntervalNanos() / NANOS_PER_MICRO;
    }

    private ServerSpec serverSpec(SimServer host) {
        ClusterSpec.Server s = host.spec();
        return new ServerSpec(
                host.index(),
                s.name(),
                host.release(),
                s.cluster(),
                "127.0.0.1",
                serverId(),
                s.tags(),
                "",
                cluster.servers().size(),
                s.maxMemory(),
                s.maxStorage(),
                s.options().syncIntervalNanos(),
                s.options().syncAlways(),
                s.options().maxHaAssets(),
                s.options().uniqueTag(),
                s.options().metaCompact(),
                s.options().metaCompactSize(),
                host.clock().at(cluster.now()));
    }

    /** Returns an id shaped like a server nkey: N followed by 55 base-32 characters. */
    private String serverId() {
        String alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
        StringBuilder id = new StringBuilder("N");
        long counter = idCounter++;
        for (int i = 0; i < 55; i++) {
            id.append(alphabet.charAt((int) random.below(32, RandomStream.IDS, SimCluster.NO_GROUP, counter, i)));
        }
        return id.toString();
    }

    void dial(SimServer a, SimServer b) {
        dial(a, b, 0);
    }

    private void dial(SimServer a, SimServer b, long extraDelay) {
        int incarnationA = a.incarnation();
        int incarnationB = b.incarnation();
        long jitter = random.below(
                ServiceTimes.DIAL_JITTER,
                RandomStream.TICKER,
                links.link(a.index(), b.index()).number(),
                cluster.now(),
                incarnationA);
        long delay = ServiceTimes.BOOT + extraDelay + ServiceTimes.DIAL_MIN + jitter;
        cluster.loop().at(cluster.now() + delay, () -> {
            if (a.incarnation() == incarnationA && b.incarnation() == incarnationB) {
                connect(a, b);
            }
        });
    }

    private void connect(SimServer a, SimServer b) {
        boolean unreachable =
                a.isPaused() || b.isPaused() || cluster.linkFaults().isCut(a, b);
        if (unreachable || !a.isRunning() || !b.isRunning() || links.isConnected(a.index(), b.index())) {
            return;
        }
        runtime.linkController().connect(a.index(), b.index(), true);
        cluster.serverTransport().onRouteConnected(a.index(), b.index());
        cluster.interestTable(a.index()).onRouteConnected(b.index());
        cluster.interestTable(b.index()).onRouteConnected(a.index());
        cluster.inProcess(a, p -> p.onRouteConnected(b));
        cluster.inProcess(b, p -> p.onRouteConnected(a));
    }

    /**
     * Sends SIGKILL: the process ends immediately and its connections close. Data written to the operating system
     * survives.
     */
    void kill(SimServer host) {
        terminate(host, ServerState.KILLED);
    }

    private void terminate(SimServer host, ServerState state) {
        halt(host, state);
        breakConnections(host);
        notifyStateChange(host);
    }

    /** Exits cleanly. Messages that the process has already written are still delivered. */
    private void exit(SimServer host) {
        halt(host, ServerState.DOWN);
        for (SimServer other : cluster.servers()) {
            runtime.linkController().closeGracefully(host.index(), other.index());
            cluster.inProcess(other, p -> p.onRouteDisconnected(host));
        }
        router.disconnectClientsOf(host.index());
        cluster.clientLinks().dropHeldMessages(host.index());
        notifyStateChange(host);
    }

    /** Ends the process without notifying peers or clients. */
    private void halt(SimServer host, ServerState state) {
        runtime.crashPoints().disarm(host);
        for (GroupMember member : runtime.membersOf(host.index())) {
            member.stop();
        }
        runtime.reportLoss(host, host.storedGroupNames(true), StorageLoss.MEMORY);
        host.stopSyncing(cluster.now());
        cluster.interestTable(host.index()).clear();
        runtime.discard(host.drainBacklog());
        runtime.reportLoss(host, host.onProcessEnded(state, cluster.now()), StorageLoss.UNSYNCED);
    }

    private void breakConnections(SimServer host) {
        for (SimServer other : cluster.servers()) {
            runtime.linkController().connect(host.index(), other.index(), false);
            cluster.inProcess(other, p -> p.onRouteDisconnected(host));
        }
        router.disconnectClientsOf(host.index());
        cluster.clientLinks().dropHeldMessages(host.index());
    }

    /**
     * Powers off the machine, whether or not a process is running. {@code mode} decides what happens to unsynced
     * writes. Peers are not notified; their connections stay open but dead until the server restarts.
     */
    void powerOff(SimServer host, UnsyncedWritePolicy mode) {
        if (host.isRunning()) {
            halt(host, ServerState.POWER_OFF);
        }
        host.setState(ServerState.POWER_OFF);
        runtime.reportLoss(host, host.powerOff(cluster.now(), mode, random), StorageLoss.UNSYNCED);
        notifyStateChange(host);
    }

    private void notifyStateChange(SimServer host) {
        runtime.observer().onServerStateChange(cluster.now(), host.index(), host.state());
    }

    /** Sends SIGTERM: the server transfers its leaderships, notifies its peers and exits. */
    void stop(SimServer host) {
        JetStreamServer server = host.serverOrNull();
        assert server != null : host.name() + " does not run";
        runtime.crashPoints().disarm(host);
        server.shutDown();
        host.setState(ServerState.STOPPING);
        notifyStateChange(host);
        scheduleExit(host);
    }

    private void scheduleExit(SimServer host) {
        int incarnation = host.incarnation();
        cluster.loop().at(cluster.now() + SHUTDOWN_FLUSH_TIME, () -> {
            if (host.isRunning() && host.incarnation() == incarnation) {
                exit(host);
            }
        });
    }

    /** Immediately ends a process that is shutting down. */
    void exitNow(SimServer host) {
        terminate(host, ServerState.DOWN);
    }

    /**
     * Enters lame-duck mode: the server refuses new clients, transfers its leaderships, waits a second if it had any,
     * and exits after disconnecting its clients.
     */
    void lameDuck(SimServer host) {
        JetStreamServer server = host.serverOrNull();
        assert server != null : host.name() + " does not run";
        runtime.crashPoints().disarm(host);
        host.setState(ServerState.LAME_DUCK);
        notifyStateChange(host);
        boolean wasLeader = server.enterLameDuckMode();
        new LameDuckShutdown(cluster, host, server, () -> scheduleExit(host)).start(wasLeader ? LAME_DUCK_PAUSE : 0);
    }

    /** Sends SIGSTOP: the process does nothing, and incoming messages are queued. */
    void pause(SimServer host) {
        runtime.unquiesceGroupsOn(host);
        host.setState(ServerState.PAUSED);
        host.pauseSyncing(cluster.now());
        notifyStateChange(host);
        lastPauseId[host.index()] = ++pauseCount;
        for (SimServer other : cluster.servers()) {
            if (other != host) {
                scheduleStaleConnectionClose(host, other);
            }
        }
    }

    /**
     * Makes a peer close its stale connection to a paused server, unless by then the server has resumed or the peer is
     * paused too.
     */
    private void scheduleStaleConnectionClose(SimServer paused, SimServer other) {
        long pauseId = lastPauseId[paused.index()];
        cluster.loop().at(cluster.now() + cluster.linkFaults().staleAfter(paused, other), () -> {
            if (paused.isPaused() && lastPauseId[paused.index()] == pauseId && !other.isPaused()) {
                cluster.linkFaults().reset(paused, other);
            }
        });
    }

    /** Sends SIGCONT: the process handles its queued messages in order, then its expired timers. */
    void resume(SimServer host) {
        host.setState(ServerState.UP);
        host.resumeSyncing(cluster.now());
        notifyStateChange(host);
        runtime.releaseBacklog(host);
        for (SimServer other : cluster.servers()) {
            if (other.isPaused()) {
                scheduleStaleConnectionClose(other, host);
            }
            boolean disconnected =
                    other != host && other.isRunning() && !links.isConnected(host.index(), other.index());
            if (disconnected) {
                dial(host, other);
            }
        }
    }
}
