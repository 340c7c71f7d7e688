package wavetank.bench.microraft;

import org.openjdk.jmh.annotations.Benchmark;

/**
 * One election of MicroRaft an operation: the peer of {@link wavetank.bench.raft.ElectionBench}. Good is that the product does 4.3, 7.5 and 11 times as many with
 * 3, 5 and 7 peers.
 */
public class MicroRaftElectionBench extends MicroRaftBenchmark {
    /** The same work as the product's: the leader's connections break, another leads, the old one comes back and follows. */
    @Benchmark
    public long leaderDisconnected() {
        int oldLeader = group.leader();
        group.disconnect(oldLeader);
        group.awaitLeaderOtherThan(oldLeader);
        group.reconnect(oldLeader);
        group.awaitFollows(oldLeader);
        return group.now();
    }
}
