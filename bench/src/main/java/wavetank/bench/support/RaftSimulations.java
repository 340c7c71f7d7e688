package wavetank.bench.support;

import static wavetank.core.kernel.Micros.MINUTE;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.raft.log.EntryBatch;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/** Helpers that set up and drive Raft simulations in benchmarks. */
public final class RaftSimulations {
    public static final long SEED = 42;

    /** The limit for every wait, in virtual µs. Reaching it indicates a bug in the benchmark. */
    private static final long TIMEOUT = 10 * MINUTE;

    /**
     * The time that an idle group needs after an election to become quiesced, in virtual µs. The simulator skips the
     * heartbeat events of a quiesced group.
     */
    public static final long QUIESCE_TIME = MINUTE;

    private static final int MAX_IN_FLIGHT = 512;

    private RaftSimulations() {}

    public static RaftSimulation newSimulation(int servers) {
        return new RaftSimulation(RaftSimulation.Spec.of(SEED, servers));
    }

    /** Adds three-peer groups, spread evenly over the servers, and waits until each has a leader. */
    public static List<RaftSimulationGroup> addGroupsWithLeaders(RaftSimulation simulation, int servers, int count) {
        List<RaftSimulationGroup> groups = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            groups.add(simulation.addGroup(1L << i % servers | 1L << (i + 1) % servers | 1L << (i + 2) % servers));
        }
        awaitLeaders(simulation);
        return groups;
    }

    /** Returns the bit mask of servers 0 to {@code peers - 1}. */
    public static long maskOfFirstServers(int peers) {
        return (1L << peers) - 1;
    }

    public static void awaitLeaders(RaftSimulation simulation) {
        if (!simulation.awaitLeaders()) {
            throw new IllegalStateException("a group elected no leader within 30 s");
        }
    }

    /** Runs until the group elects a leader, that is, until its election count differs from the given count. */
    public static void awaitElection(RaftSimulation simulation, RaftSimulationGroup group, long electionsBefore) {
        long limit = simulation.now() + TIMEOUT;
        while (group.electionCount() == electionsBefore) {
            step(simulation, limit);
        }
    }

    /** Disconnects the leader, waits for a new one, then reconnects the old leader and waits until it has caught up. */
    public static void failOver(RaftSimulation simulation, RaftSimulationGroup group) {
        int oldLeader = group.leader();
        long electionsBefore = group.electionCount();
        simulation.disconnect(oldLeader);
        awaitElection(simulation, group, electionsBefore);
        simulation.reconnect(oldLeader);
        awaitCaughtUp(simulation, group, oldLeader);
    }

    /** Proposes one batch of entries and runs until all {@code peers} have applied it. */
    public static void replicate(RaftSimulation simulation, RaftSimulationGroup group, EntryBatch entries, int peers) {
        long applied = group.applied();
        if (!group.proposeBatch(entries)) {
            throw new IllegalStateException("the leader rejected the proposal");
        }
        group.flush();
        awaitApplied(simulation, group, applied + peers);
    }

    /** Runs until the number of applied log entries, summed over the members, reaches {@code applied}. */
    public static void awaitApplied(RaftSimulation simulation, RaftSimulationGroup group, long applied) {
        long limit = simulation.now() + TIMEOUT;
        while (group.applied() < applied) {
            step(simulation, limit);
        }
    }

    /** Runs until the server's log is as long as the leader's. */
    public static void awaitCaughtUp(RaftSimulation simulation, RaftSimulationGroup group, int server) {
        long limit = simulation.now() + TIMEOUT;
        while (group.node(server).lastIndex() < group.node(group.leader()).lastIndex()) {
            step(simulation, limit);
        }
    }

    /** Runs until the server has applied as many log entries as the leader. */
    public static void awaitAppliedBy(RaftSimulation simulation, RaftSimulationGroup group, int server) {
        long limit = simulation.now() + TIMEOUT;
        while (group.applied(server) < group.applied(group.leader())) {
            step(simulation, limit);
        }
    }

    /**
     * Proposes {@code count} batches, cycling through the array with up to 512 in flight, and runs until all members
     * have applied them.
     */
    public static void replicate(
            RaftSimulation simulation, RaftSimulationGroup group, EntryBatch[] batches, int count) {
        int members = Long.bitCount(group.node(group.leader()).peers());
        for (int proposedCount = 0; proposedCount < count; proposedCount += MAX_IN_FLIGHT) {
            int chunk = Math.min(MAX_IN_FLIGHT, count - proposedCount);
            long applied = group.applied();
            for (int i = 0; i < chunk; i++) {
                if (!group.proposeBatch(batches[(proposedCount + i) % batches.length])) {
                    throw new IllegalStateException("the leader rejected the proposal");
                }
            }
            group.flush();
            awaitApplied(simulation, group, applied + (long) chunk * members);
        }
    }

    private static void step(RaftSimulation simulation, long limit) {
        if (!simulation.step(limit)) {
            throw new IllegalStateException("timed out at virtual time " + limit);
        }
    }
}
