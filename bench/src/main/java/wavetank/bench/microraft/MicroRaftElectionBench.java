package wavetank.bench.microraft;

import org.openjdk.jmh.annotations.Benchmark;

/** The MicroRaft baseline for {@link wavetank.bench.raft.ElectionBench}: one failover per operation. */
public class MicroRaftElectionBench extends MicroRaftBenchmark {
    /** Disconnects the leader, waits for a new one, then reconnects the old leader and waits until it follows. */
    @Benchmark
    public long leaderDisconnected() {
        int oldLeader = group.leader();
        group.disconnect(oldLeader);
        group.awaitLeaderOtherThan(oldLeader);
        group.reconnect(oldLeader);
        group.awaitMemberFollowsLeader(oldLeader);
        return group.now();
    }
}
