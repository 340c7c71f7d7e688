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

/** The servers' processes: how they start and find each other, pause, and come to an end, and what others notice of it. */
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

    /** By server: the number of its last pause. */
    private final long[] lastPauseId = new long[SimCluster.MAX_SERVERS];

    ProcessManager(SimCluster cluster, ServerDirectory directory, SubjectRouter router) {
        this.cluster = cluster;
        this.runtime = cluster.runtime();
        this.links = cluster.links();
        this.random = cluster.random();
        this.directory = directory;
        this.router = router;
    }

    /** Starts a server that does not run. */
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

    /** µs; 0 = every write. */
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

    /** The shape of an nkey of a server: N and 55 characters of base 32. */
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

    /** SIGKILL: the process is gone at once, its connections break, its files stay as the operating system has them. */
    void kill(SimServer host) {
        terminate(host, ServerState.KILLED);
    }

    private void terminate(SimServer host, ServerState state) {
        halt(host, state);
        breakConnections(host);
        notifyStateChange(host);
    }

    /** The process ends by itself: what it has written to its connections still arrives. */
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

    /** The process is gone; nobody is told. */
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
     * The machine stops, whether a process runs on it or not: what was written and not synced is lost, or not, as {@code mode} says. Others
     * hear nothing: their connections to it are there, and dead, until it starts again.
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

    /** SIGTERM: leaders hand over, the others are told, the process ends. */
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

    /** Ends a process that is on its way out, at once. */
    void exitNow(SimServer host) {
        terminate(host, ServerState.DOWN);
    }

    /** Lame-duck mode: it takes no more clients, hands over, waits a second if it led anything, and ends when its clients have gone. */
    void lameDuck(SimServer host) {
        JetStreamServer server = host.serverOrNull();
        assert server != null : host.name() + " does not run";
        runtime.crashPoints().disarm(host);
        host.setState(ServerState.LAME_DUCK);
        notifyStateChange(host);
        boolean wasLeader = server.enterLameDuckMode();
        new LameDuckShutdown(cluster, host, server, () -> scheduleExit(host)).start(wasLeader ? LAME_DUCK_PAUSE : 0);
    }

    /** SIGSTOP: nothing happens in it, what comes waits. */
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

    /** Another server closes its connection to a paused one in a while, unless that goes on or it is paused itself then. */
    private void scheduleStaleConnectionClose(SimServer paused, SimServer other) {
        long pauseId = lastPauseId[paused.index()];
        cluster.loop().at(cluster.now() + cluster.linkFaults().staleAfter(paused, other), () -> {
            if (paused.isPaused() && lastPauseId[paused.index()] == pauseId && !other.isPaused()) {
                cluster.linkFaults().reset(paused, other);
            }
        });
    }

    /** SIGCONT: what has come is taken in order, then what has run out meanwhile. */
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
