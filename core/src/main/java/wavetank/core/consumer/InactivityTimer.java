package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.NEVER;

/** Whether a consumer has been left alone for as long as it may be (NATS {@code deleteNotActive}, {@code suppressDeletion}). Times are virtual µs. */
final class InactivityTimer {
    /** What counts as use when the time has come. */
    interface ActivitySource {
        /** Whether somebody listens or waits. */
        boolean isActive();

        /** Until when a message that is open may be worked at, or 0. */
        long busyUntil();
    }

    /** 0 = for ever. */
    private long threshold;

    private long lastActivityAt;
    private long dueAt = NEVER;

    /** It may be left alone for that long from now on. */
    void start(long newThreshold, long now) {
        threshold = newThreshold;
        lastActivityAt = now;
        dueAt = threshold > 0 ? now + threshold : NEVER;
    }

    /** A client has asked for something, or has said something. */
    void recordActivity(long now) {
        lastActivityAt = now;
    }

    /** When to call {@link #checkExpired}, or never. */
    long deadline() {
        return dueAt;
    }

    /** Whether it is to go; if not, there is another deadline. */
    boolean checkExpired(long now, ActivitySource source) {
        if (now < dueAt) {
            return false;
        }
        if (now - lastActivityAt < threshold) {
            dueAt = lastActivityAt + threshold;
        } else if (source.isActive()) {
            dueAt = now + threshold;
        } else if (source.busyUntil() + threshold > now) {
            dueAt = source.busyUntil() + threshold;
        } else {
            dueAt = NEVER;
            return true;
        }
        return false;
    }
}
