package wavetank.sim.harness.fault;

import java.util.function.BooleanSupplier;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;

/**
 * Simulates the keep-alive of a link whose pings or pongs are being dropped. After two pings without a pong, the sender
 * closes the connection when the third is due and then reconnects (NATS {@code processPingTimer}).
 */
final class PingLossMonitor {
    /** Maximum number of pings without a pong (NATS {@code DEFAULT_PING_MAX_OUT}). */
    private static final int MAX_OUTSTANDING_PINGS = 2;

    /** Delay in µs before a server reconnects (NATS {@code reConnectToRoute}). */
    private static final long RECONNECT_DELAY = Micros.SECOND;

    private final SimCluster cluster;
    private final SimServer from;
    private final SimServer to;
    private final BooleanSupplier isLost;
    private boolean stopped;
    private int pingsOutstanding;

    /**
     * Creates a monitor.
     *
     * @param isLost called at each ping; returns whether the ping or its pong is dropped
     */
    PingLossMonitor(SimCluster cluster, SimServer from, SimServer to, BooleanSupplier isLost) {
        this.cluster = cluster;
        this.from = from;
        this.to = to;
        this.isLost = isLost;
    }

    void scheduleNextPing() {
        long interval = cluster.linkFaults().pingInterval(from, to);
        cluster.loop().at(cluster.now() + interval, this::ping);
    }

    void stop() {
        stopped = true;
    }

    private void ping() {
        if (stopped) {
            return;
        }
        if (!cluster.isConnected(from, to)) {
            pingsOutstanding = 0;
        } else if (pingsOutstanding == MAX_OUTSTANDING_PINGS) {
            pingsOutstanding = 0;
            cluster.linkFaults().reset(from, to);
            cluster.loop().at(cluster.now() + RECONNECT_DELAY, () -> cluster.linkFaults()
                    .reconnect(from, to));
        } else {
            pingsOutstanding = isLost.getAsBoolean() ? pingsOutstanding + 1 : 0;
        }
        scheduleNextPing();
    }
}
