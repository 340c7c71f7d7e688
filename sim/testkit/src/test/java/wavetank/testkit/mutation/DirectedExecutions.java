package wavetank.testkit.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import wavetank.core.raft.Message;
import wavetank.core.raft.Role;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.raft.RaftChecker;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/**
 * Drives one Raft group of three members to the worst consequence of a mutant. Generated schedules expose these mutants
 * earlier, through a weaker invariant, and do not produce the exact order of messages that is needed here.
 */
public final class DirectedExecutions {
    private static final int FIRST_CANDIDATE = 0;
    private static final int SECOND_CANDIDATE = 1;
    private static final int VOTER = 2;

    private final List<Invariant> broken = new ArrayList<>();
    private final RaftSimulation simulation = new RaftSimulation(RaftSimulation.Spec.of(1, 3));
    private final RaftSimulationGroup group;

    /** Starts the group and commits an entry on all members. */
    private DirectedExecutions() {
        simulation.setObserver(new RaftChecker(3, violation -> broken.add(violation.invariant())));
        group = simulation.addGroup(0b111);
        elect(FIRST_CANDIDATE, true);
        propose();
    }

    /** Requires that a voter who forgets its vote in a restart causes two leaders in one term. */
    public static void forgottenVoteBreaksElectionSafety() {
        assertDetects(Invariant.S1, RaftMutant.VOTE_NOT_PERSISTED, () -> new DirectedExecutions().restartVoter());
    }

    /** Requires that an entry committed by counting replicas is missing from a later leader. */
    public static void staleTermCommitBreaksLeaderCompleteness() {
        assertDetects(
                Invariant.S4, RaftMutant.STALE_TERM_ENTRY_COMMITTED, () -> new DirectedExecutions().alternateLeaders());
    }

    private static void assertDetects(Invariant invariant, RaftMutant mutant, Supplier<List<Invariant>> execution) {
        assertThat(execution.get()).isEmpty();
        assertThat(mutant.whileActive(execution)).contains(invariant);
    }

    /** Two members campaign in the same term, and the third restarts between their requests. */
    private List<Invariant> restartVoter() {
        restart(FIRST_CANDIDATE);
        simulation.pause(SECOND_CANDIDATE);
        simulation.pause(VOTER);
        simulation.setMessageFilter((now, message) -> message.kind == Message.APPEND_ENTRY
                || (message.from == FIRST_CANDIDATE && message.to == SECOND_CANDIDATE));
        await(() -> group.node(FIRST_CANDIDATE).role() == Role.CANDIDATE);
        runFor(SECOND);
        simulation.resume(VOTER);
        await(() -> group.node(FIRST_CANDIDATE).role() == Role.LEADER);
        simulation.kill(VOTER);
        runFor(10 * SECOND);
        simulation.restart(VOTER);
        simulation.resume(SECOND_CANDIDATE);
        runFor(SECOND);
        return broken;
    }

    /** Follows figure 8 of the Raft paper: two leaders write different entries at one index, and take turns. */
    private List<Invariant> alternateLeaders() {
        simulation.setMessageFilter((now, message) -> true);
        propose();
        simulation.kill(FIRST_CANDIDATE);
        elect(SECOND_CANDIDATE, false);
        propose();
        simulation.kill(SECOND_CANDIDATE);
        simulation.restart(FIRST_CANDIDATE);
        elect(FIRST_CANDIDATE, true);
        simulation.kill(FIRST_CANDIDATE);
        simulation.restart(SECOND_CANDIDATE);
        allowOnlyCandidate(SECOND_CANDIDATE, false);
        simulation.runUntil(5 * MINUTE, () -> group.node(SECOND_CANDIDATE).role() == Role.LEADER);
        return broken;
    }

    private void elect(int server, boolean replicates) {
        allowOnlyCandidate(server, replicates);
        await(() -> group.node(server).role() == Role.LEADER);
        runFor(replicates ? 5 * SECOND : SECOND);
    }

    private void allowOnlyCandidate(int server, boolean replicates) {
        simulation.setMessageFilter((now, message) -> message.kind == Message.VOTE_REQUEST
                ? message.from != server
                : message.kind == Message.APPEND_ENTRY && !replicates);
    }

    private void restart(int server) {
        simulation.kill(server);
        simulation.restart(server);
    }

    private void propose() {
        group.propose(() -> 100);
        group.flush();
        runFor(SECOND);
    }

    private void runFor(long micros) {
        simulation.runUntil(simulation.now() + micros);
    }

    private void await(BooleanSupplier condition) {
        assertThat(simulation.runUntil(5 * MINUTE, condition)).isTrue();
    }
}
