package wavetank.sim.cluster;

import java.util.List;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.RandomStream;
import wavetank.core.server.JetStreamServer;
import wavetank.sim.cluster.client.ClientRegistry;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.cluster.raft.MultiRaftRuntime;

/**
 * The part of lame-duck mode that follows the leadership transfers (NATS {@code lameDuckMode}): JetStream stops,
 * clients are disconnected one by one after a grace period, and the process exits.
 */
final class LameDuckShutdown {
    /**
     * Maximum time between two client disconnects, as in NATS. Without it, disconnecting even a few clients would take
     * the whole lame-duck period.
     */
    private static final long MAX_CLOSE_INTERVAL = Micros.SECOND;

    private final MultiRaftRuntime runtime;
    private final ClientRegistry registry;
    private final SimServer host;
    private final JetStreamServer server;
    private final Runnable endProcess;
    private final int incarnation;

    LameDuckShutdown(
            MultiRaftRuntime runtime,
            ClientRegistry registry,
            SimServer host,
            JetStreamServer server,
            Runnable endProcess) {
        this.runtime = runtime;
        this.registry = registry;
        this.host = host;
        this.server = server;
        this.endProcess = endProcess;
        this.incarnation = host.incarnation();
    }

    /** Runs the action after {@code delay} µs, unless the process has ended by then. */
    private void runAfterDelay(long delay, Runnable action) {
        runtime.loop().at(runtime.now() + delay, () -> host.runInProcess(incarnation, action));
    }

    /** Starts the shutdown after {@code delay} µs, which gives leadership transfers time to complete. */
    void start(long delay) {
        runAfterDelay(delay, () -> {
            server.stopJetStream();
            List<SimClient> clients = registry.clientsOf(host);
            if (clients.isEmpty()) {
                endProcess.run();
                return;
            }
            ClusterSpec.Options options = host.spec().options();
            long closingNanos = options.lameDuckNanos() - options.lameDuckGraceNanos();
            long interval = Math.min(closingNanos / Micros.NANOS_PER_MICRO / clients.size(), MAX_CLOSE_INTERVAL);
            runAfterDelay(
                    options.lameDuckGraceNanos() / Micros.NANOS_PER_MICRO,
                    () -> closeClients(clients, 0, Math.max(interval, 1)));
        });
    }

    private void closeClients(List<SimClient> clients, int next, long interval) {
        if (clients.get(next).isConnected()) {
            registry.drop(clients.get(next), "Server Shutdown");
        }
        if (next == clients.size() - 1) {
            endProcess.run();
            return;
        }
        long randomDelay =
                runtime.random().below(interval, RandomStream.TIMER_JITTER, host.index(), runtime.now(), next);
        runAfterDelay(Math.max(randomDelay, interval / 2), () -> closeClients(clients, next + 1, interval));
    }
}
