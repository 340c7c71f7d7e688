package wavetank.bench.raft;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/**
 * Measures one complete failover per operation. The leader is lost, the followers time out after 4 to 9 virtual
 * seconds, a new leader commits its first entry, and the old leader returns and catches up. This takes 24, 42 and 61
 * simulation events with 3, 5 and 7 peers, respectively.
 *
 * <p>Target: 0.8, 0.4 and 0.25 million failovers per second for these group sizes, with no allocation unless a server
 * restarts.
 */
public class ElectionBench extends BenchmarkDefaults {
    /** Keeps the log short, because a restart replays everything since the last snapshot. */
    private static final int KILL_SIMULATION_SNAPSHOT_INTERVAL = 64;

    @Param({"3", "5", "7"})
    public int peers = 3;

    private RaftSimulation disconnectSimulation =
            new RaftSimulation(RaftSimulation.Spec.of(RaftSimulations.SEED, peers));
    private RaftSimulationGroup disconnectGroup = disconnectSimulation.addGroup(1);
    private RaftSimulation killSimulation = disconnectSimulation;
    private RaftSimulationGroup killGroup = disconnectGroup;

    @Setup
    public void setUp() {
        RaftSimulation.Spec spec = RaftSimulation.Spec.of(RaftSimulations.SEED, peers);
        disconnectSimulation = new RaftSimulation(spec);
        disconnectGroup = disconnectSimulation.addGroup(RaftSimulations.maskOfFirstServers(peers));
        RaftSimulations.awaitLeaders(disconnectSimulation);
        killSimulation = new RaftSimulation(spec.withSnapshotInterval(KILL_SIMULATION_SNAPSHOT_INTERVAL));
        killGroup = killSimulation.addGroup(RaftSimulations.maskOfFirstServers(peers));
        RaftSimulations.awaitLeaders(killSimulation);
    }

    /** Disconnects and later reconnects the leader. */
    @Benchmark
    public long leaderDisconnected() {
        RaftSimulations.failOver(disconnectSimulation, disconnectGroup);
        return disconnectSimulation.digest();
    }

    /** Kills and later restarts the leader, which creates a new node and replays about 32 entries. */
    @Benchmark
    public long leaderKilled() {
        int oldLeader = killGroup.leader();
        long electionsBefore = killGroup.electionCount();
        killSimulation.kill(oldLeader);
        RaftSimulations.awaitElection(killSimulation, killGroup, electionsBefore);
        killSimulation.restart(oldLeader);
        RaftSimulations.awaitCaughtUp(killSimulation, killGroup, oldLeader);
        return killSimulation.digest();
    }
}
