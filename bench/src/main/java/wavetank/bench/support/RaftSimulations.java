package wavetank.bench.support;

import static wavetank.core.kernel.Micros.MINUTE;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.raft.log.EntryBatch;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/** What the benchmarks of the engine share. */
public final class RaftSimulations {
    public static final long SEED = 42;

    /** Longer than anything a benchmark waits for; reaching it is a fault of the benchmark. */
    private static final long TIMEOUT = 10 * MINUTE;

    /** After so long, a group that was elected is at rest. */
    public static final long QUIESCE_TIME = MINUTE;

    private static final int IN_FLIGHT = 512;

    private RaftSimulations() {}

    public static RaftSimulation of(int servers) {
        return new RaftSimulation(RaftSimulation.Spec.of(SEED, servers));
    }

    /** So many groups of three peers, each of which has a leader; they lie evenly on the servers. */
    public static List<RaftSimulationGroup> addGroupsWithLeaders(RaftSimulation simulation, int servers, int count) {
        List<RaftSimulationGroup> groups = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            groups.add(simulation.addGroup(1L << i % servers | 1L << (i + 1) % servers | 1L << (i + 2) % servers));
        }
        awaitLeaders(simulation);
        return groups;
    }

    /** The set of the servers 0 to {@code peers} − 1. */
    public static long firstServers(int peers) {
        return (1L << peers) - 1;
    }

    public static void awaitLeaders(RaftSimulation simulation) {
        if (!simulation.awaitLeaders()) {
            throw new IllegalStateException("no leader in half a minute");
        }
    }

    /** Runs until a leader has been announced that was not at {@code elections}. */
    public static void awaitElection(RaftSimulation simulation, RaftSimulationGroup group, long elections) {
        long limit = simulation.now() + TIMEOUT;
        while (group.elections() == elections) {
            step(simulation, limit);
        }
    }

    /** The leader's connections break; when another one leads they come back, and it is caught up. */
    public static void failOver(RaftSimulation simulation, RaftSimulationGroup group) {
        int oldLeader = group.leader();
        long elections = group.elections();
        simulation.disconnect(oldLeader);
        awaitElection(simulation, group, elections);
        simulation.reconnect(oldLeader);
        awaitCaughtUp(simulation, group, oldLeader);
    }

    /** One append entry, until all {@code peers} have applied it. */
    public static void replicate(RaftSimulation simulation, RaftSimulationGroup group, EntryBatch entries, int peers) {
        long applied = group.applied();
        if (!group.proposeBatch(entries)) {
            throw new IllegalStateException("the leader refuses");
        }
        group.flush();
        awaitApplied(simulation, group, applied + peers);
    }

    /** Runs until so many indices have been applied, each counted once a member. */
    public static void awaitApplied(RaftSimulation simulation, RaftSimulationGroup group, long applied) {
        long limit = simulation.now() + TIMEOUT;
        while (group.applied() < applied) {
            step(simulation, limit);
        }
    }

    /** Runs until the log of the member on that server is as long as the leader's. */
    public static void awaitCaughtUp(RaftSimulation simulation, RaftSimulationGroup group, int server) {
        long limit = simulation.now() + TIMEOUT;
        while (group.node(server).lastIndex() < group.node(group.leader()).lastIndex()) {
            step(simulation, limit);
        }
    }

    /** Runs until the member on that server has applied all that the leader has. */
    public static void awaitAppliedBy(RaftSimulation simulation, RaftSimulationGroup group, int server) {
        long limit = simulation.now() + TIMEOUT;
        while (group.applied(server) < group.applied(group.leader())) {
            step(simulation, limit);
        }
    }

    /** Replicates these batches again and again, so many in all, hundreds of them in flight; until all have been applied everywhere. */
    public static void replicate(
            RaftSimulation simulation, RaftSimulationGroup group, EntryBatch[] batches, int count) {
        int members = Long.bitCount(group.node(group.leader()).peers());
        for (int done = 0; done < count; done += IN_FLIGHT) {
            int chunk = Math.min(IN_FLIGHT, count - done);
            long applied = group.applied();
            for (int i = 0; i < chunk; i++) {
                if (!group.proposeBatch(batches[(done + i) % batches.length])) {
                    throw new IllegalStateException("the leader refuses");
                }
            }
            group.flush();
            awaitApplied(simulation, group, applied + (long) chunk * members);
        }
    }

    private static void step(RaftSimulation simulation, long limit) {
        if (!simulation.step(limit)) {
            throw new IllegalStateException("waited in vain until " + limit);
        }
    }
}
