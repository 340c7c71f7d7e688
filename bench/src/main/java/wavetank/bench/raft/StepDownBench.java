package wavetank.bench.raft;

import org.openjdk.jmh.annotations.Benchmark;
import wavetank.bench.support.RaftSimulations;

/**
 * Measures one leadership transfer per operation, until the new leader is announced and the old leader follows it.
 *
 * <p>Target: the same rates as {@link ElectionBench}.
 */
public class StepDownBench extends SingleGroupBenchmark {
    @Benchmark
    public long transfer() {
        int oldLeader = group.leader();
        long electionsBefore = group.electionCount();
        if (!group.stepDown()) {
            throw new IllegalStateException("the leader did not step down");
        }
        RaftSimulations.awaitElection(simulation, group, electionsBefore);
        RaftSimulations.awaitCaughtUp(simulation, group, oldLeader);
        return simulation.digest();
    }
}
