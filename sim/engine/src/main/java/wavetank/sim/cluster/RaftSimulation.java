package wavetank.sim.cluster;

import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.WallClock;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.cluster.raft.DiskLatencyModel;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.RaftMessageFilter;
import wavetank.sim.cluster.raft.RaftObserver;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Latency;
import wavetank.sim.net.LinkMatrix;

/**
 * A simulation of Raft groups without JetStream, for benchmarks and property tests of the protocol. It uses the same
 * Raft runtime as {@link SimCluster}.
 *
 * <p>Servers are numbered from 0 and start out running and connected. Time advances only when the caller steps or runs
 * the simulation. All times are virtual µs.
 */
public final class RaftSimulation {
    /**
     * Configuration of a simulation.
     *
     * @param servers number of servers, at most {@link SimCluster#MAX_SERVERS}
     * @param network latency between any two servers
     * @param disk write and sync latencies
     * @param profile the server version
     * @param syncInterval time between log syncs in µs; 0 to sync every write
     * @param snapshotInterval number of entries after which a member takes a snapshot and compacts its log
     */
    public record Spec(
            long seed,
            int servers,
            Latency network,
            ClusterSpec.Disk disk,
            RaftTimings timings,
            RaftProfile profile,
            long syncInterval,
            int snapshotInterval) {
        private static final int DEFAULT_SNAPSHOT_INTERVAL = 8_192;

        /** NATS {@code defaultSyncInterval}. */
        private static final long DEFAULT_SYNC_INTERVAL = 2 * MINUTE;

        /** Returns a configuration with the default latencies and timers, and infrequent snapshots. */
        public static Spec of(long seed, int servers) {
            return new Spec(
                    seed,
                    servers,
                    ClusterSpec.Network.DEFAULT.route(),
                    ClusterSpec.Disk.DEFAULT,
                    RaftTimings.PRODUCTION,
                    RaftProfile.V2_14_5,
                    DEFAULT_SYNC_INTERVAL,
                    DEFAULT_SNAPSHOT_INTERVAL);
        }

        public Spec withSnapshotInterval(int entries) {
            return new Spec(seed, servers, network, disk, timings, profile, syncInterval, entries);
        }

        public Spec withProfile(RaftProfile newProfile) {
            long interval = newProfile.syncsEveryWrite() ? 0 : syncInterval;
            return new Spec(seed, servers, network, disk, timings, newProfile, interval, snapshotInterval);
        }
    }

    private final Spec spec;
    private final MultiRaftRuntime runtime;
    private final EventLoop loop;
    private final List<SimServer> servers = new ArrayList<>();
    private final List<RaftSimulationGroup> simulationGroups = new ArrayList<>();

    public RaftSimulation(Spec spec) {
        assert spec.servers() <= SimCluster.MAX_SERVERS : spec.servers();
        this.spec = spec;
        RandomSource random = new RandomSource(spec.seed());
        LinkMatrix links = new LinkMatrix(spec.servers(), spec.network());
        this.runtime = new MultiRaftRuntime(
                links,
                random,
                new DiskLatencyModel(random, spec.disk().write(), spec.disk().sync()));
        this.loop = runtime.loop();

        WallClock clock = new WallClock(ClusterSpec.of(spec.seed(), List.of()).epoch());
        for (int i = 0; i < spec.servers(); i++) {
            SimServer server =
                    new SimServer(i, ClusterSpec.server("n" + (i + 1), "C1"), clock, spec.profile(), runtime);
            server.boot(spec.syncInterval());
            servers.add(server);
        }
        for (SimServer server : servers) {
            reconnect(server.index());
        }
    }

    /**
     * Adds a group and starts its members.
     *
     * @param peers bit set of server indexes
     */
    public RaftSimulationGroup addGroup(long peers) {
        RaftSimulationGroup group =
                new RaftSimulationGroup(this, runtime.getOrCreateGroup("G" + simulationGroups.size()), peers);
        simulationGroups.add(group);
        for (SimServer server : servers) {
            if (isUp(server.index())) {
                group.start(server);
            }
        }
        return group;
    }

    // ---- time

    public long now() {
        return loop.now();
    }

    /** Runs the next event if it is due by {@code time}, and returns whether it did. */
    public boolean step(long time) {
        return loop.step(time);
    }

    /** Runs all events up to and including {@code time}, then advances the clock to it. */
    public void runUntil(long time) {
        loop.runUntil(time);
    }

    /** Runs until {@code done} is true, for at most {@code timeout} µs from now, and returns whether it became true. */
    public boolean runUntil(long timeout, BooleanSupplier done) {
        return loop.runUntil(now() + timeout, done);
    }

