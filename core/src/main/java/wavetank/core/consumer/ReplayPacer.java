package wavetank.core.consumer;

import wavetank.core.kernel.Micros;

/** Gives out what was there at the beginning as slowly as it came in (NATS {@code ReplayOriginal}). Times are virtual µs. */
final class ReplayPacer {
    /** Messages from backups may be older than the run. */
    private static final long NONE = Long.MIN_VALUE;

    private final long lastSeq;
    private long lastTime = NONE;
    private boolean isFinished;

    /** {@code lastSeq}: of the stream when the consumer begins. */
    ReplayPacer(long lastSeq) {
        this.lastSeq = lastSeq;
    }

    /** How long a message has to wait that was stored at {@code storedAt}. */
    long delay(long storedAt) {
        long delay = lastTime == NONE || isFinished ? 0 : storedAt - lastTime;
        lastTime = storedAt;
        return delay > Micros.MILLISECOND ? delay : 0;
    }

    /** Nothing is to be had; {@code nextSeq}: what would come next. */
    void onIdle(long nextSeq) {
        isFinished |= nextSeq > lastSeq;
    }
}
