package wavetank.bench.raft;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/**
 * One election an operation: the leader is lost, the others notice after 4 to 9 virtual seconds, elect, the new leader's first entry is
 * committed and it is announced; then the old leader comes back, learns who leads, and is caught up: 24, 42 and 61
 * events with 3, 5 and 7 peers. Good: 0.8, 0.4 and 0.25 million a second
 * with 3, 5 and 7 peers, and nothing allocated where no process is started anew.
 */
public class ElectionBench extends BenchmarkDefaults {
    /** Restarting replays the log since the last snapshot. */
    private static final int SNAPSHOT_EVERY_KILLED = 64;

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
        disconnectGroup = disconnectSimulation.addGroup(RaftSimulations.firstServers(peers));
        RaftSimulations.awaitLeaders(disconnectSimulation);
        killSimulation = new RaftSimulation(spec.withSnapshotEvery(SNAPSHOT_EVERY_KILLED));
        killGroup = killSimulation.addGroup(RaftSimulations.firstServers(peers));
        RaftSimulations.awaitLeaders(killSimulation);
    }

    /** The leader's connections break and come back. */
    @Benchmark
    public long leaderDisconnected() {
        RaftSimulations.failOver(disconnectSimulation, disconnectGroup);
        return disconnectSimulation.digest();
    }

    /** The leader's process dies and starts again over its log: a new node, and a replay of some 32 entries. */
    @Benchmark
    public long leaderKilled() {
        int oldLeader = killGroup.leader();
        long elections = killGroup.elections();
        killSimulation.kill(oldLeader);
        RaftSimulations.awaitElection(killSimulation, killGroup, elections);
        killSimulation.restart(oldLeader);
        RaftSimulations.awaitCaughtUp(killSimulation, killGroup, oldLeader);
        return killSimulation.digest();
    }
}
