package wavetank.bench.raft;

import java.util.Collections;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/**
 * Measures one replicated entry per operation: from the proposal until every member has applied it, including the
 * heartbeat with which NATS announces the commit.
 *
 * <p>Target: with 3 peers, 2 million entries per second when proposed singly and 25 million in batches of 64; with 5
 * peers, 1 million and 12 million. Neither case may allocate.
 */
public class ReplicationBench extends BenchmarkDefaults {
    private static final int BATCH = 64;

    /** The nominal payload size of an operation, in bytes. */
    private static final int PAYLOAD_BYTES = 128;

    private static final int DISTINCT_PAYLOADS = 256;

    @Param({"3", "5"})
    public int peers = 3;

    private RaftSimulation simulation = new RaftSimulation(RaftSimulation.Spec.of(RaftSimulations.SEED, peers));
    private RaftSimulationGroup group = simulation.addGroup(1);
    private final Operation[] operations = new Operation[DISTINCT_PAYLOADS];
    private final EntryBatch[] batches = new EntryBatch[DISTINCT_PAYLOADS];
    private int next;

    @Setup
    public void setUp() {
        simulation = new RaftSimulation(RaftSimulation.Spec.of(RaftSimulations.SEED, peers));
        group = simulation.addGroup(RaftSimulations.maskOfFirstServers(peers));
        RaftSimulations.awaitLeaders(simulation);
        for (int i = 0; i < DISTINCT_PAYLOADS; i++) {
            int size = PAYLOAD_BYTES + i % 8;
            operations[i] = () -> size;
            batches[i] = EntryBatch.of(Collections.nCopies(BATCH, operations[i]));
        }
    }

    /** Keeps one entry in flight at a time and bypasses the proposal queue. */
    @Benchmark
    public long oneByOne() {
        return replicate(operations);
    }

    /** Keeps one AppendEntries message with 64 entries in flight at a time. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public long batch64() {
        return replicate(batches);
    }

    /** Keeps one entry in flight at a time and sends it through the proposal queue. */
    @Benchmark
    public long proposed() {
        long appliedBefore = group.applied();
        if (!group.propose(operations[next++ & (DISTINCT_PAYLOADS - 1)])) {
            throw new IllegalStateException("the leader rejected the proposal");
        }
        group.flush();
        RaftSimulations.awaitApplied(simulation, group, appliedBefore + peers);
        return simulation.now();
    }

    private long replicate(EntryBatch[] entries) {
        RaftSimulations.replicate(simulation, group, entries[next++ & (DISTINCT_PAYLOADS - 1)], peers);
        return simulation.now();
    }
}
