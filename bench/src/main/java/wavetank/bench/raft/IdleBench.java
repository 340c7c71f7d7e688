package wavetank.bench.raft;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.RaftSimulation;

/**
 * Measures one simulated minute of idle three-peer groups, which exchange only heartbeats and responses.
 *
 * <p>Target: no allocation, and with quiescence a cost that does not depend on the number of groups.
 */
public class IdleBench extends BenchmarkDefaults {

    @Param({"100", "1000", "10000"})
    public int groups = 100;

    @Param("5")
    public int servers = 5;

    /** Simulated seconds per operation. */
    @Param("60")
    public int seconds = 60;

    /** Whether idle groups are quiesced, so that their heartbeats are skipped. */
    @Param({"false", "true"})
    public boolean quiesced;

    private RaftSimulation simulation = RaftSimulations.newSimulation(servers);

    @Setup
    public void setUp() {
        simulation = RaftSimulations.newSimulation(servers);
        RaftSimulations.addGroupsWithLeaders(simulation, servers, groups);
        simulation.skipHeartbeats(quiesced);
    }

    @Benchmark
    public long simulate() {
        simulation.runUntil(simulation.now() + seconds * Micros.SECOND);
        return simulation.now();
    }
}
