package wavetank.bench.raft;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/**
 * Measures one complete catch-up per operation. A follower restarts with an empty disk, and the leader, which has no
 * snapshot, sends it a million 128-byte entries in bursts of 2 MiB.
 *
 * <p>Target: one operation per second, or 1 µs per entry including the time that the follower takes to write and apply
 * it.
 */
public class CatchupBench extends BenchmarkDefaults {
    private static final int PAYLOAD_BYTES = 128;
    private static final int DISTINCT_BATCHES = 256;

    @Param("3")
    public int peers = 3;

    @Param("1000000")
    public int entries = 1_000_000;

    private RaftSimulation simulation = new RaftSimulation(RaftSimulation.Spec.of(RaftSimulations.SEED, peers));
    private RaftSimulationGroup group = simulation.addGroup(1);

    @Setup
    public void setUp() {
        simulation = new RaftSimulation(
                RaftSimulation.Spec.of(RaftSimulations.SEED, peers).withSnapshotInterval(Integer.MAX_VALUE));
        group = simulation.addGroup(RaftSimulations.maskOfFirstServers(peers));
        RaftSimulations.awaitLeaders(simulation);
        RaftSimulations.replicate(simulation, group, batches(), entries);
    }

    private static EntryBatch[] batches() {
        EntryBatch[] batches = new EntryBatch[DISTINCT_BATCHES];
        for (int i = 0; i < DISTINCT_BATCHES; i++) {
            int size = PAYLOAD_BYTES + i % 8;
            batches[i] = (Operation) () -> size;
        }
        return batches;
    }

    @Benchmark
    public long diskReplaced() {
        int leader = group.leader();
        int follower = (leader + 1) % peers;
        simulation.kill(follower);
        simulation.wipe(follower);
        simulation.restart(follower);
        RaftSimulations.awaitAppliedBy(simulation, group, follower);
        if (group.leader() != leader) {
            throw new IllegalStateException("the leader changed during the catch-up");
        }
        return simulation.digest();
    }
}
