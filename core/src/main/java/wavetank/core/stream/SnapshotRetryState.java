package wavetank.core.stream;

import static wavetank.core.kernel.Micros.SECOND;

import wavetank.core.raft.SnapshotResult;

/**
 * The retry state after failed stream snapshots (NATS {@code monitorStream}, {@code doSnapshot}).
 *
 * <p>After a failure, log size no longer triggers snapshots and the timer retries every 15 s until one succeeds. A
 * follower catch-up in progress makes a snapshot fail, but the sixth consecutive attempt proceeds regardless. The log
 * keeps growing until then, and a follower that reconnects receives all of it.
 */
final class SnapshotRetryState {
    /** The timer period after a failure (NATS {@code compactMinInterval}). */
    private static final long RETRY_PERIOD = 15 * SECOND;

    /** A snapshot is forced after more than this many consecutive failures. */
    private static final int FAILURES_BEFORE_FORCE = 4;

    private final long normalPeriod;
    private int failures;

    /** Creates the state with the timer period (µs) that applies while there are no failures. */
    SnapshotRetryState(long normalPeriod) {
        this.normalPeriod = normalPeriod;
    }

    /** Returns whether only the timer may trigger snapshots. */
    boolean isTimerOnly() {
        return failures > 0;
    }

    /** Returns whether the next attempt must proceed even if catch-ups are running. */
    boolean mustForce() {
        return failures > FAILURES_BEFORE_FORCE;
    }

    /** Returns the current timer period in µs. */
    long period() {
        return failures > 0 ? RETRY_PERIOD : normalPeriod;
    }

    /** Records the result of an attempt. Returns whether the period changed and the timer must be restarted. */
    boolean onResult(SnapshotResult result) {
        if (result == SnapshotResult.DONE) {
            boolean hadFailed = failures > 0;
            failures = 0;
            return hadFailed;
        }
        if (result == SnapshotResult.NOTHING_APPLIED || result == SnapshotResult.CLOSED) {
            return false;
        }
        failures++;
        return failures == 1;
    }
}
