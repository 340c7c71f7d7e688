package wavetank.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.log.Operation;
import wavetank.sim.net.Latency;

/**
 * Tests that Raft groups elect leaders, replicate, survive faults, run deterministically and do not allocate in steady
 * state.
 */
class RaftSimulationTest {
    private static final int ROUNDS = 20_000;

    /** Rounds before allocation is measured. One-time allocations, some of which depend on the JIT, end before this. */
    private static final int WARM_UP_ROUNDS = 5 * ROUNDS;

    private final RaftSimulation simulation = new RaftSimulation(RaftSimulation.Spec.of(7, 5));

    private static RaftSimulationGroup addGroupAndAwaitLeader(RaftSimulation simulation, long peers) {
        RaftSimulationGroup group = simulation.addGroup(peers);
        assertThat(simulation.awaitLeaders()).isTrue();
        return group;
    }

    @Test
    void electsALeaderAndReplicates() {
        RaftSimulationGroup group = addGroupAndAwaitLeader(simulation, 0b10101);
        assertThat(group.leader()).isIn(0, 2, 4);
        assertThat(group.propose(() -> 100)).isTrue();
        group.flush();
        simulation.runUntil(simulation.now() + SECOND);
        assertThat(List.of(group.applied(0), group.applied(2), group.applied(4)))
                .containsOnly(2L);
    }

    @Test
    void killedLeaderIsReplacedAndCatchesUpAfterRestart() {
        RaftSimulationGroup group = addGroupAndAwaitLeader(simulation, 0b11111);
        int oldLeader = group.leader();
        simulation.kill(oldLeader);
        assertThat(simulation.runUntil(30 * SECOND, group::hasStableLeader)).isTrue();
        assertThat(group.leader()).isNotEqualTo(oldLeader);
        simulation.restart(oldLeader);
        simulation.runUntil(simulation.now() + 5 * SECOND);
        assertThat(group.node(oldLeader).leader()).isEqualTo(group.leader());
        assertThat(group.applied(oldLeader)).isEqualTo(group.applied(group.leader()));
    }

    @Test
    void disconnectedLeaderIsReplacedAndBecomesFollowerAfterReconnect() {
        RaftSimulationGroup group = addGroupAndAwaitLeader(simulation, 0b111);
        int oldLeader = group.leader();
        long elections = group.electionCount();
        simulation.disconnect(oldLeader);
        assertThat(simulation.runUntil(30 * SECOND, () -> group.electionCount() > elections))
                .isTrue();
        assertThat(group.node(oldLeader).isLeader()).isTrue();
        simulation.reconnect(oldLeader);
        simulation.runUntil(simulation.now() + 5 * SECOND);
        assertThat(group.node(oldLeader).isLeader()).isFalse();
        assertThat(group.hasStableLeader()).isTrue();
    }

    /**
     * Real nodes behave the same way; see {@code TestDefectDuelingCandidatesOverSlowLinks} in
     * sim/conformance/membership.
     */
    @Test
    void slowLinksCanCauseDuelingCandidatesForManyTerms() {
        assertThat(maxTermsToElectAfterRestart(Latency.uniform(300_000, 500_000)))
                .isGreaterThan(10);
        assertThat(maxTermsToElectAfterRestart(Latency.uniform(20_000, 50_000))).isLessThan(5);
    }

    /**
     * For each of 100 seeds, restarts all seven members of a group, one of which has an extra log entry, and counts the
     * terms needed to elect a leader. Returns the highest count.
     */
    private static long maxTermsToElectAfterRestart(Latency linkLatency) {
        long max = 0;
        for (int seed = 0; seed < 100; seed++) {
            RaftSimulation simulation = new RaftSimulation(RaftSimulation.Spec.of(seed, 7));
            RaftSimulationGroup group = addGroupAndAwaitLeader(simulation, 0b1111111);
            int leader = group.leader();
            long term = group.node(leader).term();
            simulation.disconnect(leader);
            group.propose(leader, () -> 100);
            group.flush();
            simulation.runUntil(simulation.now() + SECOND);
            for (int server = 0; server < 7; server++) {
                simulation.kill(server);
                simulation.restart(server);
                for (int to = 0; to < 7; to++) {
                    simulation.setLatency(server, to, linkLatency);
                }
            }
            simulation.reconnect(leader);
            assertThat(simulation.runUntil(600 * SECOND, group::hasStableLeader))
                    .isTrue();
            max = Math.max(max, group.node(group.leader()).term() - term);
        }
        return max;
    }

