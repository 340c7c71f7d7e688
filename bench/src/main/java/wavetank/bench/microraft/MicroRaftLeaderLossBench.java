package wavetank.bench.microraft;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Setup;

/**
 * The MicroRaft baseline for {@link wavetank.bench.raft.LeaderLossBench}. It stops as soon as a new leader is elected,
 * whereas the wavetank benchmark also waits for the first commit.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(NANOSECONDS)
public class MicroRaftLeaderLossBench extends MicroRaftBenchmark {
    @Setup(Level.Invocation)
    public void restoreLostLeader() {
        group.reconnectAll();
    }

    @Benchmark
    public int nextLeader() {
        int lostLeader = group.leader();
        group.disconnect(lostLeader);
        return group.awaitLeaderOtherThan(lostLeader);
    }
}
