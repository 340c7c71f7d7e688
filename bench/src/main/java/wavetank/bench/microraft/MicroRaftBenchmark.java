package wavetank.bench.microraft;

import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.bench.support.RaftSimulations;

/** Base class for benchmarks that run a single MicroRaft group with an elected leader. */
public abstract class MicroRaftBenchmark extends BenchmarkDefaults {
    @Param({"3", "5", "7"})
    public int peers = 3;

    MicroRaftGroup group = new MicroRaftGroup(RaftSimulations.SEED, peers);

    @Setup
    public void setUp() {
        group = new MicroRaftGroup(RaftSimulations.SEED, peers);
    }
}
