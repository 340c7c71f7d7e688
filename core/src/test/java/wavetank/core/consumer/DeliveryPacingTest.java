package wavetank.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.NEVER;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.Test;

/** Tests flow control, rate limiting, replay pacing and the inactivity timer. */
final class DeliveryPacingTest {
    private static final int MEBIBYTE = 1 << 20;

    @Test
    void requestsFlowControlAtHalfWindowAndStallsAtFullWindow() {
        FlowControl flow = new FlowControl();
        assertThat(flow.onSent(MEBIBYTE, false)).isFalse();
        assertThat(flow.onSent(1, false)).isTrue();
        flow.onRequestSent("$JS.FC.current");
        assertThat(flow.onSent(MEBIBYTE, false)).isFalse();
        assertThat(flow.isStalled()).isTrue();
        assertThat(flow.onResponse("$JS.FC.other")).isFalse();
        assertThat(flow.onResponse("$JS.FC.current")).isTrue();
        assertThat(flow.isStalled()).isFalse();
    }

    @Test
    void windowGrowsWithEachResponse() {
        FlowControl flow = new FlowControl();
        for (int i = 0; i < 4; i++) {
            flow.onRequestSent("$JS.FC.current");
            flow.onResponse("$JS.FC.current");
        }
        assertThat(flow.onSent(16 * MEBIBYTE, false)).isFalse();
        assertThat(flow.onSent(1, false)).isTrue();
    }

    @Test
    void rateLimiterAllowsOneBurstThenLimitsBytesPerSecond() {
        DeliveryRateLimiter limiter = new DeliveryRateLimiter(800, 60);
        assertThat(limiter.reserve(0, 60)).isZero();
        assertThat(limiter.reserve(0, 50)).isEqualTo(SECOND / 2);
        assertThat(limiter.reserve(10 * SECOND, 60)).isZero();
    }

    @Test
    void replayPreservesOriginalIntervalsOfExistingMessages() {
        ReplayPacer replay = new ReplayPacer(2);
        assertThat(replay.delay(5 * SECOND)).isZero();
        assertThat(replay.delay(7 * SECOND)).isEqualTo(2 * SECOND);
        replay.onIdle(3);
        assertThat(replay.delay(9 * SECOND)).isZero();
    }

    private static InactivityTimer.ActivitySource activity(boolean isActive, long latestAckDeadline) {
        return new InactivityTimer.ActivitySource() {
            @Override
            public boolean isActive() {
                return isActive;
            }

            @Override
            public long latestAckDeadline() {
                return latestAckDeadline;
            }
        };
    }

    @Test
    void consumerExpiresAfterInactiveThreshold() {
        InactivityTimer inactivity = new InactivityTimer();
        inactivity.start(5 * SECOND, 0);
        inactivity.recordActivity(2 * SECOND);
        assertThat(inactivity.checkExpired(5 * SECOND, activity(false, 0))).isFalse();
        assertThat(inactivity.deadline()).isEqualTo(7 * SECOND);
        assertThat(inactivity.checkExpired(7 * SECOND, activity(true, 0))).isFalse();
        assertThat(inactivity.checkExpired(12 * SECOND, activity(false, 10 * SECOND)))
                .isFalse();
        assertThat(inactivity.checkExpired(15 * SECOND, activity(false, 10 * SECOND)))
                .isTrue();
        assertThat(inactivity.deadline()).isEqualTo(NEVER);
    }
}
