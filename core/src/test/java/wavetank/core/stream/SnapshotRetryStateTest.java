package wavetank.core.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import wavetank.core.raft.SnapshotResult;

final class SnapshotRetryStateTest {
    private final SnapshotRetryState retries = new SnapshotRetryState(2 * MINUTE);

    @Test
    void failureSwitchesToShorterTimerOnlyRetries() {
        assertThat(retries.onResult(SnapshotResult.CATCHUPS_RUNNING)).isTrue();
        assertThat(retries.isTimerOnly()).isTrue();
        assertThat(retries.period()).isEqualTo(15 * SECOND);
    }

    @Test
    void laterFailuresDoNotRestartTimer() {
        retries.onResult(SnapshotResult.CATCHUPS_RUNNING);
        assertThat(retries.onResult(SnapshotResult.NOT_WRITTEN)).isFalse();
    }

    @Test
    void theSixthAttemptIsForced() {
        for (int attempt = 1; attempt <= 5; attempt++) {
            assertThat(retries.mustForce()).as("attempt %d", attempt).isFalse();
            retries.onResult(SnapshotResult.CATCHUPS_RUNNING);
        }
        assertThat(retries.mustForce()).isTrue();
    }

    @Test
    void successResetsRetryState() {
        retries.onResult(SnapshotResult.CATCHUPS_RUNNING);
        assertThat(retries.onResult(SnapshotResult.DONE)).isTrue();
        assertThat(retries.isTimerOnly()).isFalse();
        assertThat(retries.period()).isEqualTo(2 * MINUTE);
        assertThat(retries.onResult(SnapshotResult.DONE)).isFalse();
    }

    @Test
    void nothingToSnapshotIsNotAFailure() {
        assertThat(retries.onResult(SnapshotResult.NOTHING_APPLIED)).isFalse();
        assertThat(retries.isTimerOnly()).isFalse();
    }
}
