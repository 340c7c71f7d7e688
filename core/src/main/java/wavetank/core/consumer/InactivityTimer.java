package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.NEVER;

/**
 * The timer for a consumer's inactive threshold (NATS {@code deleteNotActive}, {@code suppressDeletion}). Times are in
 * virtual µs.
 */
final class InactivityTimer {
    /** Reports whether the consumer is still in use. It is queried when the deadline is reached. */
    interface ActivitySource {
        /** Returns whether the consumer has a subscriber or a waiting pull request. */
        boolean isActive();

        /** Returns the latest ack deadline of any pending message, or 0. */
        long latestAckDeadline();
    }

    /** The inactive threshold; 0 disables the timer. */
    private long threshold;

    private long lastActivityAt;
    private long dueAt = NEVER;

    /** Restarts the timer with a new threshold. */
    void start(long newThreshold, long now) {
        threshold = newThreshold;
        lastActivityAt = now;
        dueAt = threshold > 0 ? now + threshold : NEVER;
    }

    /** Records a pull request, delivery or acknowledgment. */
    void recordActivity(long now) {
        lastActivityAt = now;
    }

    /** Returns the time at which to call {@link #checkExpired}, or {@code NEVER}. */
    long deadline() {
        return dueAt;
    }

    /** Returns whether the consumer has expired. If it has not, sets the next deadline. */
    boolean checkExpired(long now, ActivitySource source) {
        if (now < dueAt) {
            return false;
        }
        if (now - lastActivityAt < threshold) {
            dueAt = lastActivityAt + threshold;
        } else if (source.isActive()) {
            dueAt = now + threshold;
        } else if (source.latestAckDeadline() + threshold > now) {
            dueAt = source.latestAckDeadline() + threshold;
        } else {
            dueAt = NEVER;
            return true;
        }
        return false;
    }
}
