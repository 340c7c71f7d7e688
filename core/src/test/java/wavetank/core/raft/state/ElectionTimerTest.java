package wavetank.core.raft.state;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.NEVER;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.RaftTimings;

class ElectionTimerTest {
    private final ElectionTimer timer = new ElectionTimer(RaftTimings.PRODUCTION, new RandomSource(1), 0, 0);

    @Test
    void resetAtTimeZeroDrawsATimeoutWithinBounds() {
        timer.reset(0);
        assertThat(timer.deadline()).isBetween(4 * SECOND, 9 * SECOND - 1).isEqualTo(timer.deadlineIfResetAt(0));
    }

    @Test
    void firesBeforeAgreesWithDeadlineThatIsNotDrawnYet() {
        long deadline = timer.deadlineIfResetAt(SECOND);
        timer.reset(SECOND);
        assertThat(timer.firesBefore(deadline)).isFalse();
        timer.reset(SECOND);
        assertThat(timer.firesBefore(deadline + 1)).isTrue();
    }

    @Test
    void cancelledTimerNeverFires() {
        timer.reset(0);
        timer.cancel();
        assertThat(timer.firesBefore(NEVER)).isFalse();
    }
}
