package wavetank.sim.cluster;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.server.JetStreamServer;
import wavetank.sim.cluster.client.ClientLinks;
import wavetank.sim.cluster.client.ClientRegistry;
import wavetank.sim.cluster.client.SubjectRouter;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.cluster.host.ServiceTimes;
import wavetank.sim.cluster.raft.MultiRaftRuntime;

/**
 * Lifecycle of the server processes: starting, pausing and ending them, and the effects on their peers and
 * clients.
 */
final class ProcessManager {
    private static final long SHUTDOWN_FLUSH_TIME = 20 * MILLISECOND;
    /** Time in µs that a server entering lame-duck mode allows for its leadership transfers to complete. */
    private static final long LEADERSHIP_TRANSFER_WAIT = SECOND;

    private final MultiRaftRuntime runtime;
    private final ProcessLauncher launcher;
    private final List<SimServer> servers;
    private final RouteManager routes;
    private final ClientLinks clientLinks;
    private final ClientRegistry clients;
    private final SubjectRouter router;
    private long pauseCount;

    /** Id of the latest pause, by server. */
    private final long[] lastPauseId = new long[Host.MAX_HOSTS];

    ProcessManager(
            MultiRaftRuntime runtime,
            ProcessLauncher launcher,
            List<SimServer> servers,
            RouteManager routes,
            ClientLinks clientLinks,
            ClientRegistry clients,
            SubjectRouter router) {
        this.runtime = runtime;
        this.launcher = launcher;
        this.servers = servers;
        this.routes = routes;
        this.clientLinks = clientLinks;
        this.clients = clients;
        this.router = router;
    }

    /** Starts a stopped server. */
    void start(SimServer host) {
        assert !host.isRunning() : host.name() + " is already running";
        if (host.state() == ServerState.POWER_OFF) {
            closeConnections(host, false);
        }
        launcher.launch(host);
        notifyStateChange(host);
        for (SimServer other : servers) {
            if (other != host && other.isRunning()) {
                boolean sameCluster = other.cluster().equals(host.cluster());
                routes.dial(host, other, sameCluster ? 0 : ServiceTimes.GATEWAY_DIAL_DELAY);
            }
        }
    }

    /**
     * Simulates SIGKILL: the process ends immediately and its connections close. Data written to the operating system
     * survives.
     */
    void kill(SimServer host) {
        terminate(host, ServerState.KILLED, false);
    }

    /**
     * Ends the process and closes its connections.
     *
     * @param graceful whether the messages that it has already written are still delivered
     */
    private void terminate(SimServer host, ServerState state, boolean graceful) {
        halt(host, state);
        closeConnections(host, graceful);
        notifyStateChange(host);
    }

    /** Ends the process without notifying peers or clients. */
    private void halt(SimServer host, ServerState state) {
        host.halt(state);
        router.onProcessEnded(host.index());
        clients.onProcessEnded(host);
    }

    private void closeConnections(SimServer host, boolean graceful) {
        for (SimServer peer : servers) {
            routes.closeAfterExit(host, peer, graceful);
        }
        clients.disconnectClientsOf(host);
        clientLinks.dropHeldMessages(host.index());
    }

    /**
     * Powers off the machine, whether or not a process is running. {@code unsyncedWrites} decides what happens to unsynced
     * writes. Peers are not notified; their connections stay open but dead until the server restarts.
     */
    void powerOff(SimServer host, UnsyncedWritePolicy unsyncedWrites) {
        if (host.isRunning()) {
            halt(host, ServerState.POWER_OFF);
        }
        host.powerOff(unsyncedWrites);
        notifyStateChange(host);
    }

    private void notifyStateChange(SimServer host) {
        runtime.observer().onServerStateChange(runtime.now(), host.index(), host.state());
    }

    /** Simulates SIGTERM: the server transfers its leaderships, notifies its peers and exits. */
    void stop(SimServer host) {
        JetStreamServer server = host.serverOrNull();
        assert server != null : host.name() + " is not running";
        host.beginShutdown(ServerState.STOPPING);
        server.shutDown();
        notifyStateChange(host);
        scheduleExit(host);
    }

    private void scheduleExit(SimServer host) {
        int incarnation = host.incarnation();
        runtime.loop().at(runtime.now() + SHUTDOWN_FLUSH_TIME, () -> {
            if (host.isRunning() && host.incarnation() == incarnation) {
                terminate(host, ServerState.DOWN, true);
            }
        });
    }

    /** Immediately ends a process that is shutting down. */
    void exitNow(SimServer host) {
        terminate(host, ServerState.DOWN, false);
    }

    /**
     * Enters lame-duck mode: the server refuses new clients, transfers its leaderships, waits a second if it had any,
     * and exits after disconnecting its clients.
     */
    void enterLameDuckMode(SimServer host) {
        JetStreamServer server = host.serverOrNull();
        assert server != null : host.name() + " is not running";
        host.beginShutdown(ServerState.LAME_DUCK);
        notifyStateChange(host);
        boolean wasLeader = server.enterLameDuckMode();
        new LameDuckShutdown(runtime, clients, host, server, () -> scheduleExit(host))
                .start(wasLeader ? LEADERSHIP_TRANSFER_WAIT : 0);
    }

    /** Simulates SIGSTOP: the process does nothing, and incoming messages are queued. */
    void pause(SimServer host) {
        host.pause();
        notifyStateChange(host);
        lastPauseId[host.index()] = ++pauseCount;
        for (SimServer other : servers) {
            if (other != host) {
                scheduleStaleConnectionClose(host, other);
            }
        }
    }

    /**
     * Schedules a peer to close its connection to a paused server when the stale-connection timeout expires, unless by
     * then the server has resumed or the peer is paused too.
     */
    private void scheduleStaleConnectionClose(SimServer paused, SimServer other) {
        long pauseId = lastPauseId[paused.index()];
        runtime.loop().at(runtime.now() + routes.timeUntilStale(paused, other), () -> {
            if (paused.isPaused() && lastPauseId[paused.index()] == pauseId && !other.isPaused()) {
                routes.reset(paused, other);
            }
        });
    }

    /** Simulates SIGCONT: the process handles its queued messages in order, then its expired timers. */
    void resume(SimServer host) {
        host.resume();
        notifyStateChange(host);

        for (SimServer other : servers) {
            if (other.isPaused()) {
                scheduleStaleConnectionClose(other, host);
            }
            boolean disconnected = other != host && other.isRunning() && !routes.isConnected(host, other);
            if (disconnected) {
                routes.dial(host, other, 0);
            }
        }
    }
}
