package wavetank.bench.raft;

import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/** Base class for benchmarks that run a single Raft group with an elected leader. */
public abstract class SingleGroupBenchmark extends BenchmarkDefaults {
    @Param({"3", "5", "7"})
    public int peers = 3;

    RaftSimulation simulation = new RaftSimulation(RaftSimulation.Spec.of(RaftSimulations.SEED, peers));
    RaftSimulationGroup group = simulation.addGroup(1);

    @Setup
    public void setUp() {
        simulation = new RaftSimulation(RaftSimulation.Spec.of(RaftSimulations.SEED, peers));
        group = simulation.addGroup(RaftSimulations.maskOfFirstServers(peers));
        RaftSimulations.awaitLeaders(simulation);
    }
}
