package wavetank.bench.microraft;

import org.openjdk.jmh.annotations.Benchmark;

/** The MicroRaft baseline for {@link wavetank.bench.raft.StepDownBench}: one leadership transfer per operation. */
public class MicroRaftStepDownBench extends MicroRaftBenchmark {
    /** Transfers leadership to the next member and waits until the old leader follows it. */
    @Benchmark
    public long transfer() {
        int oldLeader = group.leader();
        group.transferLeadership((oldLeader + 1) % peers);
        group.awaitMemberFollowsLeader(oldLeader);
        return group.now();
    }
}
