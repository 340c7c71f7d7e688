package wavetank.sim.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;
import wavetank.sim.cluster.SimServer;

/** Tests how leader snapshots affect the catch-up time of a restarted follower. */
final class FollowerRestartTest {
    private static final long COMPACTION_THRESHOLD_BYTES = 8 << 20;

    /** Needs four catch-up rounds of 2 MiB, and is close enough to 8 MiB that six seconds of publishing exceed it. */
    private static final long NEARLY_FULL_LOG_BYTES = COMPACTION_THRESHOLD_BYTES - 150_000;

    private final TimingFixture fixture = TimingFixture.of(3, 1);
    private final SimServer leader = TimingFixture.requireLeader(fixture.streamLeader());
    private final SimServer follower = fixture.followers().get(0);

    private long logBytes() {
        return TimingFixture.streamRaftView(leader).logBytes();
    }

    private void awaitCurrent() {
        fixture.poll(10 * MILLISECOND, () -> fixture.isCurrent(leader, follower));
    }

    private void fillTheLogDuringACatchUp() {
        fixture.cluster().kill(follower);
        fixture.publish(leader, 10_000);
        fixture.fillLog(leader, NEARLY_FULL_LOG_BYTES);
        Runnable stopPublishing = fixture.publishAtFixedRate(leader, 50);
        fixture.cluster().start(follower);
        awaitCurrent();
        stopPublishing.run();
        fixture.advance(100 * MILLISECOND);
    }

    @Test
    void snapshotThatFailedDuringCatchUpIsRetriedOnlyByTheTimer() {
        fillTheLogDuringACatchUp();
        assertThat(logBytes()).isGreaterThan(COMPACTION_THRESHOLD_BYTES);

        fixture.publish(leader, 100);
        assertThat(logBytes()).isGreaterThan(COMPACTION_THRESHOLD_BYTES);

        fixture.advance(15 * SECOND);
        assertThat(logBytes()).isLessThan(COMPACTION_THRESHOLD_BYTES);
    }

    @Test
    void followerCatchesUpFromTheLogWhileSnapshotRetryIsPending() {
        fillTheLogDuringACatchUp();
        fixture.cluster().kill(follower);
        fixture.publish(leader, 10_000);
        Runnable stopPublishing = fixture.publishAtFixedRate(leader, 50);
        long start = fixture.now();
        fixture.cluster().start(follower);
        awaitCurrent();
        stopPublishing.run();
        assertThat(fixture.now() - start).isBetween(10 * SECOND, 11 * SECOND);
    }
}
