package wavetank.core.raft.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static wavetank.core.kernel.Micros.NEVER;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.TestOperation;

class LeaderStateTest {
    private final LeaderState state = new LeaderState(RaftTimings.PRODUCTION);

    @Test
    void announcesOnceWhenFirstEntryOfTermIsProcessed() {
        state.activate(0, 5);
        assertThat(state.isReadyToAnnounce(4)).isFalse();
        assertThat(state.isReadyToAnnounce(5)).isTrue();
        state.announce(7);
        assertThat(state.isAnnounced()).isTrue();
        assertThat(state.isReadyToAnnounce(6)).isFalse();
    }

    @Test
    void deactivationClearsTimersProposalsAcksAndCatchups() {
        state.activate(0, 1);
        state.proposals().add(TestOperation.command("a"));
        state.acks().add(1, 2, 0);
        state.startCatchup(0, 2, 77, 1, 1);
        state.deactivate();
        assertThat(state.assertInvariants(false)).isTrue();
        assertThat(state.deadline()).isEqualTo(NEVER);
        assertThat(state.acks().count(1, 0)).isZero();
    }

    @Test
    void invariantCheckFailsForProposalQueuedOnNonLeader() {
        state.proposals().add(TestOperation.command("a"));
        assertThatThrownBy(() -> state.assertInvariants(false)).hasMessageContaining("non-leader");
    }

    @Test
    void catchupsExpireIndependently() {
        state.activate(0, 1);
        CatchupSession first = state.startCatchup(0, 1, 77, 1, 9);
        CatchupSession second = state.startCatchup(SECOND, 2, 78, 1, 9);
        assertThat(state.findExpiredCatchup(2 * SECOND)).isSameAs(first);
        state.endCatchup(first);
        assertThat(state.findExpiredCatchup(2 * SECOND)).isNull();
        assertThat(state.findCatchup(2)).isSameAs(second);
    }
}
