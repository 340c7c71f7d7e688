package wavetank.bench.microraft;

import org.openjdk.jmh.annotations.Benchmark;

/**
 * One transfer of MicroRaft an operation, to the next member: the peer of {@link wavetank.bench.raft.StepDownBench}. Good is that the product does 4.3, 7.5 and 11
 * times as many with 3, 5 and 7 peers, as with elections.
 */
public class MicroRaftStepDownBench extends MicroRaftBenchmark {
    /** The leader hands over; the new one leads; the old one follows it. */
    @Benchmark
    public long transfer() {
        int oldLeader = group.leader();
        group.transferLeadership((oldLeader + 1) % peers);
        group.awaitFollows(oldLeader);
        return group.now();
    }
}
