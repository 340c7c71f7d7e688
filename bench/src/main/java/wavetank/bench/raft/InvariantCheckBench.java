package wavetank.bench.raft;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.kernel.Micros;
import wavetank.core.raft.log.Operation;
import wavetank.sim.check.raft.RaftChecker;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/**
 * Measures the cost of checking all Raft invariants after each event, for elections, single entries and 100 idle
 * groups.
 *
 * <p>Target: at most 2.5 times the time without checks.
 */
public class InvariantCheckBench extends BenchmarkDefaults {
    private static final int PEERS = 3;
    private static final int SERVERS = 5;
    private static final int GROUPS = 100;
    private static final Operation ENTRY = () -> 128;

    @Param({"off", "on"})
    public String checks = "off";

    private RaftSimulation simulation = RaftSimulations.newSimulation(PEERS);
    private RaftSimulationGroup group = simulation.addGroup(1);
    private RaftSimulation idleSimulation = simulation;

    @Setup
    public void setUp() {
        simulation = RaftSimulations.newSimulation(PEERS);
        attachChecker(simulation, PEERS);
        group = simulation.addGroup(RaftSimulations.maskOfFirstServers(PEERS));
        RaftSimulations.awaitLeaders(simulation);
        idleSimulation = RaftSimulations.newSimulation(SERVERS);
        attachChecker(idleSimulation, SERVERS);
        RaftSimulations.addGroupsWithLeaders(idleSimulation, SERVERS, GROUPS);
        idleSimulation.skipHeartbeats(false);
    }

    private void attachChecker(RaftSimulation target, int servers) {
        if (checks.equals("on")) {
            target.setObserver(new RaftChecker(servers, violation -> {
                throw new IllegalStateException(violation.toString());
            }));
        }
    }

    /** Same workload as {@link ElectionBench#leaderDisconnected}. */
    @Benchmark
    public long election() {
        RaftSimulations.failOver(simulation, group);
        return simulation.digest();
    }

    /** Same workload as {@link ReplicationBench#oneByOne}. */
    @Benchmark
    public long entry() {
        RaftSimulations.replicate(simulation, group, ENTRY, PEERS);
        return simulation.now();
    }

    /** One simulated second of the {@link IdleBench#simulate} workload. */
    @Benchmark
    public long idleSecond() {
        idleSimulation.runUntil(idleSimulation.now() + Micros.SECOND);
        return idleSimulation.eventCount();
    }
}
