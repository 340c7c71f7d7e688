package wavetank.sim.check.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.sim.check.CheckerConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Severity;
import wavetank.sim.check.Violation;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;

/**
 * Tests the checker's verdict on rare executions of one Raft group. Random schedules found each of them. The group
 * starts on servers 0 to 2, and server 3 is a spare.
 */
class RaftCheckerTest {
    private static final List<String> SERVERS = List.of("n1", "n2", "n3", "n4");
    private static final int SPARE = 3;

    private final List<Violation> violations = new ArrayList<>();
    private RaftSimulation simulation;
    private RaftSimulationGroup group;
    private int leader;
    private int follower;

    /** The member that misses the first election and stays unreachable until the test replaces the message filter. */
    private final int laggard = 2;

    @Test
    void acknowledgmentCountsEvenIfEntryIsLostInLaterTerm() {
        startWithoutLaggard(RaftProfile.V2_14_5);
        long term = group.node(leader).term();
        group.propose(() -> 100);
        group.flush();
        await(() -> group.node(follower).lastIndex() == 2);
        simulation.pause(leader);
        await(() -> group.node(follower).term() > term);
        simulation.powerOff(follower, UnsyncedWritePolicy.LOSE);
        simulation.restart(follower);
        assertThat(group.node(follower).lastIndex()).isZero();
        assertThat(group.node(leader).commit()).isEqualTo(1);

        simulation.resume(leader);
        await(() -> group.node(leader).commit() == 2);

        assertThat(violations).isEmpty();
    }

    /** If an older heartbeat were delivered after an entry, the follower would remove that entry from its log. */
    @Test
    void messagesReceivedDuringPauseAreNotDelayedByLaterLinkCut() {
        startWithoutLaggard(RaftProfile.V2_14_5);
        simulation.pause(follower);
        runFor(2 * SECOND);
        propose();
        simulation.cut(leader, follower);
        propose();

        simulation.resume(follower);
        runFor(SECOND);
        assertThat(group.node(follower).lastIndex()).isEqualTo(2);

        simulation.heal(leader, follower);
        await(() -> group.node(follower).commit() == 3);
        assertThat(violations).isEmpty();
    }

    /**
     * The member that loses its log has stored but not committed the entry that adds a peer. If it forgot that entry,
     * it would compute its quorum from a smaller group, and a former sole member would elect itself.
     */
    @Test
    void textbookMemberRemembersPeersAfterLosingItsLog() {
        startWithoutLaggard(RaftProfile.TEXTBOOK);
        simulation.setMessageFilter(null);
        await(() -> group.node(laggard).commit() > 0 && group.hasStableLeader());
        group.snapshot(laggard);
        group.pauseApply(laggard);
        long commit = group.node(laggard).commit();
        group.join(SPARE);
        group.addPeer(SPARE);
        await(() -> group.node(laggard).peers() == 0b1111);
        assertThat(group.node(laggard).commit()).isEqualTo(commit);

        simulation.kill(laggard);
        group.storage(laggard).corruptSnapshot();
        simulation.restart(laggard);

        assertThat(group.node(laggard).lastIndex()).isZero();
        assertThat(group.node(laggard).peers()).isEqualTo(0b1111);
        await(() -> group.node(laggard).commit() > commit);
        assertThat(violations).isEmpty();
    }

    /** Corresponds to {@code TestDefectNonMemberIsElected} in sim/conformance/membership. */
    @Test
    void laggingPeerMayElectNonMember() {
        startWithoutLaggard(RaftProfile.V2_14_5);
        propose();
        // The removal cannot commit without the laggard, so the leader never adds the spare.
        group.removePeer(leader);
        group.join(SPARE);
        drop(message -> involves(message, laggard) || (message.kind == Message.CATCHUP_ENTRY && message.prevIndex > 0));
        await(() -> group.node(SPARE).lastIndex() == 1);

        drop(message -> involves(message, leader) || involves(message, follower));
        await(() -> group.leader() == SPARE);

        assertThat(violations)
                .extracting(Violation::invariant, Violation::severity)
                .startsWith(tuple(Invariant.S4, Severity.ANOMALY));
    }

    /**
     * The new leader lacks entries that another member holds only in its snapshot, so that member must reset its log.
     * See {@code TestDefectResetKeepsTheIndexOfTheSnapshot} in sim/conformance/membership.
     */
    @Test
    void detectsLeaderMissingEntriesHeldOnlyInSnapshot() {
        startWithoutLaggard(RaftProfile.V2_14_5);
        simulation.powerOff(follower, UnsyncedWritePolicy.LOSE);
        propose();
        group.snapshot(leader);
        drop(message -> involves(message, leader) || (message.from == laggard && message.kind == Message.VOTE_REQUEST));
        simulation.restart(follower);
        await(() -> group.leader() == follower);

        drop(message -> message.from == leader);
        await(() -> group.node(leader).lastIndex() == 0);

        assertThat(violations).extracting(Violation::invariant).contains(Invariant.S4, Invariant.S8);
        assertThat(violations).extracting(Violation::severity).containsOnly(Severity.ANOMALY);
    }

    @Test
    void termLearnedAtEndOfCatchupMayBeLostInCrash() {
        startWithoutLaggard(RaftProfile.V2_14_5);
        long persistedTerm = group.node(leader).term();
        // The cut holds back the laggard's catch-up request until the leader has been elected again.
        simulation.cut(laggard, leader);
        drop(message -> message.from == laggard && message.kind == Message.VOTE_REQUEST);
        await(() -> group.node(laggard).isCatchingUp());
        // The laggard misses the elections and the first entry of the catch-up, so the second entry ends the catch-up.
        drop(message -> message.to == laggard && (message.kind != Message.CATCHUP_ENTRY || message.prevIndex == 0));
        group.stepDown(follower);
        await(() -> group.leader() == follower);
        runFor(SECOND);
        group.stepDown(leader);
        await(() -> group.leader() == leader);
        simulation.heal(laggard, leader);
        await(() -> group.node(laggard).term() == group.node(leader).term());
        assertThat(group.node(laggard).isCatchingUp()).isFalse();

        simulation.kill(laggard);
        simulation.restart(laggard);

        assertThat(group.node(laggard).term()).isEqualTo(persistedTerm);
        assertThat(violations).isEmpty();
    }

    /** Starts the group and runs until the leader and the follower have committed the first entry. */
    private void startWithoutLaggard(RaftProfile profile) {
        simulation =
                new RaftSimulation(RaftSimulation.Spec.of(1, SERVERS.size()).withProfile(profile));
        simulation.setObserver(new RaftChecker(CheckerConfig.all(SERVERS, profile), violations::add));
        drop(message -> involves(message, laggard));
        group = simulation.addGroup(0b111);
        await(() -> group.node(0).commit() == 1 && group.node(1).commit() == 1);
        leader = group.leader();
        follower = 1 - leader;
    }

    private void drop(Predicate<Message> messages) {
        simulation.setMessageFilter((now, message) -> messages.test(message));
    }

    private static boolean involves(Message message, int server) {
        return message.from == server || message.to == server;
    }

    private void propose() {
        assertThat(group.propose(() -> 100)).isTrue();
        group.flush();
        runFor(SECOND / 10);
    }

    private void runFor(long micros) {
        simulation.runUntil(simulation.now() + micros);
    }

    private void await(BooleanSupplier condition) {
        assertThat(simulation.runUntil(5 * MINUTE, condition)).isTrue();
    }
}
