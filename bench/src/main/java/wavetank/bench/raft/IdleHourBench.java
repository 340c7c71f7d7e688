package wavetank.bench.raft;

import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.kernel.Micros;
import wavetank.core.raft.RaftView;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/**
 * Measures one simulated hour of quiesced three-peer groups, followed by a query of the event count or of each
 * follower's last contact.
 *
 * <p>Target: 100 simulated hours per second with 10,000 groups.
 */
public class IdleHourBench extends BenchmarkDefaults {
    private static final int SERVERS = 5;

    @Param({"100", "1000", "10000"})
    public int groups = 100;

    private RaftSimulation simulation = RaftSimulations.newSimulation(SERVERS);
    private List<RaftSimulationGroup> raftGroups = List.of();

    @Setup
    public void setUp() {
        simulation = RaftSimulations.newSimulation(SERVERS);
        raftGroups = RaftSimulations.addGroupsWithLeaders(simulation, SERVERS, groups);
        simulation.runUntil(simulation.now() + 2 * Micros.SECOND);
    }

    @Benchmark
    public long eventCount() {
        simulation.runUntil(simulation.now() + Micros.HOUR);
        return simulation.eventCount();
    }

    @Benchmark
    public long lastContacts() {
        simulation.runUntil(simulation.now() + Micros.HOUR);
        long sum = 0;
        for (RaftSimulationGroup group : raftGroups) {
            RaftView leader = group.node(group.leader());
            for (long remaining = leader.peers(); remaining != 0; remaining &= remaining - 1) {
                sum += leader.lastContact(Long.numberOfTrailingZeros(remaining));
            }
        }
        return sum;
    }
}