    /**
     * Runs for up to 30 s until every group has a leader known to all of its running members, and returns whether that
     * happened.
     */
    public boolean awaitLeaders() {
        return runUntil(30 * SECOND, () -> simulationGroups.stream().allMatch(RaftSimulationGroup::hasStableLeader));
    }

    /**
     * Returns the number of events so far, including the heartbeat events of idle groups that were skipped (see
     * {@link #skipHeartbeats}).
     */
    public long eventCount() {
        return loop.eventCount();
    }

    /** Returns the number of Raft messages delivered so far. */
    public long messageCount() {
        return runtime.messageCount();
    }

    /** Returns a digest of all state changes. Equal runs have equal digests. */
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

    public void setObserver(ClusterObserver observer) {
        runtime.setObserver(observer == ClusterObserver.NONE ? RaftObserver.NONE : observer);
    }

    // ---- faults

    /** Returns whether the server is running and not paused. */
    public boolean isUp(int server) {
        return servers.get(server).state() == ServerState.UP;
    }

    /** Simulates SIGKILL: the server's Raft nodes stop immediately and its connections close. Its files survive. */
    public void kill(int server) {
        assert isUp(server) || isPaused(server) : server + " is not running";
        servers.get(server).halt(ServerState.KILLED);
        for (RaftSimulationGroup group : simulationGroups) {
            group.onServerStopped(server);
        }
        disconnect(server);
    }

    /**
     * Powers off the server and closes its connections. {@code unsyncedWrites} decides what happens to unsynced writes.
     *
     * @return whether any log entries were lost
     */
    public boolean powerOff(int server, UnsyncedWritePolicy unsyncedWrites) {
        if (isUp(server) || isPaused(server)) {
            kill(server);
        }
        return servers.get(server).powerOff(unsyncedWrites);
    }

    /** Restarts a stopped server from its files and connects it immediately. */
    public void restart(int server) {
        assert !isUp(server) && !isPaused(server) : server + " is running";
        SimServer host = servers.get(server);
        host.boot(spec.syncInterval());
        reconnect(server);
        for (RaftSimulationGroup group : simulationGroups) {
            group.start(host);
        }
    }

    /** Closes all connections of the server. Its process keeps running. */
    public void disconnect(int server) {
        setConnected(server, false);
    }

    /** Connects the server to all running servers. */
    public void reconnect(int server) {
        setConnected(server, true);
    }

    private void setConnected(int server, boolean connected) {
        for (int other = 0; other < spec.servers(); other++) {
            if (other != server && (!connected || isUp(other) || isPaused(other))) {
                runtime.linkController().setConnected(server, other, connected);
            }
        }
    }

    /** Simulates SIGSTOP: the process does nothing, and incoming messages are queued. */
    public void pause(int server) {
        assert isUp(server) : server + " is not running";
        servers.get(server).pause();
    }

    /** Simulates SIGCONT: the process handles its queued messages in order, then its expired timers. */
    public void resume(int server) {
        SimServer host = servers.get(server);
        assert host.isPaused() : server + " is not paused";
        host.resume();
    }

    public boolean isPaused(int server) {
        return servers.get(server).isPaused();
    }

    /** Deletes all data of a stopped server. */
    public void wipe(int server) {
        assert !isUp(server) && !isPaused(server) : server + " is running";
        servers.get(server).wipe();
    }

    /** Sets the filter that drops messages; null removes it. */
    public void setMessageFilter(@Nullable RaftMessageFilter filter) {
        runtime.setMessageFilter(filter);
    }

    /** Sends messages as datagrams from now on, so that they can overtake each other. */
    public void useDatagrams() {
        runtime.setOrderedDelivery(false);
    }

    /** Sets the latency of one direction of a link. */
    public void setLatency(int from, int to, Latency latency) {
        runtime.linkController().setLatency(from, to, latency);
    }

    /** Cuts one direction of a link. Messages are dropped, and retransmitted after the link is healed. */
    public void cut(int from, int to) {
        runtime.linkController().cut(from, to, true);
    }

    /** Removes one cut from the link. */
    public void heal(int from, int to) {
        runtime.linkController().heal(from, to);
    }

    // ---- used by the groups

    void startMember(RaftSimulationGroup group, int server) {
        assert isUp(server) : server + " is not running";
        group.start(servers.get(server));
    }

    @Nullable
    RaftStorage storage(String group, int server) {
        return servers.get(server).storage(group);
    }

    EventLoop loop() {
        return loop;
    }

    MultiRaftRuntime runtime() {
        return runtime;
    }

    Spec spec() {
        return spec;
    }
}
