package wavetank.core.raft.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class VoteTallyTest {
    private final VoteTally tally = new VoteTally();

    @Test
    void repeatedVoteCountsOnce() {
        tally.start(1);
        tally.record(1, 0, false);
        tally.record(1, 0, false);
        assertThat(tally.hasQuorum(3)).isFalse();
        tally.record(1, 2, false);
        assertThat(tally.hasQuorum(3)).isTrue();
    }

    @Test
    void emptyLogVotesCountOnlyTowardsUnanimity() {
        tally.start(1);
        tally.record(1, 0, false);
        tally.record(1, 1, true);
        assertThat(tally.isUnanimous(3)).isFalse();
        tally.record(1, 2, true);
        assertThat(tally.hasQuorum(3)).isFalse();
        assertThat(tally.isUnanimous(3)).isTrue();
        assertThat(tally.votesGranted()).isEqualTo(0b111);
    }

    @Test
    void newCampaignDiscardsEarlierVotesAndRejectsTheirTerm() {
        tally.start(1);
        tally.record(1, 0, false);
        tally.start(2);
        assertThat(tally.votesGranted()).isZero();
        assertThatThrownBy(() -> tally.record(1, 1, false)).isInstanceOf(AssertionError.class);
    }
}