    @Test
    void withoutAQuorumNothingIsCommitted() {
        RaftSimulationGroup group = addGroupAndAwaitLeader(simulation, 0b111);
        int leader = group.leader();
        long before = group.applied();
        simulation.kill((leader + 1) % 3);
        simulation.kill((leader + 2) % 3);
        group.propose(() -> 1);
        group.flush();
        simulation.runUntil(simulation.now() + 3 * SECOND);
        assertThat(group.applied()).isEqualTo(before);
    }

    @Test
    void sameSeedGivesSameRun() {
        assertThat(runWithRandomFaults(11)).isEqualTo(runWithRandomFaults(11)).isNotEqualTo(runWithRandomFaults(12));
    }

    /** Runs random kills, restarts, cuts and proposals, and returns a summary of the result. */
    private static String runWithRandomFaults(long seed) {
        RaftSimulation simulation =
                new RaftSimulation(RaftSimulation.Spec.of(seed, 7).withSnapshotInterval(20));
        List<RaftSimulationGroup> groups =
                List.of(simulation.addGroup(0b111), simulation.addGroup(0b1111100), simulation.addGroup(0b1111111));
        Random random = new Random(seed);
        List<int[]> cuts = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            injectRandomFault(simulation, random, cuts);
            for (RaftSimulationGroup group : groups) {
                group.propose(() -> 100);
                group.flush();
            }
            simulation.runUntil(simulation.now() + random.nextInt(3_000_000));
        }
        return simulation.digest() + " " + simulation.eventCount() + " " + simulation.messageCount();
    }

    private static void injectRandomFault(RaftSimulation simulation, Random random, List<int[]> cuts) {
        int server = random.nextInt(7);
        int other = (server + 1 + random.nextInt(6)) % 7;
        switch (random.nextInt(5)) {
            case 0 -> {
                if (simulation.isUp(server)) {
                    simulation.kill(server);
                }
            }
            case 1 -> {
                if (!simulation.isUp(server)) {
                    simulation.restart(server);
                }
            }
            case 2 -> {
                simulation.cut(server, other);
                cuts.add(new int[] {server, other});
            }
            case 3 -> {
                if (!cuts.isEmpty()) {
                    int[] link = cuts.remove(random.nextInt(cuts.size()));
                    simulation.heal(link[0], link[1]);
                }
            }
            default -> {
                // No fault in this round.
            }
        }
    }

    // ---- allocation: only the snapshot every 8,192 entries may allocate

    private static double allocatedBytesPerRound(Runnable round) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            round.run();
        }
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < ROUNDS; i++) {
            round.run();
        }
        return (threads.getCurrentThreadAllocatedBytes() - before) / (double) ROUNDS;
    }

    @Test
    void replicationAllocatesNothing() {
        RaftSimulationGroup group = addGroupAndAwaitLeader(simulation, 0b111);
        Operation entries = () -> 100;
        double bytes = allocatedBytesPerRound(() -> {
            group.proposeBatch(entries);
            group.flush();
            simulation.runUntil(simulation.now() + 20_000);
        });
        assertThat(group.applied(group.leader())).isGreaterThan(WARM_UP_ROUNDS + ROUNDS);
        assertThat(bytes).isLessThan(0.1);
    }

    @Test
    void electionsAllocateNothing() {
        RaftSimulationGroup group = addGroupAndAwaitLeader(simulation, 0b11111);
        double bytes = allocatedBytesPerRound(() -> {
            int oldLeader = group.leader();
            long elections = group.electionCount();
            simulation.disconnect(oldLeader);
            while (group.electionCount() == elections) {
                simulation.step(simulation.now() + SECOND);
            }
            simulation.reconnect(oldLeader);
            simulation.runUntil(simulation.now() + 2 * SECOND);
        });
        assertThat(group.electionCount()).isGreaterThan(WARM_UP_ROUNDS + ROUNDS);
        assertThat(bytes).isLessThan(0.1);
    }

    @Test
    void heartbeatsAllocateNothing() {
        simulation.skipHeartbeats(false);
        addGroupAndAwaitLeader(simulation, 0b11111);
        long before = simulation.messageCount();
        double bytes = allocatedBytesPerRound(() -> simulation.runUntil(simulation.now() + SECOND));
        assertThat(simulation.messageCount() - before).isGreaterThan(8 * (WARM_UP_ROUNDS + ROUNDS) - 100);
        assertThat(bytes).isLessThan(0.1);
    }
}
