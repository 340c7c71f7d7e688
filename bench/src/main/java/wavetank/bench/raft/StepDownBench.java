package wavetank.bench.raft;

import org.openjdk.jmh.annotations.Benchmark;
import wavetank.bench.support.RaftSimulations;

/**
 * One transfer an operation: the leader steps down in favour of a follower, which campaigns at once, commits its first entry and is announced; the
 * old leader follows. Good: as many as elections of {@link ElectionBench}, that is 0.8, 0.4 and 0.25 million a second with 3, 5 and 7 peers.
 */
public class StepDownBench extends SingleGroupBenchmark {
    @Benchmark
    public long transfer() {
        int oldLeader = group.leader();
        long elections = group.elections();
        if (!group.stepDown()) {
            throw new IllegalStateException("the leader stays");
        }
        RaftSimulations.awaitElection(simulation, group, elections);
        RaftSimulations.awaitCaughtUp(simulation, group, oldLeader);
        return simulation.digest();
    }
}
