package wavetank.bench.raft;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/**
 * Measures taking a snapshot and compacting a log of {@code entries} entries. The logs are refilled in an untimed setup
 * step, so the score is wall time and the CPU time profiler does not apply.
 *
 * <p>Target: 25 ns per compacted entry.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(NANOSECONDS)
public class SnapshotBench extends BenchmarkDefaults {
    private static final int PEERS = 3;
    private static final int PAYLOAD_BYTES = 128;

    @Param({"1000", "100000"})
    public int entries = 1_000;

    private final EntryBatch[] batches = {(Operation) () -> PAYLOAD_BYTES};
    private RaftSimulation simulation = new RaftSimulation(RaftSimulation.Spec.of(RaftSimulations.SEED, PEERS));
    private RaftSimulationGroup group = simulation.addGroup(1);

    @Setup
    public void setUp() {
        simulation = new RaftSimulation(
                RaftSimulation.Spec.of(RaftSimulations.SEED, PEERS).withSnapshotInterval(Integer.MAX_VALUE));
        group = simulation.addGroup(RaftSimulations.maskOfFirstServers(PEERS));
        RaftSimulations.awaitLeaders(simulation);
    }

    @Setup(Level.Invocation)
    public void fillLogs() {
        RaftSimulations.replicate(simulation, group, batches, entries);
    }

    @Benchmark
    @OperationsPerInvocation(PEERS)
    public long snapshotAndCompact() {
        for (int server = 0; server < PEERS; server++) {
            group.snapshot(server);
            if (group.node(server).snapshotIndex() != group.node(server).applied()) {
                throw new IllegalStateException("the snapshot does not cover the applied index");
            }
        }
        return simulation.digest();
    }
}
