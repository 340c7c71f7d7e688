package wavetank.bench.microraft;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Setup;

/**
 * From the loss of a MicroRaft leader that all follow until the next one begins to lead: the peer of {@link wavetank.bench.raft.LeaderLossBench}, which goes on until that one's
 * first entry is committed. Good is that the product does 4.3, 7.5 and 11 times as many with 3, 5 and 7 peers.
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
