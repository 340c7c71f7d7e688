package wavetank.core.consumer;

import wavetank.core.kernel.Micros;

/**
 * Pacer for the {@code original} replay policy (NATS {@code ReplayOriginal}). Messages that were already stored when
 * delivery began are delivered at the intervals at which they were published. Times are in virtual µs.
 */
final class ReplayPacer {
    /** Marks an unset time. Negative times are valid, because restored messages can predate the run. */
    private static final long NONE = Long.MIN_VALUE;

    private final long lastSeq;
    private long previousStoredAt = NONE;
    private boolean isFinished;

    /** Creates a pacer for the messages up to {@code lastSeq}. */
    ReplayPacer(long lastSeq) {
        this.lastSeq = lastSeq;
    }

    /** Returns the delay before delivering a message that was stored at {@code storedAt}. */
    long delay(long storedAt) {
        long delay = previousStoredAt == NONE || isFinished ? 0 : storedAt - previousStoredAt;
        previousStoredAt = storedAt;
        return delay > Micros.MILLISECOND ? delay : 0;
    }

    /**
     * Ends pacing if the consumer is idle and {@code nextSeq} is beyond the messages that were stored when delivery
     * began.
     */
    void onIdle(long nextSeq) {
        isFinished |= nextSeq > lastSeq;
    }
}
