package wavetank.bench.microraft;

import java.util.Arrays;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;

/**
 * The MicroRaft baseline for {@link wavetank.bench.raft.ReplicationBench}: one entry per operation, from the proposal
 * until all members have applied it.
 */
public class MicroRaftReplicationBench extends BenchmarkDefaults {
    private static final int BATCH = 64;
    private static final int PAYLOAD_BYTES = 128;
    private static final int DISTINCT_PAYLOADS = 256;

    @Param({"3", "5"})
    public int peers = 3;

    private MicroRaftGroup group = new MicroRaftGroup(RaftSimulations.SEED, peers);
    private final byte[][] payloads = new byte[DISTINCT_PAYLOADS][PAYLOAD_BYTES];
    private int next;

    @Setup
    public void setUp() {
        group = new MicroRaftGroup(RaftSimulations.SEED, peers);
        for (int i = 0; i < DISTINCT_PAYLOADS; i++) {
            Arrays.fill(payloads[i], (byte) i);
        }
    }

    /** Keeps one entry in flight at a time. */
    @Benchmark
    public long oneByOne() {
        return replicate(1);
    }

    /** Proposes 64 entries at the same instant. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public long batch64() {
        return replicate(BATCH);
    }

    private long replicate(int entries) {
        long appliedBefore = group.applied();
        for (int i = 0; i < entries; i++) {
            group.replicate(payloads[next++ & (DISTINCT_PAYLOADS - 1)]);
        }
        group.awaitApplied(appliedBefore + (long) entries * peers);
        return group.now();
    }
}
