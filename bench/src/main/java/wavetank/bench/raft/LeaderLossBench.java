package wavetank.bench.raft;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.RaftSimulations;
import wavetank.core.raft.RaftView;

/**
 * From the loss of a leader that all follow until the next one has committed its first entry and is announced: one election an operation. Before each, outside
 * of what is timed, the old leader comes back and is caught up; so this is wall time, and the processor time of the profiler means nothing. Good: 0.8, 0.4
 * and 0.25 million a second with 3, 5 and 7 peers.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(NANOSECONDS)
public class LeaderLossBench extends SingleGroupBenchmark {
    private int lostLeader = RaftView.NO_PEER;

    @Setup(Level.Invocation)
    public void restoreLostLeader() {
        if (lostLeader == RaftView.NO_PEER) {
            return;
        }
        if (simulation.isUp(lostLeader)) {
            simulation.reconnect(lostLeader);
            RaftSimulations.awaitCaughtUp(simulation, group, lostLeader);
        } else {
            simulation.restart(lostLeader);
            RaftSimulations.awaitCaughtUp(simulation, group, lostLeader);
            group.snapshot(group.leader()); // it is the next to die, and would replay its whole log
        }
    }

    /** The leader's connections break; it goes on by itself. */
    @Benchmark
    public int nextLeader() {
        lostLeader = group.leader();
        long elections = group.elections();
        simulation.disconnect(lostLeader);
        RaftSimulations.awaitElection(simulation, group, elections);
        return group.leader();
    }

    /** The leader's process dies. */
    @Benchmark
    public int nextLeaderAfterKill() {
        lostLeader = group.leader();
        long elections = group.elections();
        simulation.kill(lostLeader);
        RaftSimulations.awaitElection(simulation, group, elections);
        return group.leader();
    }
}
