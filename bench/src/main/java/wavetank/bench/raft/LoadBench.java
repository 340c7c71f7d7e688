package wavetank.bench.raft;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.raft.log.Operation;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/**
 * Measures ten simulated seconds of three-peer groups on five servers. Each group replicates and applies one entry
 * every 100 ms.
 */
public class LoadBench extends BenchmarkDefaults {
    /** Simulated seconds per operation. */
    public static final int SECONDS = 10;

    private static final int SERVERS = 5;
    private static final long PERIOD = 100 * MILLISECOND;
    private static final Operation ENTRY = () -> 128;

    @Param({"100", "1000"})
    public int groups = 100;

    private RaftSimulation simulation = RaftSimulations.newSimulation(SERVERS);
    private List<RaftSimulationGroup> raftGroups = List.of();

    @Setup
    public void setUp() {
        simulation = RaftSimulations.newSimulation(SERVERS);
        raftGroups = RaftSimulations.addGroupsWithLeaders(simulation, SERVERS, groups);

        long firstProposalTime = simulation.now() + 1;
        for (int i = 0; i < groups; i++) {
            RaftSimulationGroup group = raftGroups.get(i);
            group.every(firstProposalTime + i * PERIOD / groups, PERIOD, () -> group.proposeBatch(ENTRY));
        }
        long appliedBefore = applied();
        simulation.runUntil(firstProposalTime + SECOND);
        if (applied() - appliedBefore < 9L * 3 * groups) {
            throw new IllegalStateException("too few entries: " + (applied() - appliedBefore));
        }
    }

    private long applied() {
        return raftGroups.stream().mapToLong(RaftSimulationGroup::applied).sum();
    }

    @Benchmark
    public long simulate() {
        simulation.runUntil(simulation.now() + SECONDS * SECOND);
        return simulation.now();
    }
}
