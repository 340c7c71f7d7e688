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
 * Measures the time from losing the leader until a new leader is announced. The score is wall time, because the CPU
 * time of an iteration would include the setup step in which the old leader rejoins.
 *
 * <p>Target: 0.8, 0.4 and 0.25 million elections per second with 3, 5 and 7 peers, respectively.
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
            // The new leader is killed next. Without a snapshot, it would replay its whole log on restart.
            group.snapshot(group.leader());
        }
    }

    /** Disconnects the leader, which keeps running. */
    @Benchmark
    public int nextLeader() {
        lostLeader = group.leader();
        long electionsBefore = group.electionCount();
        simulation.disconnect(lostLeader);
        RaftSimulations.awaitElection(simulation, group, electionsBefore);
        return group.leader();
    }

    /** Kills the leader. */
    @Benchmark
    public int nextLeaderAfterKill() {
        lostLeader = group.leader();
        long electionsBefore = group.electionCount();
        simulation.kill(lostLeader);
        RaftSimulations.awaitElection(simulation, group, electionsBefore);
        return group.leader();
    }
}
